package io.quorumwatch.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the samples of one family. Label values follow the order of {@link MetricNames#labels()}. An instance that is kept between
 * scrapes reuses label sets and unchanged samples. Not thread-safe, but its snapshots are immutable.
 */
final class FamilySamples {

    private static final long NO_CREATED_TIMESTAMP = 0;

    private final MetricNames family;
    private final MetricMetadata metadata;
    private final SeriesCache cache;

    /** Null once a sample has changed. Most families rarely do, and the client library checks all labels of each new snapshot. */
    private @Nullable MetricSnapshot latest;

    private int added;

    FamilySamples(MetricNames family) {
        this.family = family;
        metadata = new MetricMetadata(family.baseName(), family.help());
        cache = new SeriesCache(family.labels());
    }

    /** Begins the next scrape. Series that are not added again disappear. */
    void begin() {
        cache.begin();
        added = 0;
    }

    void add(double value, String... labelValues) {
        SeriesCache.Series series = next(labelValues);
        if (series.sample == null || Double.compare(series.value, value) != 0) {
            latest = null;
            series.sample = switch (family.type()) {
                case GAUGE -> new GaugeDataPointSnapshot(value, series.labels, null);
                case COUNTER -> new CounterDataPointSnapshot(value, series.labels, null, NO_CREATED_TIMESTAMP);
                case HISTOGRAM -> throw new IllegalArgumentException(family.fullName() + " is a histogram");
            };
            series.value = value;
        }
    }

    void add(Histogram histogram, String... labelValues) {
        SeriesCache.Series series = next(labelValues);
        latest = null;
        series.sample = new HistogramDataPointSnapshot(
                histogram.buckets(), histogram.sum(), series.labels, Exemplars.EMPTY, NO_CREATED_TIMESTAMP);
    }

    /** Adds a cluster's info sample, with labels that the family does not declare. */
    void addInfo(String cluster, Map<String, String> labels) {
        SeriesCache.Series series = next(cluster);
        Labels configured = Labels.of(List.copyOf(labels.keySet()), List.copyOf(labels.values()));
        latest = null;
        series.sample = new GaugeDataPointSnapshot(1, series.labels.merge(configured), null);
    }

    private SeriesCache.Series next(String... labelValues) {
        added++;
        return cache.next(labelValues);
    }

    MetricSnapshot snapshot() {
        if (latest == null || latest.getDataPoints().size() != added) {
            latest = build();
        }
        return latest;
    }

    private MetricSnapshot build() {
        return switch (family.type()) {
            case GAUGE -> new GaugeSnapshot(metadata, cache.finish(GaugeDataPointSnapshot.class));
            case COUNTER -> new CounterSnapshot(metadata, cache.finish(CounterDataPointSnapshot.class));
            case HISTOGRAM -> new HistogramSnapshot(metadata, cache.finish(HistogramDataPointSnapshot.class));
        };
    }
}
