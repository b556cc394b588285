package io.quorumwatch.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigWatcherTest {

    private final ConfigWatcher watcher = new ConfigWatcher();
    private Path file;

    @BeforeEach
    void trackFile(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("config"), "a");
        watcher.track(file);
    }

    @Test
    void waitsUntilWritingHasStopped() throws IOException {
        Files.writeString(file, "ab");
        assertThat(watcher.poll()).isFalse();
        Files.writeString(file, "abc");
        assertThat(pollTwice()).containsExactly(false, true);
    }

    @Test
    void detectsAReplacementWithTheSameSizeAndTime() throws IOException {
        Path next = Files.writeString(file.resolveSibling("next"), "b");
        Files.setLastModifiedTime(next, Files.getLastModifiedTime(file));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        assertThat(pollTwice()).containsExactly(false, true);
    }

    @Test
    void reportsAMissingFileOnceAndThenItsReturn() throws IOException {
        Files.delete(file);
        assertThat(pollTwice()).containsExactly(false, true);
        watcher.reset();
        watcher.track(file);
        assertThat(pollTwice()).containsExactly(false, false);
        Files.writeString(file, "a");
        assertThat(pollTwice()).containsExactly(false, true);
    }

    @Test
    void waitsWhileAFileIsTruncated() throws IOException {
        Files.writeString(file, "");
        assertThat(pollTwice()).containsExactly(false, false);
        Files.writeString(file, "ab");
        assertThat(pollTwice()).containsExactly(false, true);
    }

    @Test
    void ignoresOtherFiles() throws IOException {
        Files.writeString(file.resolveSibling("journal"), "a");
        assertThat(pollTwice()).containsExactly(false, false);
    }

    private List<Boolean> pollTwice() {
        return List.of(watcher.poll(), watcher.poll());
    }
}
