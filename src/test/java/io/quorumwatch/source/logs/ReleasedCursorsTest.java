package io.quorumwatch.source.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.disk.StateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedCursorsTest {

    @Test
    void readsTheCursorsThatTheReleaseWrote(@TempDir Path directory) throws IOException {
        Files.copy(Path.of("src/test/resources/released/journal/cursors.json"), directory.resolve("cursors.json"));

        CursorFile cursors = new CursorFile(StateDirectories.of(directory));
        assertThat(cursors.read())
                .isEqualTo(Map.of(
                        "committee/server-1 file {path=server-1.log}", "50 50 9aab9e76 (dev=fe00,ino=10265312)"));
    }
}
