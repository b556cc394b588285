package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.WorkDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs {@code scripts/quorumwatch} from a checkout whose path contains a space. */
class QuickStartIT {

    private final WorkDirectory files = WorkDirectory.create("quick-start");
    private final Path home = files.path().resolve("a clone");

    private Path config = files.path();

    @BeforeEach
    void copyScriptsAndJar() throws IOException {
        Files.createDirectories(home.resolve("target"));
        Files.createDirectories(home.resolve("scripts"));
        try (Stream<Path> scripts = Files.list(Programs.scripts())) {
            scripts.forEach(script -> copy(script, home.resolve("scripts")));
        }
        copy(
                Programs.scripts().resolveSibling("src/dist/bin/quorumwatch"),
                Files.createDirectories(home.resolve("src/dist/bin")));
        copy(Programs.jar(), home.resolve("target"));
        config = files.write("quorumwatch.yaml", OneMember.configuration(9));
    }

    @AfterEach
    void removeFiles() {
        files.close();
    }

    @Test
    void startsAndLogsJsonWithoutATerminal() {
        try (ChildProcess agent = start("run", "--config", config.toString())) {
            String started =
                    agent.awaitLine("that it has started", Waiting.LIMIT, line -> line.contains("agent_started"));
            assertThat(started)
                    .as("a line for machines, as no terminal is there")
                    .startsWith("{");
        }
    }

    @Test
    void theDemoBeginsWithItsAddressAndThenAnswers() {
        List<String> command = List.of(home.resolve("scripts/run").toString(), "--listen", "127.0.0.1:0");
        try (ChildProcess demo = ChildProcess.start(
                "run", files.path(), Map.of("JAVA_HOME", System.getProperty("java.home")), command)) {
            assertThat(demo.awaitLine("its address", Waiting.LIMIT, line -> line.contains("127.0.0.1")))
                    .startsWith("Open http://127.0.0.1:");
            assertThat(demo.awaitLine(
                            "an answer", Waiting.LIMIT, line -> line.startsWith("{") || line.contains("finalizing?")))
                    .startsWith("  Are rounds finalizing?");
        }
    }

    private ChildProcess start(String... arguments) {
        List<String> command = Stream.concat(
                        Stream.of(home.resolve("scripts").resolve("quorumwatch").toString()), Arrays.stream(arguments))
                .toList();
        return ChildProcess.start(
                "quorumwatch " + arguments[0],
                files.path(),
                Map.of("JAVA_HOME", System.getProperty("java.home")),
                command);
    }

    private static void copy(Path file, Path directory) {
        try {
            // With its permission to be run.
            Files.copy(file, directory.resolve(file.getFileName().toString()), StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
