package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Faults that fail no request: slow replication, stopped compaction and stopped settlement. */
@Tag("simulation")
class SilentFaultsTest {

    private static final Path RESOURCES = Path.of("src/test/resources");

    /** The recording compacts every 30 s and lasts two minutes. */
    private static final String SCALED = "compaction-stopped: {above: 100, warning: 30s}";

    @TempDir
    Path directory;

    @Test
    void slowQuorumWritesWarnAndPointToTheReplicas() {
        Replayed replayed = Replayed.of("recordings/netsy/slow-replication");
        assertThat(replayed.firingAt(200)).containsExactly("quorum-writes-slow");
        assertThat(replayed.incidentAt(200).firstCause().next()).contains("round trip");
        assertThat(replayed.healthAt(200)).isEqualTo(HealthStatus.AFFECTED);
    }

    @Test
    void aWatchWithoutAStartRevisionIsFoundOnItsNode() throws IOException {
        assertThat(scaled("recordings/netsy/watch-without-revision").verdicts())
                .filteredOn(Verdict::firing)
                .extracting(verdict -> verdict.condition() + " " + verdict.subject())
                .containsOnly("compaction-stopped node-3");
    }

    @Test
    void aLongWaitForTheNextCompactionIsNoStop() throws IOException {
        assertThat(scaled("recordings/netsy/slow-replication").fired()).doesNotContain("compaction-stopped");
    }

    @Test
    void aLoneMainNodeThatStopsSettlingWarnsAfterAnHour() {
        Replayed replayed = Replayed.of("recordings/zksync/wallet-empty");
        assertThat(replayed.firingAt(3600)).isEmpty();
        assertThat(replayed.firingAt(3800)).containsExactly("settlement-stopped");
        assertThat(replayed.incidentAt(3800).firstCause().next()).contains("balance");
    }

    /** A modelled main node, which creates a transaction every 20 minutes for some time. Each is final 20 minutes later. */
    @ParameterizedTest
    @CsvSource({"last_mined_tx, 240", "last_finalized_tx, 240", "last_finalized_tx, 40"})
    void aBusyOrIdleMainNodeThatSettlesIsSilent(String field, int busyMinutes) throws IOException {
        List<String> scrapes = new ArrayList<>();
        for (int second = 0; second < 3 * 3600; second += 10) {
            int saved = Math.min(second / 1200 + 1, busyMinutes / 20);
            int settled = Math.min(second / 1200, saved);
            String body = """
                    {"status": "ready", "components": {
                      "eth_tx_aggregator": {"status": "ready", "details": {"last_saved_tx": {"created_at_timestamp": %s}}},
                      "eth_tx_manager": {"status": "ready", "details": {"%s": {"created_at_timestamp": %s}, "finalized_block": %s}}}}
                    """.formatted(saved * 1200, field, settled * 1200, settled * 100);
            scrapes.add(
                    JsonObject.of("at", (1_800_000_000L + second) * 1000, "member", "main", "status", 200, "body", body)
                            .encode());
        }
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("pages.jsonl.gz")))) {
            out.write((String.join("\n", scrapes) + "\n").getBytes(StandardCharsets.UTF_8));
        }
        Files.copy(
                RESOURCES.resolve("recordings/zksync/wallet-empty/quorumwatch.yaml"),
                directory.resolve(RecordingFiles.CONFIG));

        assertThat(Replayed.of(directory).verdicts())
                .filteredOn(verdict -> verdict.condition().equals("settlement-stopped"))
                .extracting(Verdict::state)
                .contains(VerdictState.OK)
                .doesNotContain(VerdictState.FIRING);
    }

    static List<Path> otherRecordings() throws IOException {
        try (Stream<Path> files = Files.walk(RESOURCES)) {
            return files.filter(file -> file.toString().matches(".*(netsy|zksync)/.*pages\\.jsonl.*"))
                    .map(Path::getParent)
                    .filter(path ->
                            !path.toString().matches(".*/(slow-replication|watch-without-revision|wallet-empty)"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("otherRecordings")
    void theseRulesAreSilentOnEveryOtherRecording(Path recording) {
        assertThat(Replayed.of(recording).fired())
                .doesNotContain("quorum-writes-slow", "compaction-stopped", "settlement-stopped");
    }

    private Replayed scaled(String resource) throws IOException {
        Path recording = RESOURCES.resolve(resource);
        String config = Files.readString(recording.resolve(RecordingFiles.CONFIG))
                .replace("thresholds: {}", "thresholds: {" + SCALED + "}");
        return Replayed.of(
                recording, TestClusters.loadAll(Files.writeString(directory.resolve(RecordingFiles.CONFIG), config)));
    }
}
