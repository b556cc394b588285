package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;

/**
 * A rule that stands by itself and so names its concern: a watcher's {@link RuleSet}, or a class that a profile adds. It may decide several
 * conditions. By default it covers every member, and is evaluated in full after each scrape and for each heartbeat.
 */
public interface ConcernRule extends Rule {

    Concern concern();

    /** The name under which an exception of this rule is reported. */
    default String name() {
        return getClass().getName();
    }

    @Override
    default boolean covers(MemberView member) {
        return true;
    }

    @Override
    default void refreshFigures(Instant now, ClusterView view, Findings findings) {
        evaluate(now, view, findings);
    }
}
