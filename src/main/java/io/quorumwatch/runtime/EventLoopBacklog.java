package io.quorumwatch.runtime;

import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.Supplier;

/** Measures how long tasks wait on the busiest event loop, by keeping one marker at a time in the queues. Thread-safe. */
final class EventLoopBacklog {

    private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

    private final Supplier<Future<Void>> enqueueMarker;
    private final AgentClock clock;
    private Future<Void> marker = Future.succeededFuture();
    private long enqueuedNanos;
    private volatile long processedNanos;
    private Duration lastWait = Duration.ZERO;

    EventLoopBacklog(Supplier<Future<Void>> enqueueMarker, AgentClock clock) {
        this.enqueueMarker = enqueueMarker;
        this.clock = clock;
        enqueuedNanos = clock.nanos() - MIN_INTERVAL_NANOS;
        processedNanos = enqueuedNanos;
    }

    /** Returns the wait of the current marker, or of the previous one if that was longer and is recent. */
    synchronized Duration sample() {
        long now = clock.nanos();
        if (marker.isComplete()) {
            long waited = processedNanos - enqueuedNanos;
            lastWait = Duration.ofNanos(now - processedNanos < waited ? waited : 0);
            if (now - enqueuedNanos < MIN_INTERVAL_NANOS) {
                return lastWait;
            }
            enqueuedNanos = now;
            marker = enqueueMarker.get().andThen(done -> processedNanos = clock.nanos());
        }
        return Duration.ofNanos(Math.max(lastWait.toNanos(), now - enqueuedNanos));
    }
}
