package io.quorumwatch.judge;

import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.LoopMonitor;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One timer for the earliest heartbeat of a watcher's clusters, and none without clusters. Heartbeats stay out of the {@link
 * DeadlineQueue}: they follow the monotonic clock, and an overloaded agent delays them, but not deadlines.
 */
final class HeartbeatTimer {

    /** A heartbeat waits for the next multiple of this, which batches those of many clusters. */
    private static final long STEP_NANOS = LoopMonitor.PERIOD.toNanos();

    private static final Logger logger = LoggerFactory.getLogger(HeartbeatTimer.class);

    private final AgentClock clock;
    private final Collection<WatchedCluster> clusters;
    private final Function<List<WatchedCluster>, Future<Void>> send;
    private final Alarm alarm;
    private boolean sending;

    /**
     * @param clusters a live view; call {@link #reschedule} after it changes
     * @param send sends the heartbeats that are due; later ones wait until its future completes
     */
    HeartbeatTimer(
            Timers timers,
            AgentClock clock,
            Collection<WatchedCluster> clusters,
            Function<List<WatchedCluster>, Future<Void>> send) {
        this.clock = clock;
        this.clusters = clusters;
        this.send = send;
        alarm = new Alarm(timers, clock, this::sendDue);
    }

    void reschedule() {
        if (sending) {
            return;
        }
        long now = clock.nanos();
        clusters.stream()
                .mapToLong(cluster -> cluster.evaluator().nextHeartbeatNanos())
                .map(due -> due - now + Math.floorMod(-due, STEP_NANOS))
                .min()
                .ifPresentOrElse(delay -> alarm.setIn(Duration.ofNanos(delay)), alarm::cancel);
    }

    private void sendDue() {
        long now = clock.nanos();
        List<WatchedCluster> due = clusters.stream()
                .filter(cluster -> cluster.evaluator().takeHeartbeat(now))
                .toList();
        sending = true;
        Future.succeededFuture(due)
                .compose(send)
                .onFailure(failure -> logger.error("poll_attempt_failed", failure))
                .onComplete(sent -> {
                    sending = false;
                    reschedule();
                });
    }
}
