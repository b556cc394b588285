package io.quorumwatch.history;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.internal.time.ClockSteps;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes this agent's observations into the {@link ClusterRecords}. A step of the wall clock ends them all and begins new ones, so it never
 * changes what was recorded before. Not thread-safe.
 */
public final class RecordSampler {

    public static final Duration INTERVAL = Duration.ofSeconds(2);

    /** An older report, or a longer pause between samples, counts as unobserved. */
    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    private static final Duration PRUNE_INTERVAL = Duration.ofMinutes(10);

    private final ClusterRecords records;
    private final Map<String, ObservationBuilder> observations = new HashMap<>();
    private final Map<String, ObservedStatus> statuses = new HashMap<>();
    private final ClockSteps steps = new ClockSteps();
    private @Nullable HealthReport lastReport;
    private boolean started;
    private Instant sampledAt = Instant.EPOCH;
    private long sampledNanos;
    private long prunedNanos;
    private long lastStepMs;
    private long notBefore;

    public RecordSampler(ClusterRecords records) {
        this.records = records;
    }

    /**
     * Records one sample of each cluster.
     *
     * @param now read after the samples were taken, so that none is from after a step that it does not show
     */
    public void sample(Map<String, ClusterSample> samples, HealthReport report, Instant now, long nanos) {
        if (!started) {
            started = true;
            sampledAt = now;
            sampledNanos = nanos;
            prunedNanos = nanos - PRUNE_INTERVAL.toNanos();
        }
        Duration elapsed = Duration.ofNanos(nanos - sampledNanos);
        long stepMs = steps.observe(now, nanos).toMillis();
        if (stepMs != 0) {
            clockStepped(stepMs);
            sampledAt = now.minus(elapsed);
            notBefore = sampledAt.toEpochMilli();
        }
        Instant since = elapsed.compareTo(MAX_AGE) > 0 ? now : sampledAt;
        boolean fresh = !report.generatedAt().isBefore(now.minus(MAX_AGE));
        forgetChangedStatuses(report);
        endObservationsWithout(samples);
        samples.forEach((cluster, sample) ->
                add(cluster, sample, fresh ? statusOf(cluster, report) : ObservedStatus.UNKNOWN, since, now));
        sampledAt = now;
        sampledNanos = nanos;
        if (nanos - prunedNanos >= PRUNE_INTERVAL.toNanos()) {
            prunedNanos = nanos;
            records.prune(now, steps.isTrusted());
        }
    }

    /** Forgets the records, and the observations that would continue them. */
    void clear() {
        observations.clear();
        records.clear();
    }

    private void forgetChangedStatuses(HealthReport report) {
        if (lastReport != null) {
            Aggregate.changedClusters(lastReport, report).forEach(statuses::remove);
        }
        lastReport = report;
    }

    private ObservedStatus statusOf(String cluster, HealthReport report) {
        return statuses.computeIfAbsent(cluster, name -> ObservedStatus.of(report, name));
    }

    /** A step that undoes the previous one shows that the clock was wrong in between, and by how much. */
    private void clockStepped(long stepMs) {
        boolean undoes =
                lastStepMs != 0 && Math.abs(stepMs + lastStepMs) < Math.min(Math.abs(stepMs), MAX_AGE.toMillis());
        observations.forEach(
                (cluster, builder) -> records.add(cluster, builder.build().shifted(undoes ? stepMs : 0)));
        observations.clear();
        lastStepMs = undoes ? 0 : stepMs;
    }

    /** The last seconds before a handover would otherwise never be shared. A renamed cluster's observation has moved with its record. */
    private void endObservationsWithout(Map<String, ClusterSample> samples) {
        for (var entries = observations.entrySet().iterator(); entries.hasNext(); ) {
            Map.Entry<String, ObservationBuilder> entry = entries.next();
            String cluster = entry.getKey();
            ObservationBuilder builder = entry.getValue();
            if (!samples.containsKey(cluster)) {
                entries.remove();
                statuses.remove(cluster);
                if (!records.record(cluster).observations().isEmpty()) {
                    records.add(cluster, builder.build());
                }
            }
        }
    }

    private void add(String cluster, ClusterSample sample, ObservedStatus status, Instant since, Instant now) {
        ObservationBuilder builder = observations.get(cluster);
        if (builder == null) {
            builder =
                    new ObservationBuilder(notBefore, records.view(cluster, now).events());
            observations.put(cluster, builder);
        }
        if (builder.hasRecorded(sample, status, now)) {
            return;
        }
        if (builder.add(sample, status, since, now)) {
            records.add(cluster, builder.build());
        } else {
            records.extend(cluster, builder.build());
        }
    }
}
