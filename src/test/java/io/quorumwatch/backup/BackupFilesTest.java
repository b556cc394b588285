package io.quorumwatch.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @CsvSource({
        "backup.log.1, 900000",
        "backup.log.2.gz, 900000",
        "backup.log-20260301, 900000",
        "last-run.txt, 7",
        "manifest.json, 1500",
        "tmp.Xk3hQ9aZ1b, 1999",
        "b.tar.gz, 161",
        "b.db, 900",
        "b.db.gz, 161"
    })
    void aLeftoverOfAFailedJobIsNoBackup(String name, int bytes) throws IOException {
        write("a.db", "x".repeat(2000), 50);
        write(name, "x".repeat(bytes), 2);

        assertThat(problem("*")).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "kv-2026-02-28.db, kv-2026-03-02.db",
        "kv.db.1.gz, kv.db",
        "kv.Sat, kv.Mon",
        "kv.db.9f3a1c, kv.db.b27e40",
        "kv.db-20260228, kv.db-20260302",
        "snapshot-1700000000, snapshot-1700086400",
        "etcd-3.5.1.snap, etcd-3.6.0.snap"
    })
    void aBackupThatIsNamedAndSizedLikeTheLastOneCounts(String earlier, String later) throws IOException {
        write(earlier, "x".repeat(2000), 50);
        write(later, "x".repeat(1200), 2);
        write("manifest.json", "{}", 1);

        assertThat(problem("*")).isNull();
    }

    @Test
    void repeatedFailuresDoNotBecomeTheUsualSizeButMinSizeAcceptsThem() throws IOException {
        write("0.db", "x".repeat(2000), 200);
        for (int day = 1; day < 8; day++) {
            write(day + ".db", "x".repeat(300), 170 - 24 * day);
        }
        assertThat(problem("*")).contains("7.db, has only 300 bytes, and earlier backups have 2000", "min-size");

        minBytes = 200L;
        assertThat(problem("*")).isNull();
    }

    @Test
    void oneLargeBackupDoesNotRaiseTheUsualSize() throws IOException {
        write("1.db", "x".repeat(2000), 50);
        write("2.db", "x".repeat(90_000), 26);
        write("3.db", "x".repeat(2000), 2);

        assertThat(problem("*")).isNull();
    }

    /** Checks each pattern in the arguments, in a process of its own. */
    static final class Check {

        private Check() {}

        public static void main(String[] patterns) throws IOException {
            for (String pattern : patterns) {
                BackupFiles files = new BackupFiles(Path.of(pattern), Duration.ofHours(26), null);
                FakeContext context = new FakeContext(NOW);
                System.out.println("overdue " + files.holds(context).result() + ", unreadable "
                        + files.isUnreadable(context).result() + ": "
                        + context.evidence().get("path"));
            }
        }
    }

    @Test
    void anUnreadableFolderIsReportedAsThatAndNotAsAMissingBackup() throws Exception {
        write("01/kv.db", "data", 50);
        write("02/kv.db", "data", 1);
        Path folder = directory.resolve("02");
        Files.setLastModifiedTime(folder, FileTime.from(NOW));
        Files.setPosixFilePermissions(folder, Set.of());
        try {
            // Root ignores permissions until it gives up its capabilities.
            List<String> command = new ArrayList<>(
                    Files.isReadable(folder)
                            ? List.of("setpriv", "--inh-caps=-all", "--bounding-set=-all")
                            : List.of());
            command.addAll(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    Check.class.getName()));
            Stream.of("02/*.db", "*/kv.db", "02/kv.db")
                    .forEach(pattern -> command.add(directory.resolve(pattern).toString()));
            Process check =
                    new ProcessBuilder(command).redirectErrorStream(true).start();

            assertThat(check.inputReader().lines().filter(line -> !line.startsWith("Picked up ")))
                    .hasSize(3)
                    .containsOnly("overdue null, unreadable true: " + folder);
        } finally {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
    }
}
