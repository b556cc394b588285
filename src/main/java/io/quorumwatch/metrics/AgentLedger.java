package io.quorumwatch.metrics;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Metrics about the agent itself. Thread-safe. */
final class AgentLedger {

    /** Guards against a caller that counts with an unbounded label. */
    private static final int MAX_SERIES = 1000;

    private static final double[] DELAY_BOUNDS = {0.05, 0.25, 1, 5, 10, 15, 20, 30, 60, 120, 300};

    private final String version;
    private final String agent;
    private final Instant startedAt;
    private final Histogram loopLag = new Histogram(0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2);
    private final Map<String, Histogram> delays = new HashMap<>();
    private final Map<MetricNames, Map<List<String>, Long>> counters = new EnumMap<>(MetricNames.class);
    private boolean loopMeasured;

    AgentLedger(String version, String agent, Instant startedAt) {
        this.version = version;
        this.agent = agent;
        this.startedAt = startedAt;
    }

    synchronized void loopLag(double seconds) {
        loopMeasured = true;
        loopLag.observe(Math.max(0, seconds));
    }

    /** Records the detection delay if the condition has just started firing. */
    synchronized void verdict(Verdict verdict) {
        boolean wasInactive = verdict.previous() == VerdictState.OK || verdict.previous() == VerdictState.PENDING;
        if (verdict.firing() && wasInactive) {
            delays.computeIfAbsent(verdict.condition(), condition -> new Histogram(DELAY_BOUNDS))
                    .observe(Math.max(0, ClusterMeters.seconds(verdict.since(), verdict.at())));
        }
    }

    /** Adds to a counter; adding 0 makes its series appear. */
    synchronized void count(MetricNames family, List<String> labelValues, long more) {
        if (family.type() != MetricNames.Type.COUNTER
                || labelValues.size() != family.labels().size()) {
            throw new IllegalArgumentException(family.fullName() + " cannot count " + labelValues);
        }
        Map<List<String>, Long> series = series(family);
        if (series.size() < MAX_SERIES || series.containsKey(labelValues)) {
            series.merge(labelValues, more, Long::sum);
        }
    }

    synchronized void forget(MetricNames family, String firstLabelValue) {
        series(family).keySet().removeIf(labelValues -> labelValues.indexOf(firstLabelValue) == 0);
    }

    synchronized void collect(MetricNames family, FamilySamples samples) {
        switch (family) {
            case INFO -> samples.add(1, version, agent);
            case PROCESS_START_TIME -> samples.add(startedAt.toEpochMilli() / 1e3);
            case DETECTION_DELAY -> delays.forEach((condition, delay) -> samples.add(delay, condition));
            case EVENT_LOOP_LAG -> {
                if (loopMeasured) {
                    samples.add(loopLag);
                }
            }
            default ->
                series(family)
                        .forEach((labelValues, count) ->
                                samples.add(count.doubleValue(), labelValues.toArray(String[]::new)));
        }
    }

    private Map<List<String>, Long> series(MetricNames family) {
        return counters.computeIfAbsent(family, unused -> new HashMap<>());
    }
}
