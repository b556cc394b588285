package io.quorumwatch.lab;

import io.quorumwatch.lab.AgentFault.Scope;
import io.quorumwatch.lab.AgentTrial.Result;
import io.quorumwatch.lab.score.Truth;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs the faults that affect only the agent against one healthy cluster. None may be called an outage, and each lasting one must be notified. */
final class AgentLab {

    private AgentLab() {}

    /** Prints the report, and returns whether every fault passed. */
    static boolean run(SystemUnderTest system, List<String> kinds, Path directory) throws IOException {
        Testbed.prepare();
        Path logs = Files.createDirectories(directory.resolve("logs"));
        Vertx vertx = Vertx.vertx();
        Fault none = Fault.of("none", Fault.Target.ALL, (cluster, targets) -> Undo.NOTHING);
        try (Testbed testbed = new Testbed(1, 3, logs, true);
                Cluster cluster = system.create(testbed, List.of(none))) {
            List<Host> hosts = testbed.hosts();
            hosts.forEach(cluster::start);
            cluster.initialize();
            Time.require(
                    "the cluster has formed",
                    Duration.ofSeconds(90),
                    () -> hosts.stream().allMatch(host -> cluster.write(host, 1)));
            AgentFaults available = new AgentFaults(system.name(), cluster, vertx);
            List<AgentFault> faults = kinds.stream()
                    .flatMap(kind -> available.prepare(kind).stream())
                    .toList();
            try (Client client = new Client(cluster)) {
                List<List<AgentFault>> together = new ArrayList<>(List.of(within(Scope.CLUSTER_ENTRY, faults)));
                within(Scope.PROCESS, faults).forEach(fault -> together.add(List.of(fault)));
                List<Result> results = new ArrayList<>(runAgents(together, hosts, directory));
                results.addAll(runAgents(List.of(within(Scope.ADDRESS, faults)), hosts, directory));
                String report = report(system, results, client);
                System.out.print(report);
                Files.writeString(directory.resolve("report.md"), report);
                return results.stream().allMatch(Result::passed);
            }
        } finally {
            vertx.close().await();
        }
    }

    private static List<AgentFault> within(Scope scope, List<AgentFault> faults) {
        return faults.stream().filter(fault -> fault.scope() == scope).toList();
    }

    /** Each group gets an agent, and all run at the same time. */
    private static List<Result> runAgents(List<List<AgentFault>> groups, List<Host> hosts, Path directory) {
        List<CompletableFuture<List<Result>>> trials = groups.stream()
                .filter(group -> !group.isEmpty())
                .map(group -> CompletableFuture.supplyAsync(
                        () -> runAgent(group, hosts, directory), task -> new Thread(task).start()))
                .toList();
        CompletableFuture.allOf(trials.toArray(CompletableFuture<?>[]::new)).join();
        return trials.stream().flatMap(trial -> trial.join().stream()).toList();
    }

    private static List<Result> runAgent(List<AgentFault> faults, List<Host> hosts, Path directory) {
        try {
            return new AgentTrial(faults, hosts).run(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String report(SystemUnderTest system, List<Result> results, Client client) {
        List<Truth.Write> writes =
                client.writes().values().stream().flatMap(List::stream).toList();
        StringBuilder text = new StringBuilder("%s: %d of %d client writes succeeded\n\n"
                .formatted(
                        system.name(), writes.stream().filter(Truth.Write::ok).count(), writes.size()));
        text.append(
                "| Fault | Called not serving | Setting named after | Notifications | Result |\n|---|---|---|--:|---|\n");
        for (Result result : results) {
            String named = result.namedAfter() == null ? "-" : result.namedAfter() + " s";
            text.append("| %s | %s | %s | %d | %s |\n"
                    .formatted(
                            result.fault().kind(),
                            result.calledNotServing() ? "yes" : "no",
                            result.late() ? "the repair" : named,
                            result.notifications(),
                            result.passed() ? "passed" : "missed"));
        }
        return text.toString();
    }
}
