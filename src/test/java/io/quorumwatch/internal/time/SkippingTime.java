package io.quorumwatch.internal.time;

import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Real time until {@link #skipWaits}; from then on, a timer moves the clocks to its due time instead of waiting. Only for {@link Alarm} and
 * {@link Deadline}, which set their timer again when it fires early.
 */
public final class SkippingTime implements AgentClock, Timers {

    private static final long STEP_MILLIS = 20;

    private final Timers real;
    private final AtomicLong skippedNanos = new AtomicLong();
    private volatile boolean skipping;

    public SkippingTime(Vertx vertx) {
        real = Timers.of(vertx);
    }

    /** Call once the request that is meant to time out has arrived. */
    public void skipWaits() {
        skipping = true;
    }

    @Override
    public Instant wall() {
        return Instant.now().plusNanos(skippedNanos.get());
    }

    @Override
    public long nanos() {
        return System.nanoTime() + skippedNanos.get();
    }

    @Override
    public Pending after(long delayMillis, Runnable task) {
        long due = nanos() + TimeUnit.MILLISECONDS.toNanos(delayMillis);
        return real.after(Math.min(delayMillis, STEP_MILLIS), () -> {
            if (skipping) {
                skippedNanos.addAndGet(Math.max(0, due - nanos()));
            }
            task.run();
        });
    }
}
