package io.quorumwatch.watcher;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ConcernWatcher;
import io.quorumwatch.judge.ProfileRules;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.watcher.raft.RaftRules;
import java.util.List;

/** Watches the replicated log, in all clusters. */
public final class RaftLagWatcher extends ConcernWatcher {

    public RaftLagWatcher(AgentClock clock, List<WatchPlan> plans) {
        super(clock, plans, ProfileRules.with(RaftRules::new));
    }
}
