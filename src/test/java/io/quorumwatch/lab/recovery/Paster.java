package io.quorumwatch.lab.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.ServiceUser;
import io.quorumwatch.lab.testbed.Time;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Carries out a plan's steps: starts and stops members, and gives each command unchanged to a shell of the data's owner. */
final class Paster {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration REPEAT = Duration.ofMillis(1500);

    /** A line that a command prints for the operator to paste on another host. */
    private static final Pattern EXPORT = Pattern.compile("(?m)^export (\\w+)=(\\w+)$");

    private final Recoverable cluster;
    private final Consumer<String> log;
    private final Path directory;
    private final Map<Host, String> lastOutputs = new HashMap<>();
    private final StringBuilder printed = new StringBuilder();
    private int plans;

    Paster(Recoverable cluster, Consumer<String> log) {
        this.cluster = cluster;
        this.log = log;
        directory = cluster.testbed().files().resolve("operator");
        Commands.run("mkdir -p %s", directory);
        cluster.clients().forEach((name, words) -> {
            Commands.run("chmod +x %s", write(name, "#!/bin/sh\nexec " + words + " \"$@\"\n"));
        });
    }

    /** Each plan gets new backup directories. */
    void begin() {
        plans++;
    }

    Map<Host, String> lastOutputs() {
        return Map.copyOf(lastOutputs);
    }

    void carryOut(JsonNode step) {
        String key = step.path("key").asText();
        log.accept(key + " " + step.path("members"));
        List<Host> hosts = hosts(step);
        cluster.startService(key);
        switch (step.path("action").asText()) {
            case "stop" -> hosts.parallelStream().forEach(Host::terminate);
            case "start" ->
                hosts.stream()
                        .filter(host -> !host.isRunning())
                        .forEach(host -> cluster.startForPlan(host, printed.toString()));
            default -> {}
        }
        if (step.has("command")) {
            for (Host host : hosts.isEmpty() ? cluster.testbed().hosts().subList(0, 1) : hosts) {
                paste(
                        host,
                        step.path("command").asText(),
                        cluster.input(key),
                        step.path("repeat").asBoolean());
            }
        }
    }

    /** Pastes a check that must fail, and must print this way to go on. */
    void expectFailure(JsonNode step, String advice) {
        Host host = hosts(step).get(0);
        if (run(host, step.path("command").asText(), "")
                || !lastOutputs.get(host).contains(advice)) {
            throw new IllegalStateException(step.path("key") + " did not fail with: " + advice);
        }
    }

    private List<Host> hosts(JsonNode step) {
        return cluster.testbed().hosts().stream()
                .filter(host -> step.path("members")
                        .valueStream()
                        .anyMatch(name -> name.asText().equals(RecoveryAgent.nameOf(host))))
                .toList();
    }

    private void paste(Host host, String command, String input, boolean repeat) {
        long deadline = Time.now() + PATIENCE.toMillis();
        while (!run(host, command, input)) {
            if (!repeat || Time.now() > deadline) {
                throw new IllegalStateException("failed on " + host.name() + ": " + command);
            }
            Time.sleep(REPEAT);
        }
    }

    /** A command that prompts gets a terminal. */
    private boolean run(Host host, String command, String input) {
        Path output = directory.resolve("output");
        List<String> shell =
                input.isEmpty() ? List.of("sh", "-c", command) : List.of("script", "-qec", command, "/dev/null");
        ProcessBuilder builder = new ProcessBuilder(
                        new ServiceUser(cluster.testbed().files()).prepare(shell, directory))
                .directory(directory.toFile())
                .redirectInput(write("input", input).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(List.of("PATH"));
        environment.merge("PATH", directory.toString(), (inherited, clients) -> clients + ":" + inherited);
        environment.put(
                "BACKUP_DIR",
                directory.resolve("backup " + plans + " of " + host.name()).toString());
        environment.putAll(cluster.shell(host));
        EXPORT.matcher(printed).results().forEach(line -> environment.put(line.group(1), line.group(2)));
        try {
            Process process = builder.start();
            if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("timed out: " + command);
            }
            String text = Files.readString(output);
            log.accept(host.name() + " exit " + process.exitValue() + ": " + text.strip());
            printed.append(text);
            lastOutputs.put(host, text);
            return process.exitValue() == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private Path write(String name, String text) {
        try {
            return Files.writeString(directory.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
