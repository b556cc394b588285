/**
 * The facts about a cluster that all outputs share: member identity, reachability, voters, leader, links, serving states and
 * the verdict table.
 *
 * <p>{@link io.quorumwatch.state.ClusterState} is immutable and pure. {@link io.quorumwatch.state.ClusterStateTracker} derives the next
 * state from each reading and publishes it on the local event bus.
 */
@NullMarked
package io.quorumwatch.state;

import org.jspecify.annotations.NullMarked;
