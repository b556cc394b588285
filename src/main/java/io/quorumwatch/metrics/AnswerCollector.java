package io.quorumwatch.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Exports the answers to the profiles' questions. The source is called on a worker thread, unless a scrape asks for neither family. */
public record AnswerCollector(Supplier<List<Cluster>> source) implements MultiCollector {

    /**
     * One cluster's answers.
     *
     * @param states by question
     * @param figures the known values that the profile itself defines, by name
     */
    public record Cluster(String name, Map<String, String> states, Map<String, Double> figures) {}

    @Override
    public MetricSnapshots collect() {
        FamilySamples states = new FamilySamples(MetricNames.ANSWER);
        FamilySamples figures = new FamilySamples(MetricNames.ANSWER_FIGURE);
        for (Cluster cluster : source.get()) {
            cluster.states().forEach((question, state) -> states.add(1, cluster.name(), question, state));
            cluster.figures().forEach((name, value) -> figures.add(value, cluster.name(), name));
        }
        return MetricSnapshots.of(states.snapshot(), figures.snapshot());
    }

    @Override
    public MetricSnapshots collect(Predicate<String> names) {
        return names.test(MetricNames.ANSWER.baseName()) || names.test(MetricNames.ANSWER_FIGURE.baseName())
                ? MultiCollector.super.collect(names)
                : MetricSnapshots.of();
    }
}
