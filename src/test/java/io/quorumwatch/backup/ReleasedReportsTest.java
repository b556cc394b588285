package io.quorumwatch.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedReportsTest {

    private static final Path RELEASED = Path.of("src/test/resources/released/cb43af44/journal/backups/reports.json");

    @Test
    void restoresTheReportOfTheLatestRelease(@TempDir Path journal) throws IOException {
        Path released = Path.of("src/test/resources/released/e58e805a/journal/backups/reports.json");
        Files.copy(released, Files.createDirectory(journal.resolve("backups")).resolve("reports.json"));
        Instant now = Instant.parse("2027-01-01T00:00:00Z");
        BackupReports reports = new BackupReports();
        assertThat(reports.expect(Set.of("kv"), now)).isTrue();

        StoredReports.sync(journal, reports, now);

        ObjectMapper json = new ObjectMapper();
        assertThat(json.readTree(reports.toJson())).isEqualTo(json.readTree(released.toFile()));
    }

    @Test
    void restoresAReportAndTheWaitForAFirstOne(@TempDir Path journal) throws IOException {
        Files.copy(RELEASED, Files.createDirectory(journal.resolve("backups")).resolve("reports.json"));
        Instant now = Instant.parse("2027-01-01T00:00:00Z");
        BackupReports reports = new BackupReports();
        assertThat(reports.expect(Set.of("kv", "lab"), now)).isTrue();

        StoredReports.sync(journal, reports, now);

        ObjectMapper json = new ObjectMapper();
        assertThat(json.readTree(reports.toJson())).isEqualTo(json.readTree(RELEASED.toFile()));
    }
}
