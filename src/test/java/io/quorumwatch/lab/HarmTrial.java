package io.quorumwatch.lab;

import io.quorumwatch.lab.score.Truth.Write;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.lab.testbed.Usage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Measures one fault on a cluster of its own, with a writing client and a load balancer. It does not know whether agents watch. */
final class HarmTrial implements AutoCloseable {

    private static final int MEMBERS = 3;
    private static final Duration BASELINE = Duration.ofSeconds(10);
    private static final Duration SAMPLE_EVERY = Duration.ofSeconds(5);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(2);
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    private final SystemUnderTest system;
    private final Fault fault;
    private final Path directory;
    private final Testbed testbed;
    private final Cluster cluster;

    /** Returns when the cluster has formed. It avoids TLS where it can, because the handshakes of many clients starve a small machine. */
    HarmTrial(SystemUnderTest system, Fault fault, int number, Path directory) throws IOException {
        this.system = system;
        this.fault = fault;
        this.directory = Files.createDirectories(directory);
        testbed = new Testbed(number, MEMBERS, directory, system.needsCredentials());
        cluster = system.create(testbed, List.of(fault));
        Trial.form(cluster);
    }

    /** The cluster's entry in the configuration of an agent. */
    String entry() {
        List<String> settings = new ArrayList<>(cluster.settings());
        settings.add("write-check: " + cluster.writeCheck());
        return Trial.entry(fault.kind(), system, cluster, settings);
    }

    /** Leaves each sample and each reply in {@code timeline.txt}. */
    HarmResult run(HealthRoute route, Duration duration) {
        Queue<Integer> replies = new ConcurrentLinkedQueue<>();
        Queue<String> timeline = new ConcurrentLinkedQueue<>();
        List<Usage> during = new ArrayList<>();
        ExecutorService checks = Executors.newCachedThreadPool();
        try (Client client = new Client(cluster)) {
            Time.require("the cluster serves", Duration.ofMinutes(2), () -> client.servedFor(BASELINE));
            Time.sleep(BASELINE);
            Host leader = cluster.leader().orElseThrow();
            List<Host> targets = Trial.targets(fault, MEMBERS, leader, testbed.others(List.of(leader)));
            long from = Time.now();
            Runnable checkAll = () -> testbed.hosts()
                    .forEach(member -> checks.execute(() -> {
                        int status = route.check(member);
                        replies.add(status);
                        timeline.add("%d s: %s replies %d".formatted(secondsSince(from), member.name(), status));
                    }));
            try (Undo unusedChecks = Time.repeat(CHECK_EVERY, checkAll)) {
                Runnable sample = () -> {
                    Usage usage = usage();
                    during.add(usage);
                    timeline.add("%d s: %s".formatted(secondsSince(from), usage));
                };
                try (Undo unusedFault = new Injection(fault, cluster, targets);
                        Undo unusedSamples = Time.repeat(SAMPLE_EVERY, sample)) {
                    Time.sleep(duration);
                }
                Time.sleep(RECOVERY);
            }
            long downtime = HarmResult.downtime(
                    client.writes().values().stream()
                            .flatMap(List::stream)
                            .filter(Write::ok)
                            .map(Write::at),
                    from,
                    Time.now());
            checks.shutdown();
            Time.require("the last checks end", Duration.ofSeconds(30), checks::isTerminated);
            Files.write(directory.resolve("timeline.txt"), timeline);
            return new HarmResult(downtime, List.copyOf(replies), during, usage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            checks.shutdown();
        }
    }

    private Usage usage() {
        return testbed.hosts().stream().map(Host::usage).reduce(Usage.NONE, Usage::plus);
    }

    private static long secondsSince(long start) {
        return (Time.now() - start) / 1000;
    }

    @Override
    public void close() {
        cluster.close();
        testbed.close();
    }
}
