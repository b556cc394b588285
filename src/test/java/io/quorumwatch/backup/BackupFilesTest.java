package io.quorumwatch.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFilesTest {

    private static final Instant NOW = Instant.parse("2026-03-02T12:00:00Z");

    @TempDir
    private Path directory;

    private Long minBytes;

    private void write(String name, String content, int hoursAgo) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.setLastModifiedTime(
                Files.writeString(directory.resolve(name), content),
                FileTime.from(NOW.minus(Duration.ofHours(hoursAgo))));
    }

    private String problem(String pattern) throws IOException {
        FakeContext context = new FakeContext(NOW);
        Boolean holds = new BackupFiles(directory.resolve(pattern), Duration.ofHours(26), minBytes)
                .holds(context)
                .result();
        String problem = (String) context.evidence().get("problem");
        assertThat(holds).isEqualTo(problem != null);
        return problem;
    }

    @Test
    void onlyTheNewestMatchingFileCounts() throws IOException {
        write("z.db", "data", 50);
        write("b.db.part", "", 0);
        assertThat(problem("*.db")).endsWith("z.db, is from 2026-02-28T10:00:00Z");

        write("a.db", "data", 25);
        assertThat(problem("*.db")).isNull();
        assertThat(problem("a.db")).isNull();

        write("c.db", "", 1);
        assertThat(problem("*.db")).endsWith("c.db, is empty");

        write("old.gz", "", 50);
        assertThat(problem("*.gz")).endsWith("old.gz, is empty");
    }

    @Test
    void aDirectoryABrokenLinkAndAFileFromTheFutureAreNoBackups() throws IOException {
        Files.createDirectory(directory.resolve("a.db"));
        Files.createSymbolicLink(directory.resolve("b.db"), directory.resolve("gone"));
        write("c.db", "data", -1);

        assertThat(problem("*.db")).startsWith("no file matches");
        assertThat(problem("unmounted/*.db")).startsWith("there is no directory");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b.db.part",
                ".lock",
                "backup.LOCK",
                ".b.db.Xy12ab",
                "b.tmp",
                "backup.log",
                "b.db.sha256",
                "SHA256SUMS"
            })
    void aByProductCountsOnlyIfThePatternNamesIt(String name) throws IOException {
        write("a.db", "data", 50);
        write(name, "data", 1);

        assertThat(problem("*")).contains("a.db, is from");
        assertThat(problem(name)).isNull();
    }

    @Test
    void aSmallFileIsAFailedBackup() throws IOException {
        write("a.gz", "x".repeat(20), 1);
        write("a.db", "x".repeat(999), 1);
        assertThat(problem("*.gz")).endsWith("has only 20 of at least 128 bytes");

        minBytes = 1000L;
        assertThat(problem("*.db")).endsWith("has only 999 of at least 1000 bytes");
        minBytes = 999L;
        assertThat(problem("*.db")).isNull();
    }

    @Test
    void aFileThatIsBeingWrittenNeitherWarnsNorHidesAnOldBackup() throws IOException {
        write("a.db", "data", 24);
        write("b.db", "", 0);
        assertThat(problem("*.db")).isNull();

        write("a.db", "data", 27);
        assertThat(problem("*.db")).contains("a.db, is from");
    }

    @Test
    void searchesDatedFolders() throws IOException {
        write("[kv]/02/28/kv.db", "data", 50);
        write("[kv]/03/02.tmp/kv.db", "data", 1);
        write("[kv]/README", "text", 1);
        assertThat(problem("[kv]/*/*/kv.db")).contains("28/kv.db, is from");
        assertThat(problem("[kv]/*/*")).endsWith("/*/*/FILE");

        write("[kv]/03/02/kv.db", "data", 1);
        assertThat(problem("[kv]/*/*/kv.db")).isNull();
    }
}
