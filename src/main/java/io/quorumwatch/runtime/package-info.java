/**
 * Builds the agent's verticles, starts them in order, reloads them and stops them in reverse. Begin with
 * {@link io.quorumwatch.runtime.AgentRuntime}. This package is internal.
 */
@NullMarked
package io.quorumwatch.runtime;

import org.jspecify.annotations.NullMarked;
