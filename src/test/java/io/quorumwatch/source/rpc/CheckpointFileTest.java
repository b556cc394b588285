package io.quorumwatch.source.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointFileTest {

    private static final byte[] OLD = {1};
    private static final byte[] NEW = {2};

    @Test
    void ignoresAWriteThatACrashInterrupted(@TempDir Path directory) throws IOException {
        Files.write(directory.resolve("set.json.new"), new byte[100]);
        try (CheckpointFile file = new CheckpointFile(Files.write(directory.resolve("set.json"), OLD))) {
            assertThat(file.read()).isEqualTo(OLD);
            file.write(NEW);
            assertThat(file.read()).isEqualTo(NEW);
        }
    }

    @Test
    void keepsAnUnreadableFile(@TempDir Path directory) throws IOException {
        try (CheckpointFile file = new CheckpointFile(Files.write(directory.resolve("set.json"), OLD))) {
            Path backup = file.preserve(Instant.EPOCH);
            file.write(NEW);
            file.write(NEW);
            assertThat(backup).hasBinaryContent(OLD);
        }
    }

    @Test
    void refusesASecondWriter(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("set.json");
        try (CheckpointFile first = new CheckpointFile(path);
                CheckpointFile second = new CheckpointFile(path)) {
            first.write(OLD);
            assertThatThrownBy(() -> second.write(NEW)).isInstanceOf(IOException.class);
            assertThat(path).hasBinaryContent(OLD);
        }
    }
}
