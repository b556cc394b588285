package io.quorumwatch.lab;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.lab.etcd.EtcdComparison;
import io.quorumwatch.lab.score.ComparedTrial;
import io.quorumwatch.lab.score.Truth.Injected;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs one fault or routine job on a fresh etcd cluster that both the agent and Prometheus watch. */
record ComparisonTrial(Plan plan, Cluster cluster, Client client, LiveAgent.Watch agent, LivePrometheus prometheus) {

    private static final Duration WARM_UP = Duration.ofSeconds(25);

    /** Long enough for a rule with {@code for: 1m} to fire. */
    private static final Duration FAULT = Duration.ofSeconds(80);

    private static final Duration AFTER_JOB = Duration.ofSeconds(20);
    private static final Duration RECOVERY = Duration.ofSeconds(15);

    /** The seed's trials of these kinds, or of every fault and job if there are none. */
    static List<Plan> plans(SystemUnderTest system, List<String> kinds, long seed) {
        List<Fault> known = Stream.concat(system.faults().stream(), EtcdComparison.jobs().stream())
                .toList();
        // Selecting from the whole run lets a trial be repeated as it was.
        List<List<Fault>> chosen = Plan.round(known, kinds);
        return Plan.draw(known, List.of(), known.size(), seed).stream()
                .filter(plan -> chosen.contains(plan.faults()))
                .toList();
    }

    /** Leaves the recording, the result and the members' logs in the directory. */
    static void run(Plan plan, SystemUnderTest system, LiveAgent agent, Vertx vertx, Path rules, Path directory)
            throws IOException, InvalidConfigException {
        Path logs = Files.createDirectories(directory.resolve("logs"));
        Predicate<String> isRecorded = line -> EtcdComparison.isLatency(line) || system.isRecorded(line);
        ComparedTrial result;
        try (Testbed testbed = new Testbed(plan.number(), plan.size(), logs, false);
                Cluster cluster = system.create(testbed, plan.faults())) {
            Trial.form(cluster);
            String entry = Trial.entry(plan.name(), system, cluster, cluster.settings());
            try (LiveAgent.Watch watch = agent.watch(plan.name(), List.of(), entry);
                    TrialRecorder unused =
                            new TrialRecorder(vertx, Trial.parse(entry, directory), directory, isRecorded);
                    Client client = Client.writing(testbed.hosts(), EtcdComparison::write);
                    LivePrometheus prometheus = new LivePrometheus(testbed.hosts(), rules)) {
                result = new ComparisonTrial(plan, cluster, client, watch, prometheus).play();
            }
        }
        ComparisonFiles.write(directory, result);
    }

    private ComparedTrial play() {
        Time.sleep(WARM_UP);
        Time.require("Prometheus sees the client's writes", Duration.ofMinutes(1), prometheus::seesClient);
        Time.require(
                "the cluster is healthy", Duration.ofMinutes(1), () -> agent.isServing() && client.servedFor(WARM_UP));
        Fault fault = plan.faults().get(0);
        boolean routine = fault.is(Fault.Trait.BRIEF);
        List<Host> targets = targets(fault);

        int laggedBefore = agent.observed().lagging();
        long injectedAt = Time.now();
        long faultEndedAt;
        Map<String, Long> grpcWrites;
        try (Undo unused = fault.injector().inject(cluster, targets)) {
            Time.sleep(routine ? AFTER_JOB : FAULT);
            prometheus.markFaultEnd();
            grpcWrites = prometheus.writes();
            faultEndedAt = Time.now();
        }
        Time.sleep(RECOVERY);
        return new ComparedTrial(
                plan.name(),
                new Injected(
                        fault.kind(), targets.stream().map(Host::name).sorted().toList()),
                routine,
                injectedAt,
                faultEndedAt,
                Time.now(),
                client.writes(),
                grpcWrites,
                agent.slackMessages(),
                List.of(),
                agent.observed().lagging() - laggedBefore,
                prometheus.rules(),
                prometheus.alerts());
    }

    private List<Host> targets(Fault fault) {
        Host leader = cluster.leader().orElseThrow(() -> new IllegalStateException("the cluster has no leader"));
        List<Host> followers = new ArrayList<>(cluster.testbed().others(List.of(leader)));
        Collections.shuffle(followers, new Random(plan.seed()));
        return Trial.targets(fault, plan.size(), leader, followers);
    }
}
