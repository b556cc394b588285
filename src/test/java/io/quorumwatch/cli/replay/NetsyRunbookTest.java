package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Question;
import io.quorumwatch.question.FigureText;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The condition, cause and fix of the faults that {@link NetsyRecordingsTest} has no recording of. node-1 is Elector, node-2 Primary. */
@Tag("simulation")
class NetsyRunbookTest {

    private static final String WRITE_ERRORS =
            "netsy_primary_write_transactions_total{path=\"quorum\",result=\"error\"}";

    private final NetsyWatch watch = new NetsyWatch(3, null, Duration.ofSeconds(5));
    private final FakeNetsy cluster = watch.cluster();

    @BeforeEach
    void start() {
        watch.watchFor(Duration.ofSeconds(30));
    }

    private RankedCause firstCause() {
        return watch.incidents().get(watch.incidents().size() - 1).firstCause();
    }

    private void expect(int minutes, String condition, String cause, String fix) {
        watch.watchFor(Duration.ofMinutes(minutes));
        assertThat(watch.firing()).contains(condition);
        assertThat(firstCause().cause()).isEqualTo(cause);
        assertThat(firstCause().next()).containsIgnoringCase(fix);
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        2 | primary_quorum_rollbacks_total | 0 | 1 | 1 | quorum-rollbacks | quorum-receipts-late | identify the Replica
        2 | primary_healthy_replicas | 1 | 0 | 6 | replicas-ineligible | replicas-ineligible | identify the Replica
        3 | replica_receipt_age_seconds | 0 | 1 | 1 | replica-receipts-stale | replica-not-acknowledging | disk of node-3
        2 | primary_chunk_buffer_age_seconds | 130 | 1 | 1 | object-storage-behind | object-storage-behind | Do not restart node-2
        2 | retries_total{operation="object_storage_write"} | 0 | 1 | 4 | storage-retry-pressure | storage-retry-pressure | throttled
        3 | retries_total{operation="heartbeat_send"} | 0 | 1 | 4 | peer-retry-pressure | peer-retry-pressure | packet loss
        3 | retries_total{operation="receipt_send"} | 0 | 1 | 4 | peer-retry-pressure | peer-retry-pressure | packet loss
        3 | object_storage_reads_total{result="error"} | 0 | 1 | 2 | object-storage-reads-failing | object-storage-reads-failing | Do not restart
        2 | primary_chunk_buffer_flushes_total{result="error"} | 0 | 0.2 | 2 | flushes-failing | object-storage-failing | Do not restart node-2
        3 | local_db_rebuilds_total | 2 | 0 | 1 | local-db-rebuilt | local-db-rebuilt | data volume
        1 | elector_primary_election_failures_total | 0 | 0.2 | 1 | primary-elections-failing | primary-election-failed | error field
        2 | primary_compaction_confirmation_failures_total | 0 | 0.01 | 16 | compaction-failing | compaction-stalled | rejects compaction
        2 | primary_snapshot_creations_total{result="error"} | 2 | 0 | 1 | snapshot-failing | snapshots-not-created | write access
        2 | primary_snapshot_age_seconds | 90000 | 1 | 30 | snapshot-stale | snapshots-not-created | snapshot thresholds
        3 | node_registration_duration_seconds_sum | 20 | 0 | 1 | registration-slow | registration-delayed | to the Elector
        1 | retries_total{operation="node_registration"} | 0 | 1 | 3 | registration-retrying | registration-delayed | member list
        3 | client_requests_total{result="error"} | 0 | 1 | 2 | proposals-failing | proposals-failing | handles itself
        3 | replica_proxy_requests_total{result="error"} | 0 | 1 | 2 | proxy-requests-failing | proposals-failing | forwarded writes
        """)
    void oneAbnormalSeries(
            int node,
            String series,
            double start,
            double perSecond,
            int minutes,
            String condition,
            String cause,
            String fix) {
        cluster.export("node-" + node, "netsy_" + series, start, perSecond);
        expect(minutes, condition, cause, fix);
    }

    @ParameterizedTest
    @CsvSource({"chunk, 3, true", "chunk, 0.2, false", "snapshot, 60, false"})
    void slowChunkWritesWarn(String kind, double seconds, boolean warns) {
        String series = "netsy_object_storage_write_duration_seconds_%s{kind=\"%s\",mode=\"async\",result=\"success\"}";
        cluster.export("node-2", series.formatted("count", kind), 0, 1);
        cluster.export("node-2", series.formatted("sum", kind), 0, seconds);
        if (warns) {
            expect(11, "object-storage-slow", "object-storage-slow", "throttled");
        } else {
            watch.watchFor(Duration.ofMinutes(11));
            assertThat(watch.incidents()).isEmpty();
        }
    }

    @Test
    void writeErrorsAreAnOutageOnlyWhileNothingCommits() {
        cluster.export("node-2", WRITE_ERRORS, 0, 1);
        watch.watchFor(Duration.ofMinutes(2));
        assertThat(watch.fired()).doesNotContain("commits-failing");

        cluster.writeNothing();
        expect(1, "commits-failing", "disk-full", "do not restart it before it has space");
    }

    @Test
    void aBurstOfErrorsAndOneSlowWriteOnAnIdleClusterAreQuiet() {
        cluster.writeNothing();
        watch.watchFor(Duration.ofMinutes(1));
        cluster.export("node-2", "netsy_primary_write_duration_seconds_sum{path=\"sync\"}", 9, 0);
        cluster.export("node-2", "netsy_primary_write_duration_seconds_count{path=\"sync\"}", 1, 0);
        cluster.export("node-2", WRITE_ERRORS, 0, 10);
        watch.watchFor(Duration.ofSeconds(10));
        cluster.export("node-2", WRITE_ERRORS, 100, 0);
        watch.watchFor(Duration.ofMinutes(2));

        assertThat(watch.incidents()).isEmpty();
    }

    @Test
    void aReplicaLogsItsFullDisk() {
        watch.follow("node-3");
        for (int attempt = 0; attempt < 4; attempt++) {
            watch.log("node-3", "\"failed to replicate record\" error=\"database or disk is full\"");
            watch.watchFor(Duration.ofSeconds(5));
        }

        assertThat(firstCause().cause()).isEqualTo("disk-full");
        assertThat(firstCause().subjects()).containsExactly("node-3");
        assertThat(firstCause().supporting()).anyMatch(fact -> fact.contains("disk is full"));
    }

    @Test
    void oneFailedReadAndAnElectionThatWaitsForTheLostPrimaryAreQuiet() {
        cluster.export("node-3", "netsy_object_storage_reads_total{result=\"error\"}", 1, 0);
        electionTakes(6);
        watch.watchFor(Duration.ofMinutes(6));
        assertThat(watch.incidents()).isEmpty();
    }

    @Test
    void aSlowElectionWarns() {
        electionTakes(15);
        expect(2, "primary-election-slow", "primary-election-slow", "election_contacts_total");
    }

    private void electionTakes(double seconds) {
        cluster.export("node-1", "netsy_elector_primary_election_duration_seconds_count{result=\"success\"}", 1, 0);
        cluster.export("node-1", "netsy_elector_primary_election_duration_seconds_sum{result=\"success\"}", seconds, 0);
    }

    @Test
    void aFillingBufferWarnsBeforeItIsOld() {
        cluster.export("node-2", "netsy_primary_chunk_buffer_bytes", 3.5e6, 1000);
        cluster.export("node-2", "netsy_primary_chunk_buffer_age_seconds", 10, 1);
        expect(1, "chunk-buffer-pressure", "object-storage-behind", "Do not restart");
    }

    @Test
    void manyUnstoredRevisions() {
        cluster.names().forEach(node -> cluster.export(node, "netsy_committed_revision", 60_000, 10));
        cluster.export("node-2", "netsy_primary_object_storage_revision", 100, 0);
        cluster.export("node-2", "netsy_primary_chunk_buffer_age_seconds", 30, 0);
        expect(2, "object-storage-lag", "object-storage-behind", "throttling");
    }

    @Test
    void aLaggingReplica() {
        cluster.export("node-3", "netsy_committed_revision", 300, 1);
        expect(3, "member-lagging", "member-lagging", "bandwidth");
    }

    @Test
    void onlyANodeWithAWatchHoldsBackCompaction() {
        cluster.names().forEach(node -> cluster.export(node, "netsy_committed_revision", 20_000, 10));
        cluster.export("node-3", "netsy_watches", 1, 0);
        cluster.export("node-3", "netsy_watch_min_revision", 5, 0);
        expect(31, "compaction-blocked", "compaction-stalled", "oldest watch on node-3");
        assertThat(watch.firedAbout("compaction-blocked")).containsExactly("node-3");
    }

    @Test
    void slowCompaction() {
        cluster.export("node-3", "netsy_compaction_duration_seconds_sum", 50, 0);
        cluster.export("node-3", "netsy_compaction_duration_seconds_count", 1, 0);
        expect(1, "compaction-slow", "compaction-stalled", "iostat");
    }

    @Test
    void slowRequests() {
        cluster.export("node-3", "netsy_client_request_duration_seconds_sum", 0, 20);
        cluster.export("node-3", "netsy_client_requests_total{result=\"success\"}", 0, 10);
        expect(6, "client-requests-slow", "client-requests-slow", "write path");
    }

    @Test
    void aPrimaryThatStepsDownUnnoticed() {
        cluster.primaryStepsDown();
        expect(1, "leader-absent", "primary-not-replaced", "restart node-1");
    }

    @Test
    void noElector() {
        cluster.electorStepsDown();
        expect(2, "elector-absent", "elector-absent", "lease");
    }

    @Test
    void twoElectors() {
        cluster.becomeElector("node-3");
        expect(1, "elector-multiple", "elector-multiple", "same bucket");
    }

    @Test
    void aPrimaryThatWasElectedAlone() {
        cluster.primaryWasElectedAlone();
        expect(2, "quorum-writes-lost", "primary-node-count-stale", "new election");
    }

    @Test
    void aLoadingNodeThatReportsDegraded() {
        cluster.restartAndHangInBackfill("node-3");
        cluster.degrade("node-3");
        expect(3, "member-booting", "loading-stuck", "backfill");
    }

    @Test
    void selfDegradationPreventsFailover() {
        cluster.selfDegradeOnHeartbeatFailure();
        cluster.kill("node-2");
        expect(2, "leader-absent", "member-stopped", "degraded nodes cannot become Primary");
    }

    @Test
    void losingTheElectorTakesThePrimaryDown() {
        cluster.selfDegradeOnHeartbeatFailure();
        cluster.kill("node-1");
        watch.watchFor(Duration.ofMinutes(1));
        cluster.start("node-1");
        expect(2, "leader-absent", "lead-change-stuck", "restart node-2");
    }

    @Test
    void aGapAfterAPartialBackfillLastsUntilTheNodeLoadsCompletely() {
        load(200, 180);
        expect(1, "replica-data-gap", "replica-data-gap", "between 181 and 200");
        watch.agentRestarts();
        expect(1, "replica-data-gap", "replica-data-gap", "Pause writes");

        load(900, 900);
        watch.watchFor(Duration.ofMinutes(6));
        assertThat(watch.firing()).doesNotContain("replica-data-gap");
    }

    @ParameterizedTest
    @CsvSource({"500, false", "507, true"})
    void aReconnectLeavesAGapOnlyIfRecordsWereWritten(int streamStart, boolean gap) {
        cluster.export("node-3", "netsy_committed_revision", 500, 0);
        watch.log("node-3", "\"follow stream ended\"");
        watch.watchFor(Duration.ofSeconds(5));
        watch.log("node-3", "\"received initial\" committed_revision=" + streamStart);
        assertThat(watch.firing().contains("replica-data-gap")).isEqualTo(gap);
    }

    @Test
    void gapsAreUnknownWithoutLogs() {
        assertThat(watch.state(new Topic("replica-data-gap", "node-3"))).isEqualTo(VerdictState.UNKNOWN);
    }

    private void load(int streamStart, int backfilledTo) {
        watch.log("node-3", "local_db_initialized");
        watch.log("node-3", "\"received initial\" committed_revision=" + streamStart);
        watch.log("node-3", "\"backfilling chunk files\" from_revision=100");
        watch.log("node-3", "\"imported datafile\" last_revision=" + backfilledTo);
        watch.log("node-3", "loading_stage_completed stage=backfill result=success");
    }

    @Test
    void theDeregisteredNodeIsNamedFromTheElectorsLog() {
        watch.log("node-1", "node_deregistered target_node_id=node-3 member_id=3 trigger=auto reason=timeout");
        cluster.export("node-1", "netsy_elector_auto_deregistrations_total", 1, 0.1);
        cluster.export("node-1", "netsy_elector_registered_nodes", 2, 0);

        expect(1, "node-deregistered", "node-deregistered", "network of node-3");
        assertThat(firstCause().next()).contains("registers again");
    }

    @Test
    void theAnswersShowSlowStagesRebuildsAndFailedContacts() {
        cluster.export("node-3", "netsy_local_db_rebuilds_total", 1, 0);
        cluster.export("node-1", "netsy_elector_primary_election_contacts_total{result=\"failure\"}", 4, 0);
        for (String stage :
                List.of("netsy_primary_chunk_buffer_flush_duration_seconds", "netsy_primary_drain_duration_seconds")) {
            cluster.export("node-2", stage + "_sum", 14, 0);
            cluster.export("node-2", stage + "_count", 2, 0);
        }
        watch.watchFor(Duration.ofMinutes(1));
        assertThat(figures())
                .contains(
                        "a flush took 7.0 s on node-2",
                        "a drain took 7.0 s on node-2",
                        "in the last hour: 1",
                        "this Elector: 4");
        assertThat(watch.fired()).isEmpty();

        watch.watchFor(Duration.ofMinutes(15));
        assertThat(figures()).doesNotContain(" took ");
    }

    private String figures() {
        FigureText text = new FigureText(watch.snapshot(), watch.snapshot().at());
        return Question.of(watch.clusterState().plan().catalogue()).stream()
                .map(text::of)
                .toList()
                .toString();
    }
}
