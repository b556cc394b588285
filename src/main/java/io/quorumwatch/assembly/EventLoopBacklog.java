package io.quorumwatch.assembly;

import io.quorumwatch.time.AgentClock;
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

    EventLoopBacklog(Supplier<Future<Void>> enqueueMarker, AgentClock clock) {
        this.enqueueMarker = enqueueMarker;
        this.clock = clock;
        enqueuedNanos = clock.nanos() - MIN_INTERVAL_NANOS;
    }

    /** Returns how long the current marker has been waiting; zero if it has been processed. */
    synchronized Duration sample() {
        long now = clock.nanos();
        if (!marker.isComplete()) {
            return Duration.ofNanos(now - enqueuedNanos);
        }
        if (now - enqueuedNanos >= MIN_INTERVAL_NANOS) {
            enqueuedNanos = now;
            marker = enqueueMarker.get();
        }
        return Duration.ZERO;
    }
}
