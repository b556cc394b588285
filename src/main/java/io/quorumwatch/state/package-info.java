/**
 * The facts about a cluster that all outputs share: member identity, reachability, voters, leader, links, serving states and
 * the verdict table.
 *
 * <p>{@link io.quorumwatch.state.ClusterState} is immutable and pure. {@link io.quorumwatch.state.ClusterStateTracker} derives the next
 * state from each reading and publishes it on the local event bus.
 *
 * <p>The classes here derive that state, and share its internals. {@code ObservedMember} and {@code Membership} say who is there,
 * {@code ServingHistory} and {@code ReadinessRules} whether a member serves, {@code ServiceHistory} and {@code TimelineRecorder} whether the
 * cluster does, and {@code WalHistory} where PostgreSQL's replicas stand.
 *
 * <h2>A quiet cluster</h2>
 *
 * <p>A cluster is <em>steady</em> after 30 s in which every scrape succeeded and no role, link or serving state changed. For one
 * watcher it is <em>quiet</em> if, in addition, none of that watcher's conditions is true or in doubt. Any other cluster has each
 * scrape published at once, and a heartbeat of its own. While it is quiet:
 *
 * <ul>
 *   <li>Probes: In {@code ProbeTurns}, one member is asked for the member list and the alarms, and the others then check only
 *       themselves. A probe that starts for any other reason is whole ({@code ProbeTurnsVertxTest}).
 *   <li>State: {@code RoundPublisher} sends the scrapes of a round as one message. It waits at most 50 ms for a slow member, and not
 *       at all after a scrape that ends the steady state ({@code RoundPublisherTest}).
 *   <li>Rules: A scrape runs only the rules that it can affect. A changed lag is reported within 5 s, and other evidence once a minute
 *       ({@code EvaluationOracle}).
 *   <li>Liveness: Every 5 s, each watcher sends one {@code WatcherHeartbeat} that names its quiet clusters. A cluster that gets no
 *       heartbeat of either kind turns {@code stale} ({@code WatcherHeartbeatTest}).
 *   <li>Health: Reports share their components in a {@code ChunkedMap}, and look up the time of a heartbeat when they are read. Only
 *       adding or removing a component copies them ({@code WatcherHeartbeatTest}).
 *   <li>Incidents, history, log: {@code Aggregate.changedClusters} tells them whose health to read again. The record takes each state
 *       once ({@code RecordSamplerTest}).
 *   <li>Subscribers: The aggregator repeats the verdicts with each heartbeat, and stops at the first that has no subscriber
 *       ({@code QuietClusterVertxTest}).
 *   <li>Fleet: {@code FleetCoordinator} rebuilds a cluster when it changes on any agent, and with the first round after 30 s to share
 *       its figures. {@code FleetHealth} revises only those clusters ({@code QuietFleetVertxTest}).
 * </ul>
 *
 * <p>{@code QuietMinuteVertxTest} pins the resulting counts on a deployed agent in virtual time. Some timers still visit each cluster
 * briefly: the heartbeat, because rules may ask to be evaluated then and Vert.x does not announce a new subscriber, and those of
 * incidents and history, to see whether it is due. Every 10 s, a fleet agent also checks for checkpoints to copy.
 */
@NullMarked
package io.quorumwatch.state;

import org.jspecify.annotations.NullMarked;
