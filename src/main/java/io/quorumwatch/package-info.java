/**
 * Quorumwatch monitors Raft-like clusters, and says whether each is healthy, why not, and what to do next. Its verticles meet on the event bus:
 *
 * <pre>
 *                    ┌▶ LeaderWatcher      ─┐
 * scrape ─▶ state ───┼▶ BondWatcher        ─┼▶ HealthAggregator ─▶ /health, /metrics
 *                    ├▶ RaftLagWatcher     ─┤
 *                    └▶ RoundFinalityTimer ─┘
 * </pre>
 *
 * <p>{@code source} scrapes each member, and {@code state} derives who is present, linked and leading. Each verticle in {@code watcher}
 * evaluates the rules of one concern on that state. {@code health} aggregates their verdicts for {@code web} and {@code metrics}.
 *
 * <p>The other packages build on the verdicts: {@code incident} explains them, {@code restart} says whether a member can be restarted, and
 * {@code notify} keeps the receivers up to date. {@code profile} knows each watched system. {@link io.quorumwatch.Agent} starts and stops the
 * verticles.
 */
@NullMarked
package io.quorumwatch;

import org.jspecify.annotations.NullMarked;
