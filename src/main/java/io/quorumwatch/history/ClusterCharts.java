package io.quorumwatch.history;

import io.quorumwatch.catalogue.Chart;
import io.quorumwatch.health.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The samples of one cluster's charts. Thread-safe. */
final class ClusterCharts {

    private static final Duration RETENTION = Duration.ofHours(1);
    private static final int MAX_SERIES = 8;

    private final Map<Chart, Map<String, SampleRing>> charts = new HashMap<>();
    private final Duration step;
    private final int capacity;
    private long sampledStep;

    ClusterCharts(Duration step) {
        this.step = step;
        this.capacity = (int) RETENTION.dividedBy(step);
    }

    /** Takes one sample per step; further calls within the step do nothing. */
    synchronized void sample(ClusterSnapshot cluster, Instant now) {
        long current = stepAt(now);
        if (current < sampledStep - 1) {
            charts.clear(); // The clock was set back.
        } else if (current <= sampledStep || !cluster.looked()) {
            return;
        }
        sampledStep = current;
        List<Chart> declared = declared(cluster);
        charts.keySet().retainAll(declared);
        ChartValues values = new ChartValues(cluster, now, step);
        for (Chart chart : declared) {
            Map<String, SampleRing> series = charts.computeIfAbsent(chart, unused -> new TreeMap<>());
            series.keySet()
                    .removeIf(name ->
                            !name.equals(cluster.name()) && cluster.state().member(name) == null);
            values.read(chart, (name, value) -> {
                if (!Double.isFinite(value)) {
                    return;
                }
                SampleRing ring = series.computeIfAbsent(name, unused -> new SampleRing(capacity));
                if (chart.value() == Chart.Value.RATE) {
                    ring.putRate(
                            current,
                            value,
                            Objects.requireNonNull(values.reading(name)).answeredAt());
                } else {
                    ring.put(current, value);
                }
            });
        }
    }

    synchronized ChartHistory.Hour hour(ClusterSnapshot cluster, Instant now) {
        // A step that has only just begun is not a gap.
        long first = Math.max(sampledStep, stepAt(now) - 1) - capacity + 1;
        return new ChartHistory.Hour(
                Instant.ofEpochSecond(first * step.toSeconds()),
                step,
                declared(cluster).stream().map(chart -> plot(chart, first)).toList());
    }

    private ChartHistory.Plot plot(Chart chart, long firstStep) {
        record Ranked(String name, SampleRing ring, float peak) {}
        Map<String, SampleRing> all = charts.getOrDefault(chart, Map.of());
        Map<String, List<Float>> series = new TreeMap<>();
        all.entrySet().stream()
                .map(entry -> new Ranked(
                        entry.getKey(), entry.getValue(), entry.getValue().peak()))
                .sorted(Comparator.comparingDouble(Ranked::peak).reversed())
                .limit(MAX_SERIES)
                .forEach(each -> series.put(
                        each.name(),
                        LongStream.range(firstStep, firstStep + capacity)
                                .mapToObj(each.ring()::get)
                                .toList()));
        return new ChartHistory.Plot(chart, series, all.size() - series.size());
    }

    private long stepAt(Instant time) {
        return time.getEpochSecond() / step.toSeconds();
    }

    private static List<Chart> declared(ClusterSnapshot cluster) {
        return Chart.of(cluster.state().plan().catalogue());
    }
}
