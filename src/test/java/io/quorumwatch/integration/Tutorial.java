package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the shell blocks of the tutorial as they are written, except that every port is replaced with a free one. */
final class Tutorial implements AutoCloseable {

    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:(\\d+)");
    private static final Pattern DEFINITION = Pattern.compile("(?m)^(export .*\n|\\w+\\(\\) \\{\n(?: .*\n)*}\n)");

    private final String page = Files.readString(Path.of("src/docs/guide/tutorial.md"));
    private final Path directory;
    private final Map<String, String> environment;
    private final Map<String, Integer> ports = new HashMap<>();
    private final Set<String> done = new HashSet<>();
    private final List<ProcessHandle> background = new ArrayList<>();

    Tutorial(Path directory, Map<String, String> variables) throws IOException {
        this.directory = directory;
        environment = new HashMap<>(variables);
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PATH", Programs.require("etcd").getParent() + ":" + System.getenv("PATH"));
        List<String> written = find(ADDRESS, page).stream().distinct().toList();
        List<Integer> free = FreePorts.takeStable(written.size());
        written.forEach(port -> ports.put(port, free.get(ports.size())));

        // The directory stands for a clone in which the jar is already built.
        Files.createSymbolicLink(directory.resolve("scripts"), Programs.scripts());
        environment.put("QUORUMWATCH_JAR", Programs.jar().toString());
    }

    /** The server that the tutorial has on this port. */
    URI server(int port) {
        return URI.create("http://127.0.0.1:" + Objects.requireNonNull(ports.get(String.valueOf(port))));
    }

    List<String> blocks(String language) {
        return find(Pattern.compile("(?s)```" + language + "\n(.*?)```"), page);
    }

    List<String> blocksNotRun() {
        return blocks("sh").stream().filter(block -> !done.contains(block)).toList();
    }

    /** Runs the first remaining block that contains the text, or repeats an earlier one. Checks its exit code and returns its output. */
    @CanIgnoreReturnValue
    String run(String text, int exitCode) throws IOException {
        String block = blocks("sh").stream()
                .filter(each -> each.contains(text))
                .min(Comparator.comparing(done::contains))
                .orElseThrow();
        String output = shell(block, exitCode);
        done.add(block);
        return output;
    }

    /** Runs commands with the variables and functions that earlier blocks have defined. */
    String shell(String commands, int exitCode) throws IOException {
        String definitions =
                done.stream().flatMap(block -> find(DEFINITION, block).stream()).collect(Collectors.joining());
        String script = ADDRESS.matcher(definitions + commands)
                .replaceAll(address -> "127.0.0.1:" + ports.get(address.group(1)))
                .replace(
                        "quorumwatch run",
                        "quorumwatch run --listen " + server(9745).getAuthority())
                .replaceAll("quorumwatch (status|explain|safe-to-restart)", "$0 --url " + server(9745));
        try (ChildProcess shell =
                ChildProcess.start("tutorial", directory, environment, List.of("sh", "-ec", script))) {
            assertThat(shell.awaitEnd(Waiting.LIMIT))
                    .as("%s%s", script, shell.output())
                    .isEqualTo(exitCode);
            return String.join("\n", shell.output());
        } finally {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.pid")) {
                for (Path file : files) {
                    ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                            .filter(each -> !background.contains(each))
                            .ifPresent(background::add);
                }
            }
        }
    }

    /** Ends what the blocks left running, so that nothing writes to the directory while it is removed. */
    @Override
    public void close() {
        background.forEach(ProcessHandle::destroyForcibly);
        Eventually.passes(
                "the tutorial's processes have ended",
                Waiting.LIMIT,
                () -> assertThat(background)
                        .allMatch(process -> process.info().command().isEmpty()));
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
