package io.quorumwatch.incident.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.internal.disk.StateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFormatTest {

    @TempDir
    private Path directory;

    @Test
    void aNewerJournalIsRejectedAndLeftUnchanged() throws IOException {
        open().close(Memories.START);
        Path file = JournalFile.in(directory, 1).path();
        String newer = Files.readString(file).replace("\"format_version\":1", "\"format_version\":2");
        Files.writeString(file, newer);

        assertThatThrownBy(this::open).hasMessageContaining("has format version 2");
        assertThatThrownBy(() -> JournalVerifier.verify(directory)).hasMessageContaining("Upgrade Quorumwatch");
        assertThat(file).hasContent(newer);
        assertThat(JournalFile.all(directory)).hasSize(1);
    }

    @Test
    void anUnversionedJournalIsRestoredWithoutItsUrlSecrets() throws IOException {
        String record =
                JournalRecord.of(Memories.incident("kv")).replace("start m2", "curl -s 'http://a/v2/key?k=v' | grep x");
        Files.writeString(
                JournalFile.in(directory, 1).path(),
                JournalLine.after(JournalLine.BEGINNING, record).text() + "\n");

        try (JournalWriter writer = open()) {
            assertThat(writer.remembered().open())
                    .containsExactly(Memories.incident("kv").id());
            assertThat(writer.remembered().toString()).contains("curl -s 'http://a/v2/REDACTED?REDACTED' | grep x");
        }
        assertThat(JournalVerifier.verify(directory).damage()).isNull();
    }

    private JournalWriter open() throws IOException {
        return new JournalWriter(
                StateDirectories.of(directory), "agent", true, JournalWriter.FILE_BYTES, Memories.START);
    }
}
