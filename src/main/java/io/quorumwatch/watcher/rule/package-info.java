/**
 * The interface of the built-in rules, and the engine that runs them.
 *
 * <p>After each scrape, every {@link io.quorumwatch.watcher.rule.ConcernWatcher} receives the new {@link io.quorumwatch.state.ClusterState}
 * over the bus and passes it to the cluster's {@link io.quorumwatch.watcher.rule.ConcernEvaluator}. Each {@link
 * io.quorumwatch.watcher.rule.Rule} of the concern reports whether its condition is true, false or unknown. The condition's timeline applies
 * the pending and recovery periods, and each change is published as a {@link io.quorumwatch.bus.Verdict}.
 *
 * <p>Only the verticles use Vert.x, clocks or threads, so the same code runs live, in tests and in replays.
 */
@NullMarked
package io.quorumwatch.watcher.rule;

import org.jspecify.annotations.NullMarked;
