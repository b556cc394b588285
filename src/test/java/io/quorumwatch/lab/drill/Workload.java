package io.quorumwatch.lab.drill;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A client that creates a record through each member every second, and remembers those that were acknowledged. */
public final class Workload implements AutoCloseable {

    /** A longer time without an acknowledgement is an interruption. */
    private static final long MAX_GAP_MILLIS = 4000;

    private final Cluster cluster;
    private final AtomicInteger numbers = new AtomicInteger();
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private final Undo writers;
    private volatile boolean paused;
    private long servedAt;
    private long servedSince;

    public Workload(Cluster cluster) {
        this.cluster = cluster;
        writers = Undo.all(cluster.testbed().hosts().stream()
                .map(member -> Time.repeat(Duration.ofSeconds(1), () -> write(member)))
                .toList());
    }

    private void write(Host member) {
        if (paused) {
            return;
        }
        int number = numbers.incrementAndGet();
        if (cluster instanceof Records records ? records.create(member, number) : cluster.write(member, 1)) {
            acknowledged.add(number);
            served(Time.now());
        }
    }

    public void pause() {
        paused = true;
    }

    public void resume() {
        paused = false;
    }

    public Set<Integer> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    private synchronized void served(long now) {
        servedSince = now - servedAt > MAX_GAP_MILLIS ? now : servedSince;
        servedAt = now;
    }

    public synchronized boolean isServedFor(Duration duration) {
        return Time.now() - servedAt <= MAX_GAP_MILLIS && servedAt - servedSince >= duration.toMillis();
    }

    /** When the latest interruption ended. */
    public synchronized long servedSince() {
        return servedSince;
    }

    /** Counts the acknowledged records that the leader lacks. Empty if the system stores none. */
    public OptionalInt lost() {
        if (!(cluster instanceof Records records)) {
            return OptionalInt.empty();
        }
        Set<Integer> missing = new HashSet<>(acknowledged);
        boolean unused = Time.await(Duration.ofSeconds(20), () -> {
            cluster.leader().ifPresent(leader -> missing.removeIf(number -> records.exists(leader, number)));
            return missing.isEmpty();
        });
        return OptionalInt.of(missing.size());
    }

    @Override
    public void close() {
        writers.close();
    }
}
