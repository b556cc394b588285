package io.quorumwatch.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;

/** Collects the samples of one family for one scrape. Label values follow the order of {@link MetricNames#labels()}. */
final class FamilySamples {

    private static final long NO_CREATED_TIMESTAMP = 0;

    private final MetricNames family;
    private final String[] labelNames;
    private final List<GaugeDataPointSnapshot> gauges = new ArrayList<>();
    private final List<CounterDataPointSnapshot> counters = new ArrayList<>();
    private final List<InfoDataPointSnapshot> infos = new ArrayList<>();
    private final List<HistogramDataPointSnapshot> histograms = new ArrayList<>();

    FamilySamples(MetricNames family) {
        this.family = family;
        labelNames = family.labels().toArray(String[]::new);
    }

    void add(double value, String... labelValues) {
        Labels labels = Labels.of(labelNames, labelValues);
        switch (family.type()) {
            case GAUGE -> gauges.add(new GaugeDataPointSnapshot(value, labels, null));
            case COUNTER -> counters.add(new CounterDataPointSnapshot(value, labels, null, NO_CREATED_TIMESTAMP));
            case INFO -> infos.add(new InfoDataPointSnapshot(labels));
            case HISTOGRAM -> throw new IllegalArgumentException(family.fullName() + " is a histogram");
        }
    }

    void add(Histogram histogram, String... labelValues) {
        histograms.add(new HistogramDataPointSnapshot(
                histogram.buckets(),
                histogram.sum(),
                Labels.of(labelNames, labelValues),
                Exemplars.EMPTY,
                NO_CREATED_TIMESTAMP));
    }

    MetricSnapshot snapshot() {
        return switch (family.type()) {
            case GAUGE -> new GaugeSnapshot(metadata(""), gauges);
            case COUNTER -> new CounterSnapshot(metadata("_total"), counters);
            case INFO -> new InfoSnapshot(metadata("_info"), infos);
            case HISTOGRAM -> new HistogramSnapshot(metadata(""), histograms);
        };
    }

    /** The exposition writer appends the suffix of the type itself. */
    private MetricMetadata metadata(String suffix) {
        String name = family.fullName();
        return new MetricMetadata(name.substring(0, name.length() - suffix.length()), family.help());
    }
}
