package io.quorumwatch.internal.time;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Follows the steps of the wall clock, from readings of both clocks. Readings must be at most minutes apart, or a slow correction adds up to
 * a step. Thread-safe.
 */
public final class ClockSteps {

    /** A wrong clock is usually corrected soon after a start or a step. */
    public static final Duration TRUSTED_AFTER = Duration.ofHours(1);

    /** Less than the step at which a cluster's timeline starts again. */
    private static final long MIN_STEP_MS = 1000;

    private @Nullable Instant lastWall;
    private long lastNanos;
    private long steadySinceNanos;
    private Duration total = Duration.ZERO;
    private Duration trustedTotal = Duration.ZERO;

    /** Reads the clock, and returns the wall time. */
    public synchronized Instant observe(AgentClock clock) {
        Instant wall = clock.wall();
        var unused = observe(wall, clock.nanos());
        return wall;
    }

    /** Returns the step since the previous reading, which is negative if it went back, or zero. */
    public synchronized Duration observe(Instant wall, long nanos) {
        long stepMs = lastWall == null
                ? 0
                : Duration.between(lastWall, wall).minusNanos(nanos - lastNanos).toMillis();
        Duration step = Math.abs(stepMs) < MIN_STEP_MS ? Duration.ZERO : Duration.ofMillis(stepMs);
        if (lastWall == null || !step.isZero()) {
            steadySinceNanos = nanos;
            total = total.plus(step);
        }
        lastWall = wall;
        lastNanos = nanos;
        if (isTrusted()) {
            trustedTotal = total;
        }
        return step;
    }

    /** Whether the clock has been steady for long enough to delete data by it. */
    public synchronized boolean isTrusted() {
        return lastNanos - steadySinceNanos >= TRUSTED_AFTER.toNanos();
    }

    /** The sum of all steps. */
    public synchronized Duration total() {
        return total;
    }

    /** The sum of the steps up to when the clock was last trusted. */
    public synchronized Duration trustedTotal() {
        return trustedTotal;
    }
}
