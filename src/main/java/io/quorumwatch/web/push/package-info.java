/**
 * Receives the logs that members push, and forwards them to the agents of a fleet that watch their cluster.
 */
@NullMarked
package io.quorumwatch.web.push;

import org.jspecify.annotations.NullMarked;
