package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.OUTAGES_REPEATED;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Downtime;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Reports outages that recur, although each may be too short for any other condition. */
final class RepeatedOutages {

    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final int MIN_COUNT = 3;

    private RepeatedOutages() {}

    static void assess(Instant now, ClusterState state, Findings findings) {
        List<Downtime.Period> outages = outages(state, now);
        if (outages.size() < MIN_COUNT
                && state.lastLeader() == null
                && state.picture(now).withKnownRole() == 0) {
            findings.reportUnknown(OUTAGES_REPEATED, null, UnknownReason.NO_SIGNAL, Map::of);
            return;
        }
        findings.reportSeen(
                outages.size() >= MIN_COUNT,
                OUTAGES_REPEATED,
                null,
                outages.isEmpty() ? now : outages.get(0).from(),
                () -> new Evidence()
                        .number("outages", outages.size())
                        .number(
                                "down_seconds",
                                outages.stream()
                                                .map(Downtime.Period::length)
                                                .reduce(Duration.ZERO, Duration::plus)
                                                .toMillis()
                                        / 1e3)
                        .get());
    }

    private static List<Downtime.Period> outages(ClusterState state, Instant now) {
        return state.downtime().periods().stream()
                .filter(period ->
                        !period.unseen() && now.isBefore(period.until().plus(WINDOW)) && !isOfRestart(period, state))
                .toList();
    }

    /** A rolling restart interrupts the service once for each leader, and too many restarts have their own condition. */
    private static boolean isOfRestart(Downtime.Period period, ClusterState state) {
        String name = period.leader();
        ObservedMember leader = name == null ? null : state.member(name);
        if (leader == null) {
            return name != null;
        }
        Instant restartedAt = leader.lifecycle().startedAt();
        // A replaced pod returns as a member without a history.
        Instant firstScrape = leader.connectivity().firstSuccessAt();
        return leader.stopped()
                || firstScrape == null
                || firstScrape.isAfter(period.from())
                || (restartedAt != null && restartedAt.isAfter(period.from()))
                || state.approvals().stream().anyMatch(each -> each.member().equals(name));
    }
}
