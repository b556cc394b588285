package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The process that supplied a condition's inputs, and its role at the time. A missing input ends a firing condition only if this source
 * has been replaced: a new process, or one in another role, may never export the metric.
 *
 * @param leads 1, 0, or NaN if unknown; likewise {@code elector}
 */
record InputSource(String member, @Nullable Instant startedAt, double leads, double elector, boolean starting) {

    /** The source for a member's condition is that member; for any other it is the leader. Null if there is none. */
    static @Nullable InputSource of(ClusterView view, @Nullable String subject, Instant now) {
        MemberView named = subject == null ? null : view.member(subject);
        MemberView member = named == null ? view.singleLeader(now) : named;
        return member == null || member.page() == null
                ? null
                : new InputSource(
                        member.name(),
                        member.startedAt(),
                        member.signals().get(Signal.LEADS),
                        member.signals().get(Signal.ELECTOR),
                        member.signals().isFalse(Signal.IN_GROUP));
    }

    /** A role that has become unknown has not changed: its metric may have expired with the input. */
    boolean replaces(InputSource earlier) {
        return !member.equals(earlier.member)
                || (startedAt != null && !startedAt.equals(earlier.startedAt))
                || Math.abs(leads - earlier.leads) > 0
                || Math.abs(elector - earlier.elector) > 0;
    }
}
