package io.quorumwatch.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorumwatch.internal.disk.StateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupReportsTest {

    @TempDir
    private Path directory;

    private static Instant hour(int hours) {
        return Instant.parse("2026-03-01T00:00:00Z").plus(Duration.ofHours(hours));
    }

    private static BackupReports startedAt(int hours) {
        BackupReports reports = new BackupReports();
        assertThat(reports.expect(Set.of("kv"), hour(hours))).isTrue();
        return reports;
    }

    private BackupReports restoredAt(int hours) throws IOException {
        BackupReports reports = startedAt(hours);
        StoredReports.sync(directory, reports, hour(hours));
        return reports;
    }

    private static String problem(BackupReports reports, int hours) {
        return reports.problem(new FakeContext(hour(hours)), Duration.ofHours(26));
    }

    @Test
    void restartsDoNotPostponeTheFirstReport() throws IOException {
        assertThat(problem(restoredAt(0), 0)).isNull();
        assertThat(problem(restoredAt(20), 26)).isNull();
        assertThat(problem(restoredAt(27), 27)).isEqualTo("it has reported no success since 2026-03-01T00:00:00Z");
    }

    @Test
    void agentsAgreeOnTheLatestReportInAnyOrder() throws IOException {
        BackupReports early = startedAt(0);
        BackupReports late = startedAt(0);
        BackupReports joined = startedAt(9);
        assertThat(early.report("kv", hour(1)) && late.report("kv", hour(5))).isTrue();

        assertThat(late.merge(early.toJson(), directory, hour(9))).isFalse();
        assertThat(late.merge(joined.toJson(), directory, hour(9))).isFalse();
        assertThat(early.merge(late.toJson(), directory, hour(9))).isTrue();
        assertThat(joined.merge(late.toJson(), directory, hour(9))).isTrue();

        assertThat(early.toJson()).isEqualTo(late.toJson()).isEqualTo(joined.toJson());
        assertThat(problem(joined, 31)).isNull();
        assertThat(problem(joined, 32)).isEqualTo("it last reported a success at 2026-03-01T05:00:00Z");
    }

    @Test
    void aReportFromTheFutureHidesNothing() throws IOException {
        BackupReports ahead = startedAt(1000);
        assertThat(ahead.report("kv", hour(1000))).isTrue();

        assertThat(startedAt(0).merge(ahead.toJson(), directory, hour(0))).isFalse();
        assertThat(problem(ahead, 0)).isNull();
        assertThat(problem(ahead, 27)).isNotNull();
    }

    @Test
    void aLossLastsThroughRestartsUntilAReportArrivesOrAPeerKnowsBetter() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("backups")).resolve("reports.json"), "");
        assertThat(restoredAt(5).isLost("kv")).isTrue();
        BackupReports reports = restoredAt(6);

        assertThat(reports.merge(startedAt(7).toJson(), directory, hour(7))).isFalse();
        assertThat(reports.isLost("kv")).isTrue();
        assertThat(problem(reports, 32)).isNotNull();
        assertThat(reports.report("kv", hour(33))).isTrue();
        assertThat(reports.isLost("kv")).isFalse();

        BackupReports withPeer = restoredAt(8);
        assertThat(withPeer.merge(startedAt(0).toJson(), directory, hour(8))).isTrue();
        assertThat(withPeer.isLost("kv")).isFalse();
    }

    @Test
    void aDamagedFileIsMovedAsideAndANewerOneIsLeftAlone() throws IOException {
        Path file = Files.createDirectory(directory.resolve("backups")).resolve("reports.json");
        Files.writeString(file, "{\"clusters\": {\"kv\"");

        assertThat(problem(restoredAt(0), 0)).isNull();
        assertThat(StateDirectories.of(directory).damagedFiles()).hasSize(1);

        Files.writeString(file, "{\"format_version\": 2}");

        assertThatIOException().isThrownBy(() -> restoredAt(1));
        assertThat(file).hasContent("{\"format_version\": 2}");
    }
}
