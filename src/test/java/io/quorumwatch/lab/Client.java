package io.quorumwatch.lab;

import io.quorumwatch.lab.score.Truth.Write;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The ground truth: {@linkplain Cluster#use uses} each member every second, whether or not the previous request has ended. */
final class Client implements AutoCloseable {

    private final Map<String, Queue<Write>> writes = new TreeMap<>();
    private final Map<String, Queue<Write>> uses = new TreeMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Undo schedule;

    /** See {@link Cluster#use}. */
    private interface Request {
        void send(Host member, Consumer<Boolean> written, Consumer<Boolean> usable);
    }

    Client(Cluster cluster) {
        this(cluster.testbed().hosts(), cluster::use);
    }

    /** A client that makes this write instead of the cluster's own. */
    static Client writing(List<Host> members, Predicate<Host> write) {
        return new Client(
                members, (member, written, usable) -> written.andThen(usable).accept(write.test(member)));
    }

    private Client(List<Host> members, Request request) {
        members.forEach(member -> writes.put(member.name(), new ConcurrentLinkedQueue<>()));
        members.forEach(member -> uses.put(member.name(), new ConcurrentLinkedQueue<>()));
        schedule = Time.repeat(
                Duration.ofSeconds(1), () -> members.forEach(member -> threads.execute(() -> use(request, member))));
    }

    private void use(Request request, Host member) {
        long sentAt = Time.now();
        request.send(member, recorder(writes.get(member.name()), sentAt), recorder(uses.get(member.name()), sentAt));
    }

    private static Consumer<Boolean> recorder(Queue<Write> results, long sentAt) {
        return ok -> results.add(new Write(ok ? Time.now() : sentAt, ok));
    }

    /** Whether a write through the member was confirmed after this time. */
    boolean succeededSince(Host member, long since) {
        return writes.get(member.name()).stream().anyMatch(write -> write.ok() && write.at() > since);
    }

    /** Whether every member has confirmed writes and failed none for this long. */
    boolean servedFor(Duration duration) {
        long since = Time.now() - duration.toMillis();
        return writes.values().stream()
                .allMatch(member -> member.stream().anyMatch(write -> write.ok() && write.at() > since)
                        && member.stream().noneMatch(write -> !write.ok() && write.at() > since));
    }

    Map<String, List<Write>> writes() {
        return sorted(writes);
    }

    Map<String, List<Write>> uses() {
        return sorted(uses);
    }

    private static Map<String, List<Write>> sorted(Map<String, Queue<Write>> members) {
        Map<String, List<Write>> sorted = new TreeMap<>();
        members.forEach((member, results) -> sorted.put(
                member,
                results.stream().sorted(Comparator.comparingLong(Write::at)).toList()));
        return sorted;
    }

    /** Waits for the writes in flight. */
    @Override
    public void close() {
        schedule.close();
        threads.shutdown();
        Time.require("the last writes end", Duration.ofSeconds(30), threads::isTerminated);
    }
}
