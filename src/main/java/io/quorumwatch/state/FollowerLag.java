package io.quorumwatch.state;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;

/**
 * Some systems tolerate a lag of a number of entries, however long those take. There, {@code member-lagging} alone reports a follower that
 * trails but advances. Readiness and restart advice still measure its lag in time.
 */
public final class FollowerLag {

    private static final String IN_ENTRIES = "lag-in-entries";

    private FollowerLag() {}

    /** Whether the member's only symptom is a lag that is left to {@code member-lagging}. One that catches up after an absence has more to explain. */
    public static boolean onlyTrails(ClusterState state, String member, Instant now) {
        return isInEntries(state.plan())
                && state.serving(member, now).reason() == Serving.Reason.LAGGING
                && state.stability(member).witnessed();
    }

    /** How long a trailing follower's index may stand still only because the leader's does, between two rounds. */
    static Duration usualPause(WatchPlan plan) {
        return isInEntries(plan) ? plan.terms().roundPeriod().plus(plan.terms().foldDeadline()) : Duration.ZERO;
    }

    private static boolean isInEntries(WatchPlan plan) {
        return plan.catalogue().has(IN_ENTRIES) && plan.timing(Condition.MEMBER_LAGGING) != null;
    }
}
