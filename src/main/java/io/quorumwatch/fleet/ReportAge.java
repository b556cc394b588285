package io.quorumwatch.fleet;

import java.time.Duration;
import java.time.Instant;

/**
 * Detects a stalled health aggregator, whose last report the fleet's heartbeats would otherwise keep confirming.
 *
 * <p>After 7 s without a report, the agent logs {@code fleet_opinions_withdrawn} and counts as watching nothing. Its clusters are not reassigned.
 */
final class ReportAge {

    /** There are two reports a second. The limit is below the ten seconds for which a peer's downtime must be disputed to be discounted. */
    static final Duration LIMIT = Duration.ofSeconds(7);

    /** After a pause of the whole process, the aggregator needs a moment for its next report. */
    private static final Duration MAX_STEP = Duration.ofSeconds(1);

    private Instant reportedAt = Instant.MIN;
    private long ageNanos;

    /** Takes the time of the latest report and the time since the previous call. Returns whether {@link #isStale} has changed. */
    boolean update(Instant latest, long elapsedNanos) {
        boolean wasStale = isStale();
        ageNanos = latest.equals(reportedAt) ? ageNanos + Math.min(elapsedNanos, MAX_STEP.toNanos()) : 0;
        reportedAt = latest;
        return wasStale != isStale();
    }

    boolean isStale() {
        return ageNanos >= LIMIT.toNanos();
    }
}
