package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.cli.replay.MockInstance.Progress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cause and the fix of the runbook entries that {@link ZipnetRecordingsTest} has no recording of. */
@Tag("simulation")
class ZipnetRunbookTest {

    private final MockInstance instance = new MockInstance();

    private Incident incident() {
        assertThat(instance.latest()).hasSize(1);
        return instance.latest().values().iterator().next();
    }

    private void expect(String cause, String... fix) {
        instance.run(45);
        assertThat(incident().firstCause().cause())
                .as("%s", incident().causes())
                .isEqualTo(cause);
        assertThat(incident().firstCause().next()).containsSubsequence(fix);
    }

    @Test
    void tooFewClients() {
        instance.progress = Progress.NOT_OPENED;
        instance.clientBundles = 1;
        expect(
                "clients-absent",
                "min-participants (2) is still right",
                "Start clients",
                "lower ZIPNET_MIN_PARTICIPANTS",
                "signature",
                "same value",
                "ConnectTimeout");
    }

    @Test
    void aRegistrationCountsAsLostOnlyOnceItHadTimeToReplicate() {
        instance.progress = Progress.NOT_OPENED;
        instance.clientBundles = 0;
        instance.run(45);
        instance.log("aggregator", "INFO", "registering client bundle");
        instance.run(2);
        assertThat(incident().firstCause().supporting()).noneMatch(fact -> fact.contains("registering client"));

        for (int retry = 0; retry < 6; retry++) {
            instance.log("aggregator", "INFO", "registering client bundle");
            instance.run(2);
        }
        assertThat(incident().firstCause().supporting()).anyMatch(fact -> fact.contains("registering client"));
    }

    @Test
    void runningClientsThatTheAggregatorNeverRegisters() {
        instance.progress = Progress.NOT_OPENED;
        instance.clientBundles = 0;
        expect("client-bundles-not-replicated", "reach the aggregator", "ZIPNET_BOOTSTRAP", "gossip cycle");
    }

    @ParameterizedTest
    @CsvSource({"1, clients-absent", "0, client-bundles-not-replicated"})
    void equalEvidenceFollowsTheChecklist(int clientBundles, String first) {
        instance.progress = Progress.NOT_OPENED;
        instance.clientBundles = clientBundles;
        instance.serverBundles = 2;
        instance.run(45);
        assertThat(incident().causes()).extracting(RankedCause::cause).startsWith(first, "server-bundle-missing");
    }

    @ParameterizedTest
    @CsvSource({"OPENED, Start clients", "SEALED, restart aggregator", "FORWARDED, between aggregator and server-1"})
    void theLogsShowWhereTheAggregateIsLost(Progress progress, String fix) {
        instance.progress = progress;
        expect("aggregate-missing", fix);
    }

    @Test
    void aStoppedAggregator() {
        instance.progress = Progress.SEALED;
        instance.stopped.add("aggregator");
        expect("aggregator-stopped", "aggregator", "start");
    }

    @Test
    void anAggregatorCrashLoop() {
        for (int crash = 0; crash < 4; crash++) {
            instance.log("aggregator", "INFO", "zipnet up: role=aggregator");
            instance.run(20);
        }
        expect("aggregator-crash-loop", "1024", "ZIPNET_INSTANCE", "with_buffer_size");
    }

    @Test
    void retiringTheInstanceNeedsALostQuorumAndABackup() {
        instance.progress = Progress.OPENED;
        instance.stopped.add("server-2");
        expect("member-stopped", "start");
        assertThat(incident().firstCause().next()).doesNotContain("retire");

        instance.stopped.add("server-3");
        expect("member-stopped", "start", "permanently lost", "back up", "retire the instance", "new name");
    }

    @ParameterizedTest
    @CsvSource({
        "expired quote, attestation-expired, fetches a new quote",
        "clock skew, clock-skew, NTP",
        "MR_TD mismatch, image-mismatch, rebuild its image",
        "unspecified, attestation-refused, expired quote is the most common"
    })
    void aRefusedServer(String reason, String cause, String fix) {
        instance.isolated = "server-3";
        instance.warnings.put("server-1", "rejected peer: unauthorized peer=id-3");
        instance.warnings.put("server-3", "attestation failed: " + reason);
        expect(cause, fix);
        assertThat(incident().firstCause().subjects()).containsExactly("server-3");
    }

    @ParameterizedTest
    @CsvSource({
        "expired quote, attestation-expired, fetches a new quote",
        "MR_TD mismatch, image-mismatch, rebuild its image"
    })
    void aRefusedClient(String reason, String cause, String fix) {
        instance.warnings.put("client-1", "registration failed: " + reason);
        expect(cause, "client-1", fix);
    }

    @ParameterizedTest
    @CsvSource({
        "server-1, unauthorized: MR_TD mismatch peer=id-3, image-mismatch, rebuild its image",
        "server-3, remote peer rejected: unauthorized: MR_TD mismatch peer=id-1, image-mismatch, rebuild its image",
        "server-3, remote peer rejected: unauthorized: clock skew, clock-skew, NTP"
    })
    void aRefusalThatStatesItsReason(String writer, String line, String cause, String fix) {
        instance.isolated = "server-3";
        instance.warnings.put(writer, line);
        expect(cause, fix);
        assertThat(incident().firstCause().subjects()).containsExactly("server-3");
    }

    @Test
    void aClientsRefusalThatStatesItsReason() {
        instance.warnings.put("client-1", "remote peer rejected: unauthorized: MR_TD mismatch");
        expect("image-mismatch", "client-1", "rebuild its image");
    }

    @Test
    void theTicketOfAnUnmonitoredPeerIsReportedWithItsId() {
        instance.extraMetrics.put(
                "server-1",
                "zipnet_ticket_expiry_timestamp_seconds{peer=\"c0ffee\"} "
                        + instance.time().plusSeconds(7200).getEpochSecond());
        expect("attestation-expiring", "c0ffee", "Restart that peer");
    }

    @ParameterizedTest
    @CsvSource({
        "entry reverted, unexpected-commit, escalate to the zipnet maintainers",
        "round finalized servers=2, broadcast-server-mismatch, committee size",
        "duplicate ClientId 7f, duplicate-client, security incident",
        "registration failed error=WrongUniverse, wrong-universe, ZIPNET_UNIVERSE"
    })
    void eachEscalationHasItsKindAndLine(String line, String cause, String fix) {
        instance.log("server-2", "INFO", line);
        expect(cause, fix);
        assertThat(incident().firstCause().supporting()).anyMatch(fact -> fact.endsWith(line));
    }

    @Test
    void aLaterEscalationDoesNotHideTheLineOfAnEarlierOne() {
        instance.log("server-2", "WARN", "duplicate ClientId 7f");
        instance.log("server-2", "WARN", "entry reverted");
        instance.run(5);
        instance.agentRestarts();
        expect("duplicate-client", "security incident");
        assertThat(incident().firstCause().supporting()).anyMatch(fact -> fact.endsWith("ClientId 7f"));
    }

    @Test
    void oneRivalLineIsNoSplitBrain() {
        instance.log("server-1", "WARN", "rival group leader detected");
        instance.run(60);
        assertThat(instance.fired()).isEmpty();
    }
}
