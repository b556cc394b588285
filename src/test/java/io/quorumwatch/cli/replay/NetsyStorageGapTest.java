package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Primary that resigns with an unflushed buffer leaves records on the nodes alone. The expectations are model-labelled. */
@Tag("simulation")
class NetsyStorageGapTest {

    private static final String GAP = "object-storage-gap";
    private static final String UNKNOWN_GAP = "cannot tell whether an earlier failed flush left a gap";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final NetsyWatch watch = new NetsyWatch(3);

    @Test
    void onlyTheRestartThatEndsTheOutageIsApproved() {
        Replayed replayed = Replayed.of("recordings/netsy/buffer-abandoned");

        assertThat(replayed.adviceAt(100, "node-1").message()).contains("may still flush");
        for (int second = 148; second < 204; second++) {
            for (String node : List.of("node-1", "node-2", "node-3")) {
                assertThat(replayed.adviceAt(second + 0.999, node).safe())
                        .as("%s at second %d", node, second)
                        .isEqualTo(node.equals("node-2"));
            }
        }
        assertThat(replayed.incidentAt(160).firstCause().firstStep().text())
                .containsSubsequence("back up the data directory of each node", "restart node-2");
        assertThat(replayed.adviceAt(160, "node-2").message()).contains("Back up the data directory of node-2");
        assertThat(List.of("node-1", "node-2", "node-3"))
                .noneMatch(node -> replayed.adviceAt(Replayed.END, node).safe());
        assertThat(replayed.incidentAt(Replayed.END).firstCause().cause()).isEqualTo(GAP);
        assertThat(replayed.fired()).doesNotContain("flushes-failing");
    }

    @Test
    void theGapOutlastsRestartsAndEndsWithALaterSnapshot() {
        resignAfterAFailedFlush(1);
        watch.cluster().start("node-2");
        watch.watchFor(MINUTE);
        assertThat(watch.firing()).contains(GAP);

        watch.agentRestarts();
        watch.cluster().export("node-3", "netsy_primary_snapshot_age_seconds", 3600, 1);
        watch.watchFor(MINUTE.multipliedBy(10));
        assertThat(watch.firing()).contains(GAP);

        watch.cluster().export("node-3", "netsy_primary_snapshot_age_seconds", 1, 1);
        watch.watchFor(MINUTE);
        assertThat(watch.firing()).doesNotContain(GAP);
    }

    @Test
    void theResolvedIncidentListsTheGapAndTheStop() {
        resignAfterAFailedFlush(1);
        watch.watchFor(MINUTE);
        watch.cluster().names().forEach(watch.cluster()::kill);
        watch.watchFor(MINUTE);
        watch.cluster().names().forEach(watch.cluster()::start);
        watch.cluster().becomePrimary("node-3");
        watch.cluster().export("node-3", "netsy_primary_snapshot_age_seconds", 1, 1);
        watch.watchFor(MINUTE.multipliedBy(15));

        assertThat(watch.incidents())
                .filteredOn(Incident::resolved)
                .singleElement()
                .satisfies(incident -> assertThat(incident.causes())
                        .extracting(RankedCause::cause)
                        .contains(GAP, "member-stopped"));
    }

    @Test
    void aFlushThatWasUnderWayLeavesNoGap() {
        resignAfterAFailedFlush(1);
        exportWrites("async", "success", 1);
        watch.watchFor(MINUTE);

        assertThat(watch.fired()).doesNotContain(GAP);
    }

    @Test
    void withoutALaterRecordTheNextPrimaryUploadsTheBuffer() {
        resignAfterAFailedFlush(0);
        watch.watchFor(MINUTE);

        assertThat(watch.fired()).doesNotContain(GAP);
    }

    @Test
    void anAgentThatRestartsBeforeThereIsAPrimaryAsksForABackupUntilTheNextSnapshot() {
        failAFlush(1);
        watch.cluster().stepDown("node-2");
        watch.watchFor(MINUTE);
        watch.agentRestarts();
        watch.watchFor(MINUTE);
        watch.cluster().becomePrimary("node-3");
        watch.watchFor(MINUTE.multipliedBy(5));
        assertThat(approval("node-2")).contains(UNKNOWN_GAP);
        assertThat(approval("node-3")).contains(UNKNOWN_GAP);

        watch.cluster().start("node-2");
        watch.watchFor(MINUTE.multipliedBy(5));
        assertThat(approval("node-3")).contains(UNKNOWN_GAP);

        watch.cluster().export("node-3", "netsy_primary_snapshot_age_seconds", 1, 1);
        watch.watchFor(MINUTE);
        assertThat(approval("node-3")).doesNotContain(UNKNOWN_GAP);
        assertThat(watch.fired()).doesNotContain(GAP);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, true", "1, 1, false", "0, 0, false"})
    void anEarlierFailureIsInDoubtOnlyWithALaterRecordAndNoLaterFlush(int records, int flushes, boolean inDoubt) {
        failAFlush(records);
        watch.agentRestarts();
        watch.watchFor(MINUTE);
        assertThat(approval("node-3")).doesNotContain(UNKNOWN_GAP);

        exportWrites("async", "success", flushes);
        watch.cluster().stepDown("node-2");
        watch.cluster().becomePrimary("node-3");
        watch.watchFor(MINUTE.multipliedBy(5));
        assertThat(approval("node-2").contains(UNKNOWN_GAP)).isEqualTo(inDoubt);
    }

    private String approval(String node) {
        RestartAdvice advice = RestartAdvice.of(
                watch.snapshot(), node, watch.clusterState().reading().answeredAt());
        assertThat(advice.safe()).as(advice.message()).isTrue();
        return advice.message();
    }

    private void resignAfterAFailedFlush(int laterRecords) {
        failAFlush(laterRecords);
        watch.cluster().stepDown("node-2");
        watch.cluster().becomePrimary("node-3");
        watch.watchFor(Duration.ofSeconds(2));
    }

    private void failAFlush(int laterRecords) {
        watch.watchFor(MINUTE);
        exportWrites("async", "error", 1);
        watch.watchFor(Duration.ofSeconds(2));
        exportWrites("sync", "success", laterRecords);
    }

    private void exportWrites(String mode, String result, int count) {
        String series =
                "netsy_object_storage_writes_total{kind=\"chunk\",mode=\"%s\",result=\"%s\"}".formatted(mode, result);
        watch.cluster().export("node-2", series, count, 0);
    }
}
