package io.quorumwatch.history;

import io.quorumwatch.catalogue.Chart;
import io.quorumwatch.health.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One hour of chart samples for the clusters that this agent watches. One writer and any number of readers may use it. */
public final class ChartHistory {

    private static final Duration FINE_STEP = Duration.ofSeconds(10);
    private static final Duration COARSE_STEP = Duration.ofMinutes(1);

    /** With more members the agent switches to the coarse step until it restarts, to limit memory. */
    static final int MAX_FINE_MEMBERS = 500;

    private final Map<String, ClusterCharts> clusters = new ConcurrentHashMap<>();
    private volatile Duration step = FINE_STEP;

    /**
     * The samples of one chart.
     *
     * @param series one value per step by member or cluster name, oldest first; NaN where nothing was observed
     * @param omitted the number of series that were left out in favour of those with higher peaks
     */
    public record Plot(Chart chart, Map<String, List<Float>> series, int omitted) {}

    /** The charts of one cluster, and the time of their first value. */
    public record Hour(Instant from, Duration step, List<Plot> plots) {}

    /** Samples the clusters that are due and drops those that are no longer watched. */
    public void sample(Map<String, ClusterSnapshot> watched, Instant now) {
        if (step.equals(FINE_STEP)
                && watched.values().stream()
                                .mapToInt(cluster -> cluster.state().members().size())
                                .sum()
                        > MAX_FINE_MEMBERS) {
            step = COARSE_STEP;
            clusters.clear();
        }
        watched.forEach((name, cluster) -> clusters.computeIfAbsent(name, unused -> new ClusterCharts(step))
                .sample(cluster, now));
        if (clusters.size() > watched.size()) {
            clusters.keySet().retainAll(watched.keySet());
        }
    }

    /** The last hour of every chart that the cluster's profile declares. */
    public Hour hour(ClusterSnapshot cluster, Instant now) {
        return clusters.getOrDefault(cluster.name(), new ClusterCharts(step)).hour(cluster, now);
    }
}
