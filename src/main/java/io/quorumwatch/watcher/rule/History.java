package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;
import java.util.Set;

/**
 * What a rule, or several rules together, remember about one cluster beyond its current state. Implement only the hooks that you need. They
 * are called from one thread at a time, do no I/O and read no clock.
 */
public interface History {

    /** Whether this member matters here. By default, only those of the consensus group do. */
    default boolean covers(MemberView member) {
        return member.inCommittee();
    }

    /** Receives each scrape of a covered member, also a failed one. The view already includes it. */
    default void onScrape(ClusterView view, MemberView member, MemberReading reading) {}

    /** Whether {@link #onLogEvent} is to be called. */
    default boolean readsLogEvents() {
        return false;
    }

    /** Receives each log event, in the order of its member's log. It may be older than the last scrape. */
    default void onLogEvent(ClusterView view, LogEvent event) {}

    /** Continues with a plan that has other members or pending periods, and forgets all members but these. */
    default void onPlanChange(WatchPlan changed, Set<String> members) {}

    /** Receives each verdict of the concern that was stored before the agent restarted. Called before the first scrape. */
    default void restore(Verdict before, Instant now) {}

    /** The next time after {@code now} at which a result can change without new input; {@link Instant#MAX} for never. */
    default Instant nextDeadline(Instant now) {
        return Instant.MAX;
    }

    /** Counts the changes of figures that metrics show, so that they are reported before the next heartbeat. */
    default long figureChanges() {
        return 0;
    }
}
