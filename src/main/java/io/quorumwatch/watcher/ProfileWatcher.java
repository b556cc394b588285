package io.quorumwatch.watcher;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.ConcernWatcher;
import io.quorumwatch.watcher.rule.ProfileRules;
import java.util.function.Function;

/** Watches a concern that has no watcher class of its own, such as one whose rules belong to a profile. */
final class ProfileWatcher extends ConcernWatcher {

    ProfileWatcher(AgentClock clock, Function<WatchPlan, ConcernRule> rules) {
        super(clock, ProfileRules.with(rules));
    }
}
