package io.quorumwatch.lab.recovery;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.testbed.ServiceUser;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs recovery drills in turn, each on a fresh cluster with TLS and access control, and notes what passed in the {@link DrillLedger}. */
public record RecoveryLab(SystemUnderTest system, Consumer<Cluster> form, Path directory) {

    /** Prints a table, and returns whether all passed. */
    public boolean run(List<RecoveryDrill> drills) throws IOException {
        Testbed.prepare();
        System.out.println(
                "| Drill | Plans | Seconds | Writes that had to survive, and did | Other writes lost |\n|---|---|--:|--:|--:|");
        boolean passed = true;
        for (RecoveryDrill drill : drills) {
            try {
                System.out.println(run(drill, drills.indexOf(drill) + 1));
            } catch (RuntimeException | AssertionError e) {
                System.out.println("| " + drill.name() + " | FAILED: " + e + " | | | |");
                passed = false;
            }
        }
        return passed;
    }

    private String run(RecoveryDrill drill, int number) throws IOException {
        long startedAt = Time.now();
        Path logs = Files.createDirectories(directory.resolve(drill.name()));
        Fault none = Fault.of(drill.name(), Fault.Target.ALL, (cluster, targets) -> Undo.NOTHING);
        try (Testbed testbed = new Testbed(number, drill.size(), logs, true);
                Recoverable cluster = (Recoverable) system.create(testbed, List.of(none));
                PrintStream log = new PrintStream(logs.resolve("operator.log").toFile(), StandardCharsets.UTF_8)) {
            if (drill.size() == 5) {
                cluster.separateLogs();
            }
            testbed.hosts().forEach(host -> host.runAs(new ServiceUser(testbed.files())));
            form.accept(cluster);
            testbed.hosts().forEach(cluster::makeVolumes);
            try (RecoveryAgent agent = new RecoveryAgent(system.name(), cluster, logs.resolve("agent.log"));
                    Scene scene = new Scene(cluster, agent, line -> log.println(Instant.now() + " " + line))) {
                scene.awaitHealthy();
                drill.script().accept(scene);
                String writes = scene.verify();
                DrillLedger.add(Programs.scripts().resolveSibling(DrillLedger.FILE), system.name(), scene.followed());
                return "| %s | %s | %d | %s |"
                        .formatted(
                                drill.name(),
                                scene.followed().stream()
                                        .map(plan -> plan.path("reason").asText())
                                        .collect(Collectors.joining(", ")),
                                (Time.now() - startedAt) / 1000,
                                writes);
            }
        }
    }
}
