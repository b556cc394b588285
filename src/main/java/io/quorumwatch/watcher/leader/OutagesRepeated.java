package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.OUTAGES_REPEATED;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ProvenDowntime;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.history.RestartDowntime;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * True after three outages in ten minutes, although each may be too short for any other condition.
 *
 * <p>An outage that began with the stop, restart or replacement of a single member does not count, so a rolling restart stays quiet.
 */
final class OutagesRepeated implements Rule {

    private static final Duration WINDOW = Duration.ofMinutes(10);

    private static final int MIN_COUNT = 3;

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        ClusterState state = view.state();
        List<ServiceTimeline.Period> outages = outages(state, now);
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
                                                .map(outage -> ProvenDowntime.of(outage.length(), state))
                                                .reduce(Duration.ZERO, Duration::plus)
                                                .toMillis()
                                        / 1e3)
                        .get());
    }

    private static List<ServiceTimeline.Period> outages(ClusterState state, Instant now) {
        return state.timeline().outages().stream()
                .filter(period -> now.isBefore(period.until().plus(WINDOW)) && !RestartDowntime.explains(period, state))
                .toList();
    }
}
