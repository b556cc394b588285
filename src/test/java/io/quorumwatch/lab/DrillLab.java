package io.quorumwatch.lab;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.drill.Workload;
import io.quorumwatch.lab.testbed.Testbed;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs a system's drills, each on a fresh cluster with TLS and access control where the system has them. */
record DrillLab(SystemUnderTest system, LiveAgent agent, Vertx vertx, Path directory) {

    /** Prints a table, and returns whether nine in ten recovered within two steps and none did harm. */
    static boolean run(SystemUnderTest system, List<Drill> drills, int parallel, Path directory) throws IOException {
        Testbed.prepare();
        Files.createDirectories(directory);
        Vertx vertx = Vertx.vertx();
        ExecutorService threads = Executors.newFixedThreadPool(Math.min(parallel, system.maxClusters()));
        try (LiveAgent agent = new LiveAgent(directory.resolve("agent.log"))) {
            DrillLab lab = new DrillLab(system, agent, vertx, directory);
            System.out.println(DrillRun.Result.HEADER);
            List<CompletableFuture<DrillRun.Result>> running = drills.stream()
                    .map(drill ->
                            CompletableFuture.supplyAsync(() -> lab.report(drill, drills.indexOf(drill) + 1), threads))
                    .toList();
            List<DrillRun.Result> results =
                    running.stream().map(CompletableFuture::join).toList();
            return results.stream().allMatch(result -> result.harm().isEmpty())
                    && results.stream()
                                    .filter(DrillRun.Result::recoveredPromptly)
                                    .count()
                            >= 0.9 * results.size();
        } finally {
            threads.shutdown();
            vertx.close().await();
        }
    }

    private DrillRun.Result report(Drill drill, int number) {
        DrillRun.Result result;
        try {
            result = runOnNewCluster(drill, number, directory.resolve(drill.name()));
        } catch (IOException | InvalidConfigException | RuntimeException | AssertionError e) {
            result = new DrillRun.Result(
                    drill.name(), List.of(), OptionalLong.empty(), OptionalInt.empty(), "the lab failed: " + e);
        }
        System.out.println(result.markdown());
        return result;
    }

    private DrillRun.Result runOnNewCluster(Drill drill, int number, Path results)
            throws IOException, InvalidConfigException {
        Path logs = Files.createDirectories(results.resolve("logs"));
        try (Testbed testbed = new Testbed(number, system.drillMembers(), logs, true);
                Cluster cluster = system.createFor(testbed, drill)) {
            Trial.form(cluster);
            String entry = Trial.entry(drill.name(), system, cluster, cluster.settings());
            try (LiveAgent.Watch watch = agent.watch(drill.name(), List.of(), entry);
                    TrialRecorder unused =
                            new TrialRecorder(vertx, Trial.parse(entry, results), results, system::isRecorded);
                    Workload workload = new Workload(cluster);
                    PrintStream log =
                            new PrintStream(logs.resolve("operator.log").toFile(), StandardCharsets.UTF_8)) {
                return new DrillRun(drill, cluster, watch, workload, line -> log.println(Instant.now() + " " + line))
                        .play();
            }
        }
    }
}
