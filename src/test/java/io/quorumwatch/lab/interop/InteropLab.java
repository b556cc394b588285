package io.quorumwatch.lab.interop;

import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.WorkDirectory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs the situations that the arguments name, or all, side by side under one agent, and prints a Markdown table. Records them under
 * {@code target/lab}. Exits with 1 if one is wrong.
 */
public final class InteropLab {

    static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final String JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -Xmx256m";

    private InteropLab() {}

    public static void main(String[] args) {
        if (!Situation.NAMES.containsAll(List.of(args))) {
            System.err.println("the situations are: " + String.join(", ", Situation.NAMES));
            System.exit(2);
        }
        List<Situation> situations = new ArrayList<>();
        boolean right;
        try {
            for (String name : args.length == 0 ? Situation.NAMES : List.of(args)) {
                situations.add(new Situation(name));
            }
            right = runAll(situations);
        } finally {
            situations.forEach(Situation::close);
        }
        System.exit(right ? 0 : 1);
    }

    private static boolean runAll(List<Situation> situations) {
        String listen = "127.0.0.1:" + FreePorts.takeStable(1).get(0);
        HttpProbe agent = new HttpProbe(URI.create("http://" + listen), TIMEOUT);
        String configuration = "http: {listen: '" + listen + "'}\nagent: {journal-directory: journal}\nclusters:\n"
                + situations.stream().map(Situation::cluster).collect(Collectors.joining());
        Path recordings = Path.of("target/lab/interop-" + Time.now()).toAbsolutePath();
        List<String> record = List.of("record", "--config", "quorumwatch.yaml", "--to", recordings.toString());
        WorkDirectory files = WorkDirectory.create("agent");
        Path file = files.write("quorumwatch.yaml", configuration);
        List<String> run = List.of("run", "--config", file.toString());
        try (files;
                ChildProcess running = AgentProcess.command(files.path(), JAVA_OPTIONS, run);
                ChildProcess recorder = AgentProcess.command(files.path(), JAVA_OPTIONS, record)) {
            String unused = running.awaitLine("that it has started", TIMEOUT, line -> line.contains("agent_started"));
            Time.require("the recorder has started", TIMEOUT, recordings.toFile()::exists);
            // It must see the chains before the faults too.
            Time.sleep(Duration.ofSeconds(20));
            System.out.println("| Situation | Result | Seconds | Failure |\n|---|---|---|---|");
            List<CompletableFuture<Boolean>> runs = situations.stream()
                    .map(situation -> CompletableFuture.supplyAsync(
                            () -> run(situation, agent), task -> new Thread(task).start()))
                    .toList();
            long right = runs.stream().filter(CompletableFuture::join).count();
            int unusedExitCode = recorder.stop(TIMEOUT);
            System.out.printf("%n%d of %d right; recordings in %s%n", right, runs.size(), recordings);
            return right == runs.size();
        }
    }

    private static boolean run(Situation situation, HttpProbe agent) {
        long began = Time.now();
        String failure = "";
        try {
            situation.run(agent);
        } catch (AssertionError | IllegalStateException wrong) {
            failure = wrong.toString().replaceAll("\\s+", " ");
        }
        System.out.printf(
                "| %s | %s | %d | %s |%n",
                situation.name, failure.isEmpty() ? "right" : "WRONG", (Time.now() - began) / 1000, failure);
        return failure.isEmpty();
    }
}
