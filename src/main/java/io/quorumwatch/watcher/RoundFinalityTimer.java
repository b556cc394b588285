package io.quorumwatch.watcher;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ConcernWatcher;
import io.quorumwatch.judge.ProfileRules;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.watcher.round.RoundRules;
import java.util.List;

/** Times the finality of rounds, in all clusters; rings exactly when a round is overdue. */
public final class RoundFinalityTimer extends ConcernWatcher {

    public RoundFinalityTimer(AgentClock clock, List<WatchPlan> plans) {
        super(clock, plans, ProfileRules.with(RoundRules::new));
    }
}
