package io.quorumwatch.judge;

import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.LoopMonitor;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.PriorityQueue;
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
    private final PriorityQueue<Slot> queue =
            new PriorityQueue<>((one, other) -> Long.signum(one.dueNanos() - other.dueNanos()));
    private boolean sending;

    /** A cluster's heartbeat is due at this time or later, because an early one postpones the next. */
    private record Slot(long dueNanos, WatchedCluster cluster) {

        static Slot of(WatchedCluster cluster) {
            return new Slot(cluster.evaluator().nextHeartbeatNanos(), cluster);
        }
    }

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
        queue.clear();
        clusters.forEach(cluster -> queue.add(Slot.of(cluster)));
        arm();
    }

    private void arm() {
        if (sending) {
            return;
        }
        Slot next = queue.peek();
        if (next == null) {
            alarm.cancel();
        } else {
            alarm.setIn(
                    Duration.ofNanos(next.dueNanos() - clock.nanos() + Math.floorMod(-next.dueNanos(), STEP_NANOS)));
        }
    }

    private void sendDue() {
        long now = clock.nanos();
        List<WatchedCluster> due = new ArrayList<>();
        while (!queue.isEmpty() && now - queue.element().dueNanos() >= 0) {
            WatchedCluster cluster = queue.remove().cluster();
            if (cluster.evaluator().takeHeartbeat(now)) {
                due.add(cluster);
            }
            queue.add(Slot.of(cluster));
        }
        sending = true;
        Future.succeededFuture(due)
                .compose(send)
                .onFailure(failure -> logger.error("poll_attempt_failed", failure))
                .onComplete(sent -> {
                    sending = false;
                    arm();
                });
    }
}
