package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parameter {@code ticket-expiry}, on a recording whose servers export no expiry. */
@Tag("simulation")
class ConfiguredTicketTest {

    private static final Path RECORDING = Path.of("src/test/resources/recordings/zipnet/aggregator-cut");

    @TempDir
    Path directory;

    @Test
    void pagesForTheTicketThatExpiresWithinADayAndIgnoresAnOutlivedOne() throws IOException {
        Instant start = Replayed.of(RECORDING).start();
        Replayed replayed = Replayed.of(
                RECORDING,
                config("{server-1: %s, server-2: %s, server-3: %s}"
                        .formatted(
                                start.plus(Duration.ofHours(23)).getEpochSecond(),
                                start.plus(Duration.ofDays(30)),
                                start.minus(Duration.ofDays(1)))));

        assertThat(replayed.verdicts())
                .filteredOn(verdict -> verdict.firing() && verdict.condition().equals("attestation-expiring"))
                .anyMatch(verdict -> verdict.severity() == Severity.PAGE)
                .extracting(Verdict::subject)
                .containsOnly("server-1");
        assertThat(replayed.incidentAt(20).firstCause().firstStep().text())
                .startsWith("Is the parameter ticket-expiry still right?")
                .contains("server-1", "then update ticket-expiry");
    }

    @Test
    void aRecordingKeepsTheTimes() throws IOException {
        ClusterConfig cluster =
                config("{server-1: 2027-01-15 23:00:00 +01:00}").clusters().get(0);
        Path recorded = Files.writeString(directory.resolve("recorded.yaml"), RecordedConfig.of(cluster, List.of()));
        assertThat(TestClusters.load(recorded).get(0).parameters().time("ticket-expiry", "server-1"))
                .isEqualTo("2027-01-15T22:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "{server1: 1800000000}, unknown member",
        "{server-1: 2027-01-15}, UTC offset",
        "{server-1: 1800000000000}, Unix seconds",
        "1800000000, a mapping"
    })
    void rejectsAMistake(String value, String error) {
        assertThatThrownBy(() -> config(value)).hasMessageContainingAll("ticket-expiry", error);
    }

    private AgentConfig config(String expiry) throws IOException {
        String text = Files.readString(RECORDING.resolve(RecordingFiles.CONFIG))
                .replace("parameters: {", "parameters: {ticket-expiry: " + expiry + ", ");
        return TestClusters.loadAll(Files.writeString(directory.resolve(RecordingFiles.CONFIG), text));
    }
}
