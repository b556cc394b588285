package io.quorumwatch.watcher.lag;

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
 * Watches each cluster's replicated log: who is behind, what has stopped, and whether committed entries are at risk.
 *
 * <p>It receives each {@link ClusterState} over the event bus, and publishes a {@link VerdictUpdate} to the health aggregator when a verdict
 * changes. Each rule is a class in this package. {@link Condition} says how long it must be true to warn or page.
 */
public final class RaftLagWatcher extends ConcernWatcher {

    public RaftLagWatcher(AgentClock clock) {
        super(clock, ProfileRules.with(RaftLagWatcher::rules));
    }

    /** Creates the rules for one cluster. */
    public static RuleSet rules(WatchPlan plan) {
        CommitLedger commits = new CommitLedger();
        return new RuleSet(Concern.RAFT, commits)
                .onEachScrape(
                        new MemberLagging(plan, commits), // a follower is too many entries behind its leader
                        new HistoryRewritten(plan, commits), // a commit index fell, or the leader is behind
                        new HistoryDiverging(), // two leaders both commit
                        new HistoryLost(), // a majority restarted without committed entries
                        new LogRestarted(), // it restarted with a new log, and the same data
                        new CatchUpStuck(), // a follower is behind, and does not advance
                        new CommitFrozen(plan, commits), // there is a leader and work, but no commit
                        new ApplyStalled(), // a member does not apply what it has committed
                        new MemberNotServing(), // a member runs, but fails its clients
                        new NoServingMember(), // such members leave the cluster without service
                        new RevisionDiverged()); // a member has other data than its peers at the same index
    }
}
