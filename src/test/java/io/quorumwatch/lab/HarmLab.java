package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs each fault that makes a system's API block on two clusters at once, of which agents watch one, and compares what they experience. */
final class HarmLab {

    private final SystemUnderTest system;
    private final HealthRoute route;
    private final int agentCount;
    private final Duration duration;

    HarmLab(SystemUnderTest system, int agentCount, Duration duration) {
        this.system = system;
        this.agentCount = agentCount;
        this.duration = duration;
        route = system.healthRoute()
                .orElseThrow(() -> new IllegalArgumentException("--harm does not support " + system.name()));
    }

    /** Prints the report, and returns whether the agents did no harm. After a failure, processes end with the lab's namespaces. */
    boolean run(List<Fault> faults, Path directory) throws IOException {
        Testbed.prepare();
        ChildProcess.useOwnSessions();
        List<HarmTrial> unwatched = new ArrayList<>();
        List<HarmTrial> watched = new ArrayList<>();
        for (Fault fault : faults) {
            int number = 2 * watched.size() + 1;
            unwatched.add(new HarmTrial(system, fault, number, directory.resolve(fault.kind() + "-unwatched")));
            watched.add(new HarmTrial(system, fault, number + 1, directory.resolve(fault.kind() + "-watched")));
        }
        List<AgentProcess> agents = startAgents(watched, faults);
        List<HarmTrial> trials =
                Stream.concat(unwatched.stream(), watched.stream()).toList();
        List<HarmResult> results = together(trials.stream()
                .<Supplier<HarmResult>>map(trial -> () -> trial.run(route, duration))
                .toList());
        for (int index = 0; index < agents.size(); index++) {
            try (AgentProcess agent = agents.get(index)) {
                Files.write(
                        directory.resolve("agent-" + index + ".log"),
                        agent.process().output());
                // An agent that had exited would pass for a harmless one.
                awaitStatus(agent, "/readyz");
            }
        }
        trials.forEach(HarmTrial::close);

        StringBuilder report = new StringBuilder(HarmResult.HEADER);
        boolean harmless = true;
        for (int index = 0; index < faults.size(); index++) {
            HarmResult without = results.get(index);
            HarmResult with = results.get(faults.size() + index);
            List<String> harms = with.harms(without);
            harmless &= harms.isEmpty();
            String kind = faults.get(index).kind();
            report.append(without.row(kind, 0, "-"))
                    .append(with.row(kind, agentCount, harms.isEmpty() ? "none" : String.join(", ", harms)));
        }
        System.out.print(report);
        Files.writeString(directory.resolve("report.md"), report);
        return harmless;
    }

    /** They form no fleet, so each watches every cluster. They start together, so that their requests coincide. */
    private List<AgentProcess> startAgents(List<HarmTrial> watched, List<Fault> faults) {
        String configuration = watched.stream()
                .map(HarmTrial::entry)
                .collect(Collectors.joining(
                        "", "http: {listen: '127.0.0.1:0'}\nagent: {journal-directory: none}\nclusters:\n", ""));
        Supplier<AgentProcess> start = () -> AgentProcess.run(configuration, "-XX:TieredStopAtLevel=1");
        List<AgentProcess> agents =
                together(Stream.generate(() -> start).limit(agentCount).toList());
        agents.forEach(agent -> faults.forEach(fault -> awaitStatus(agent, "/health/" + fault.kind())));
        return agents;
    }

    private static void awaitStatus(AgentProcess agent, String path) {
        Time.require(
                "an agent replies to " + path + " with 200",
                Duration.ofMinutes(2),
                () -> agent.http().get(path).status() == 200);
    }

    private static <T> List<T> together(List<Supplier<T>> tasks) {
        List<CompletableFuture<T>> running = tasks.stream()
                .map(task -> CompletableFuture.supplyAsync(task, runnable -> new Thread(runnable).start()))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }
}
