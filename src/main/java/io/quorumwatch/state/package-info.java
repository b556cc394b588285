/**
 * The facts about a cluster that all outputs share: member identity, reachability, voters, leader and links.
 *
 * <p>{@link io.quorumwatch.state.ClusterState} is immutable and pure. {@link io.quorumwatch.state.ClusterStateTracker} derives the next
 * state from each reading and publishes it on the local event bus.
 */
@NullMarked
package io.quorumwatch.state;

import org.jspecify.annotations.NullMarked;
