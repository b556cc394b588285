package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.watcher.rule.ConcernWatcher;
import io.quorumwatch.watcher.rule.ProfileRules;
import io.quorumwatch.watcher.rule.RuleSet;

/**
 * Watches whether each cluster has exactly one lasting leader.
 *
 * <p>It receives each {@link ClusterState} over the event bus, and publishes a {@link VerdictUpdate} to the health aggregator when a verdict
 * changes. Each rule is a class in this package. {@link Condition} says how long it must be true to warn or page.
 */
public final class LeaderWatcher extends ConcernWatcher {

    public LeaderWatcher(AgentClock clock) {
        super(clock, ProfileRules.with(LeaderWatcher::rules));
    }

    /** Creates the rules for one cluster. */
    public static RuleSet rules(WatchPlan plan) {
        StartUpHistory startUp = new StartUpHistory();
        return new RuleSet(Concern.LEADER, startUp)
                .onChange(
                        new LeaderAbsent(startUp), // no member leads
                        new LeaderMultiple(startUp), // two or more do
                        new LeaderChurn(startUp), // the leader changes too often
                        new ElectionFruitless(plan, startUp), // elections end without a leader
                        new OutagesRepeated(), // short outages keep recurring
                        new SplitBrainRisk(), // a former leader is unreachable, and may still accept writes
                        new ElectorAbsent(), // no member runs the elections, where one must
                        new ElectorMultiple()); // two or more do
    }
}
