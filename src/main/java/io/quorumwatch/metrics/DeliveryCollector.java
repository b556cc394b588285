package io.quorumwatch.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.Supplier;

/** Exports which alerts the agent delivers to Alertmanager. The compact rules alert on the others. The source is called on a worker thread. */
public record DeliveryCollector(Supplier<List<Route>> source) implements MultiCollector {

    /** One cluster's alerts for one audience. */
    public record Route(String cluster, String audience, boolean delivering) {}

    @Override
    public MetricSnapshots collect() {
        FamilySamples samples = new FamilySamples(MetricNames.ALERTMANAGER_DELIVERING);
        source.get().forEach(route -> samples.add(route.delivering() ? 1 : 0, route.cluster(), route.audience()));
        return MetricSnapshots.of(samples.snapshot());
    }
}
