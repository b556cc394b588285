package io.quorumwatch.watcher;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ConcernWatcher;
import io.quorumwatch.judge.ProfileRules;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.watcher.agent.WatcherRules;
import java.util.List;

/** Watches whether the clusters can be seen from here at all. */
public final class SightWatcher extends ConcernWatcher {

    public SightWatcher(AgentClock clock, List<WatchPlan> plans) {
        super(clock, plans, ProfileRules.with(WatcherRules::new));
    }
}
