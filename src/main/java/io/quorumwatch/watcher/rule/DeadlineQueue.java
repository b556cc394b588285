package io.quorumwatch.watcher.rule;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Orders a watcher's clusters by their next deadline, with one timer for the earliest. */
final class DeadlineQueue {

    private final TreeSet<WatchedCluster> queue =
            new TreeSet<>(Comparator.comparing(WatchedCluster::queuedFor).thenComparing(WatchedCluster::name));
    private @Nullable Alarm alarm;
    private Instant armedFor = Instant.MAX;

    /** Runs {@code onDue} at the earliest deadline; it must call {@link #drain}. */
    void start(Timers timers, AgentClock clock, Runnable onDue) {
        alarm = new Alarm(timers, clock, onDue);
    }

    void stop() {
        if (alarm != null) {
            alarm.cancel();
        }
        queue.clear();
    }

    /** Only moves a deadline earlier. One that became later is requeued when its old time arrives. */
    void update(WatchedCluster cluster, Instant now) {
        Instant next = cluster.lookAhead(now);
        if (next.isBefore(cluster.queuedFor())) {
            requeue(cluster);
            arm(next);
        }
    }

    void remove(WatchedCluster cluster) {
        queue.remove(cluster);
    }

    /** Evaluates at most {@code limit} due clusters and sets the timer for the rest. */
    void drain(Instant now, int limit, Consumer<WatchedCluster> evaluate) {
        armedFor = Instant.MAX;
        List<WatchedCluster> due = queue.stream()
                .takeWhile(cluster -> !cluster.queuedFor().isAfter(now))
                .limit(limit)
                .toList();
        for (WatchedCluster cluster : due) {
            if (!cluster.next().isAfter(now)) {
                evaluate.accept(cluster);
            }
            requeue(cluster);
        }
        if (!queue.isEmpty()) {
            arm(queue.first().queuedFor());
        }
    }

    private void requeue(WatchedCluster cluster) {
        queue.remove(cluster);
        cluster.queueFor(cluster.next());
        queue.add(cluster);
    }

    private void arm(Instant next) {
        if (alarm != null && next.isBefore(armedFor)) {
            armedFor = next;
            alarm.set(next);
        }
    }
}
