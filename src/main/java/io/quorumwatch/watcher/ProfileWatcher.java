package io.quorumwatch.watcher;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ConcernWatcher;
import io.quorumwatch.judge.ProfileRules;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.util.List;
import java.util.function.Function;

/** Watches a concern that has no watcher class of its own, such as one whose rules belong to a profile. */
final class ProfileWatcher extends ConcernWatcher {

    ProfileWatcher(AgentClock clock, Function<WatchPlan, ConcernRule> rules) {
        super(clock, List.of(), ProfileRules.with(rules));
    }
}
