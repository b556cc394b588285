package io.quorumwatch.source.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.testing.Records;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CursorFileTest {

    @TempDir
    private Path directory;

    @Test
    void anUnversionedFileKeepsItsCursorsAndLosesItsUrlSecrets() throws IOException {
        String url = "http://a/entries?key=hunter2";
        Path path = Files.writeString(
                directory.resolve("cursors.json"), "{\"kv/m gateway {unit=u, url=" + url + "}\":\"c1\"}");
        String key = MemberLog.cursorKey("kv", "m", Records.logSource("gateway", Map.of("unit", "u", "url", url)));

        CursorFile file = new CursorFile(StateDirectories.of(directory));
        file.save(file.read());
        assertThat(file.read()).isEqualTo(Map.of(key, "c1"));
        assertThat(path).content().contains("\"format_version\":\"1\"").doesNotContain("hunter2");
    }

    @Test
    void aNewerFileIsRejectedAndNeverOverwritten() throws IOException {
        String newer = "{\"cursors\":[],\"format_version\":2}";
        Path path = Files.writeString(directory.resolve("cursors.json"), newer);

        CursorFile file = new CursorFile(StateDirectories.of(directory));
        assertThatThrownBy(file::read).hasMessageContaining("has format version 2");
        file.save(Map.of("log", "c1"));
        assertThat(StateDirectories.of(directory).saveError()).contains("has format version 2");
        assertThat(path).hasContent(newer);
    }
}
