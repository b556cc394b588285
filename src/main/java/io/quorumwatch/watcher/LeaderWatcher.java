package io.quorumwatch.watcher;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ConcernWatcher;
import io.quorumwatch.judge.ProfileRules;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.watcher.leader.LeaderRules;
import java.util.List;

/** Watches who leads, in all clusters. */
public final class LeaderWatcher extends ConcernWatcher {

    public LeaderWatcher(AgentClock clock, List<WatchPlan> plans) {
        super(clock, plans, ProfileRules.with(LeaderRules::new));
    }
}
