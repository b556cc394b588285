/** The settings of the agent's own HTTP server and admission webhook. */
@NullMarked
package io.quorumwatch.config.server;

import org.jspecify.annotations.NullMarked;
