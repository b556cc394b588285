package io.quorumwatch.profile.netsy;

import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Counts the chunk writes of one process that have failed since its last successful one. */
final class StorageErrors {

    static final String SIGNAL = "consecutive-storage-errors";

    private static final String WRITES = "netsy_object_storage_writes_total";

    /** Netsy retries a failed write within seconds. If the attempts stop, the node has nothing left to write. */
    private static final Duration EXPIRY = Duration.ofMinutes(2);

    private double errors = Double.NaN;
    private double flushErrors = Double.NaN;
    private double successes = Double.NaN;
    private double consecutive;
    private Instant lastErrorAt = Instant.MIN;

    /** Adds a scrape and returns the count. Errors from before the first scrape are not counted, because their order is unknown. */
    double update(PageIndex metrics, Instant now) {
        double newErrors = total(metrics, "error");
        double newSuccesses = total(metrics, "success");
        double newFlushErrors = chunkWrites(metrics, "async", "error");
        // Each write that was queued during a fault is retried forever with the same revision. The first to succeed
        // makes the Primary resign, and the others then conflict with it. None of them was acknowledged to a client.
        boolean onlyConflicts = consecutive == 0 && newFlushErrors == flushErrors && isReplicaWithoutBuffer(metrics);
        if (newSuccesses > successes || onlyConflicts) {
            consecutive = 0;
        } else if (newErrors > errors) {
            consecutive += newErrors - errors;
            lastErrorAt = now;
        } else if (now.isAfter(lastErrorAt.plus(EXPIRY))) {
            consecutive = 0;
        }
        errors = newErrors;
        flushErrors = newFlushErrors;
        successes = newSuccesses;
        return consecutive;
    }

    static double chunkWrites(PageIndex metrics, String mode, String result) {
        return sum(metrics, WRITES, Map.of("kind", "chunk", "mode", mode, "result", result));
    }

    static boolean isReplicaWithoutBuffer(PageIndex metrics) {
        return sum(metrics, "netsy_state_primary", Map.of("state", "replica")) > 0
                && sum(metrics, "netsy_primary_chunk_buffer_records", Map.of()) == 0;
    }

    private static double total(PageIndex metrics, String result) {
        return sum(metrics, WRITES, Map.of("kind", "chunk", "result", result));
    }

    static double sum(PageIndex metrics, String name, Map<String, String> labels) {
        return metrics.samples(name).stream()
                .filter(sample -> labels.entrySet().stream()
                        .allMatch(
                                label -> label.getValue().equals(sample.labels().get(label.getKey()))))
                .mapToDouble(Sample::value)
                .sum();
    }
}
