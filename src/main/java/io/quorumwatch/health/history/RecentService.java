package io.quorumwatch.health.history;

import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.quorumwatch.state.ServiceTimeline.Period;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The end of a cluster's {@link ServiceTimeline}, in epoch seconds.
 *
 * @param agent the agent of the fleet whose timeline it is; empty for this one
 * @param starts the start of each period
 */
public record RecentService(String agent, NavigableMap<Long, Kind> starts, long until) {

    /** More than begin, or are corrected, between two samples. */
    private static final int PERIODS = 8;

    public static RecentService of(ServiceTimeline timeline) {
        List<Period> periods = timeline.periods();
        NavigableMap<Long, Kind> starts = new TreeMap<>();
        for (Period period : periods.subList(Math.max(0, periods.size() - PERIODS), periods.size())) {
            boolean unnoticed =
                    period.kind() == Kind.DOWN && !timeline.downtimes().contains(period);
            starts.put(period.from().getEpochSecond(), unnoticed ? Kind.SERVING : period.kind());
        }
        return new RecentService(
                "",
                starts,
                Objects.requireNonNullElse(timeline.until(), Instant.EPOCH).getEpochSecond());
    }
}
