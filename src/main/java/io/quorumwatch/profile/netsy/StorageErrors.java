package io.quorumwatch.profile.netsy;

import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Sample;
import java.time.Duration;
import java.time.Instant;

/** Counts the chunk writes of one process that have failed since its last successful one. */
final class StorageErrors {

    static final String SIGNAL = "consecutive-storage-errors";

    /** Netsy retries a failed write within seconds. If the attempts stop, the node has nothing left to write. */
    private static final Duration EXPIRY = Duration.ofMinutes(2);

    private double errors = Double.NaN;
    private double successes = Double.NaN;
    private double consecutive;
    private Instant lastErrorAt = Instant.MIN;

    /** Adds a scrape and returns the count. Errors from before the first scrape are not counted, because their order is unknown. */
    double update(PageIndex metrics, Instant now) {
        double newErrors = total(metrics, "error");
        double newSuccesses = total(metrics, "success");
        if (newSuccesses > successes) {
            consecutive = 0;
        } else if (newErrors > errors) {
            consecutive += newErrors - errors;
            lastErrorAt = now;
        } else if (now.isAfter(lastErrorAt.plus(EXPIRY))) {
            consecutive = 0;
        }
        errors = newErrors;
        successes = newSuccesses;
        return consecutive;
    }

    private static double total(PageIndex metrics, String result) {
        return metrics.samples("netsy_object_storage_writes_total").stream()
                .filter(sample -> "chunk".equals(sample.labels().get("kind"))
                        && result.equals(sample.labels().get("result")))
                .mapToDouble(Sample::value)
                .sum();
    }
}
