/** The host, credentials, headers and proxy with which the agent calls a server. */
@NullMarked
package io.quorumwatch.config.access;

import org.jspecify.annotations.NullMarked;
