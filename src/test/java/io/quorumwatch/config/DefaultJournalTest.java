package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultJournalTest {

    private static final Path FILE = Path.of("/etc/quorumwatch/quorumwatch.yaml");

    @TempDir
    private Path home;

    @TempDir
    private Path workingDirectory;

    @Test
    void aFileHasTheSameDirectoryWhereverTheAgentStarts() {
        Environment environment = new Environment(Map.of("HOME", home.toString()));

        assertThat(DefaultJournal.find(FILE, environment, workingDirectory))
                .hasValueSatisfying(path -> assertThat(path).hasParentRaw(home.resolve(".local/state/quorumwatch")))
                .isEqualTo(DefaultJournal.find(Path.of("/etc/quorumwatch/./quorumwatch.yaml"), environment, home))
                .isNotEqualTo(DefaultJournal.find(FILE.resolveSibling("other.yaml"), environment, workingDirectory));
    }

    @Test
    void stateInTheWorkingDirectoryIsStillUsed() throws IOException {
        Path existing = Files.createDirectories(workingDirectory.resolve("var/journal"));

        assertThat(find(Map.of("HOME", home.toString(), "STATE_DIRECTORY", "/var/lib/other")))
                .contains(existing);
    }

    @Test
    void theUnitAndTheImageKeepTheirPath() throws IOException {
        assertThat(find(Map.of("STATE_DIRECTORY", "/var/lib/quorumwatch:/var/lib/other", "XDG_STATE_HOME", "/state")))
                .contains(Path.of("/var/lib/quorumwatch/var/journal"));
        assertThat(Files.readAllLines(Path.of("conf/Containerfile")))
                .contains("ENV STATE_DIRECTORY=/var/lib/quorumwatch");
        assertThat(Files.readAllLines(Path.of("conf/quorumwatch.service"))).contains("StateDirectory=quorumwatch");
    }

    @Test
    void onlyAnAbsoluteXdgDirectoryReplacesTheHome() {
        assertThat(find(Map.of("HOME", home.toString(), "XDG_STATE_HOME", "/state"))
                        .orElseThrow())
                .hasParentRaw(Path.of("/state/quorumwatch"));
        assertThat(find(Map.of("HOME", home.toString(), "XDG_STATE_HOME", "state"))
                        .orElseThrow())
                .startsWithRaw(home);
    }

    @Test
    void aUserWithoutAHomeHasNoSuchDirectory() {
        assertThat(find(Map.of("HOME", home.resolve("nonexistent").toString()))).isEmpty();
        assertThat(find(Map.of("HOME", ""))).isEmpty();
    }

    private Optional<Path> find(Map<String, String> variables) {
        return DefaultJournal.find(FILE, new Environment(variables), workingDirectory);
    }
}
