package io.quorumwatch.judge.message;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ConcernWatcher;
import io.quorumwatch.judge.ProfileRules;
import io.quorumwatch.time.AgentClock;
import java.util.List;

/** Watches messages between chains, in all clusters. */
public final class MessageWatcher extends ConcernWatcher {

    public MessageWatcher(AgentClock clock, List<WatchPlan> plans) {
        super(clock, plans, ProfileRules.with(MessageRules::new));
    }
}
