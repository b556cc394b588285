package io.quorumwatch.incident;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ProvenDowntime;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Period;
import io.quorumwatch.state.StalledChain;
import io.quorumwatch.state.history.RestartDowntime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Adds up downtimes that are each too short to page. */
final class DowntimeBudget {

    private static final Duration WINDOW = Duration.ofMinutes(5);

    /** The budget is a tenth of the window. */
    private static final int WINDOW_PER_BUDGET = 10;

    private DowntimeBudget() {}

    /**
     * Returns the start of the first recent downtime if the latest has just exceeded the budget, and otherwise null.
     *
     * @param notBefore earlier downtimes have paged, or were planned
     */
    static @Nullable Instant exceededSince(ClusterState state, Duration pageAfter, Instant notBefore, Instant now) {
        Instant from = Instants.later(notBefore, now.minus(WINDOW));
        List<Period> recent = StalledChain.pagingDowntimes(state).stream()
                .filter(each -> each.from().isAfter(from))
                .toList();
        List<Period> counted = recent.stream()
                .filter(each -> !isOfRollingRestart(each, recent, state))
                .toList();
        if (counted.size() < 2 || !isCurrent(counted.get(counted.size() - 1), state, now)) {
            return null;
        }
        Duration lost = counted.stream()
                .map(each -> ProvenDowntime.of(each.length(), state))
                .reduce(Duration.ZERO, Duration::plus);
        Duration toleratedAtOnce =
                state.plan().periods().electionAllowance().plus(Interruption.provenPending(state.plan(), pageAfter));
        return lost.compareTo(budget(state.timeline(), now)) >= 0 && lost.compareTo(toleratedAtOnce) >= 0
                ? counted.get(0).from()
                : null;
    }

    /** Unseen time earns no budget: an agent that keeps pausing sees only a part of each downtime. */
    private static Duration budget(ServiceTimeline timeline, Instant now) {
        long unseenMs = timeline.counted().stream()
                .filter(period -> period.kind() == ServiceTimeline.Kind.UNSEEN)
                .mapToLong(period -> Math.max(
                        0,
                        Duration.between(Instants.later(period.from(), now.minus(WINDOW)), period.until())
                                .toMillis()))
                .sum();
        return WINDOW.minusMillis(unseenMs).dividedBy(WINDOW_PER_BUDGET);
    }

    /** A rolling restart takes each member down once. */
    private static boolean isOfRollingRestart(Period downtime, List<Period> all, ClusterState state) {
        return RestartDowntime.explains(downtime, state)
                && all.stream()
                                .filter(each -> Objects.equals(each.lostMember(), downtime.lostMember()))
                                .count()
                        == 1;
    }

    /** Whether the cluster is down, or just was. The failover of a leader that hangs shows only when it is complete. */
    static boolean isBeingSpent(ClusterState state, Instant now) {
        Period latest = state.timeline().latestDowntime();
        return latest != null && isCurrent(latest, state, now);
    }

    private static boolean isCurrent(Period downtime, ClusterState state, Instant now) {
        return now.isBefore(
                downtime.until().plus(state.plan().cluster().pollEvery()).plus(IncidentTracker.INTERVAL));
    }
}
