package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.LIKELY;
import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.client.Failure;
import io.quorumwatch.testing.Records;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Why a cluster does not serve, or why the agent cannot see that it does. */
@Tag("simulation")
class ServiceCausesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd/list-storm               | 30  | client-overload       | took too long
            etcd/list-storm               | 110 | client-overload       | Find the clients
            consul/all-disks-full         | 80  | leaders-falling       | data disk
            consul/certificates-expired   | 80  | certificate-expired   | Renew
            consul/leader-disk-hangs      | 60  | disk-stalled          | disk of m0
            nomad/leader-disk-hangs       | 50  | disk-stalled          | disk of m1
            vault/leader-disk-hangs       | 70  | requests-stuck        | disk of vault-3
            vault/backend-hangs           | 70  | storage-failing       | Check the backend in the `storage` stanza of v1
            zookeeper/leader-disk-hangs   | 70  | disk-stalled          | Do not restart other servers
            zookeeper/all-standalone      | 110 | split-brain           | writes can be kept
            patroni/pre-promote-hangs     | 70  | promotion-stuck       | pre_promote
            patroni/disks-full            | 50  | disk-full             | No space left on device
            patroni/write-check           | 85  | network-partition     | receiving process hangs
            """)
    void namesTheCauseOnRealServers(String recording, int second, String cause, String step) {
        RankedCause first =
                Replayed.of("recordings/" + recording).incidentAt(second).firstCause();
        assertThat(first.cause()).isEqualTo(cause);
        assertThat(first.next()).contains(step);
    }

    @Test
    void standbysThatWaitForTheirBackendAreNotRestarted() {
        List<RankedCause> causes =
                Replayed.of("recordings/vault/backend-hangs").incidentAt(70).causes();
        assertThat(causes).extracting(RankedCause::cause).contains("storage-failing");
        assertThat(causes)
                .noneMatch(cause ->
                        cause.likelihood() == VERY_LIKELY || cause.next().contains("restart v"));
    }

    @Test
    void aStandaloneServerIsNotTakenForAnUnmonitoredVoter() {
        assertThat(Replayed.of("recordings/zookeeper/all-standalone").incidents().stream()
                        .flatMap(incident -> incident.causes().stream()))
                .extracting(RankedCause::cause)
                .contains("split-brain")
                .doesNotContain("unmonitored-member-down");
    }

    @Test
    void aMemberWhoseNameIsGoneHasStoppedWithoutAMeshToo() {
        Case.of("nomad", 3)
                .fails(ScrapeFailure.DNS, "m2")
                .bonds(1, "m1", "m3")
                .passes(15)
                .firesFor("m2", "member-down")
                .ranking()
                .begins("member-stopped", VERY_LIKELY, "m2");
    }

    @Test
    void aHostThatWasUnreachableOnlyBrieflyMayBeFlapping() {
        Case cluster = Case.of(3).fails(ScrapeFailure.UNREACHABLE, "m2").bonds(1, "m1", "m3");
        cluster.passes(15).firesFor("m2", "member-down").ranking().begins("member-frozen", LIKELY, "m2");
        cluster.passes(10).ranking().begins("member-frozen", VERY_LIKELY, "m2");
    }

    @Test
    void theFirstInterruptionOfAFlappingLinkProvesNoOtherCause() {
        assertThat(Replayed.of("recordings/etcd/flapping-follower").incidents().stream()
                        .map(Incident::firstCause))
                .filteredOn(cause -> cause.likelihood() == VERY_LIKELY)
                .extracting(RankedCause::cause)
                .containsOnly("link-flapping");
    }

    @Test
    void aPendingFaultRanksAboveThoseThatHaveEnded() {
        Replayed run = Replayed.of("recordings/patroni/recovered-cause-first");
        RankedCause first = run.incidentAt(run.secondOf(Instant.parse("2026-12-26T09:51:10Z")))
                .firstCause();
        assertThat(first.cause()).isEqualTo("replica-not-streaming");
    }

    static Stream<Arguments> handshakes() {
        return Stream.of(
                Arguments.of(new CertPathBuilderException(), "certificate-untrusted", "`ca-file`"),
                Arguments.of(
                        new CertificateException("No name matching m2 found"),
                        "certificate-untrusted",
                        "`server-name`"),
                Arguments.of(
                        new SSLException("Received fatal alert: certificate_required"),
                        "client-certificate-required",
                        "`cert-file`"),
                Arguments.of(new CertificateExpiredException(), "certificate-expired", "Renew"));
    }

    @ParameterizedTest
    @MethodSource("handshakes")
    void aFailedHandshakeNamesTheSettingEvenWhileScrapesSucceed(Exception thrown, String cause, String step) {
        Case cluster = Case.of("consul", 3);
        cluster.status(
                        MemberStatus.of(Records.connection(
                                cluster.now(),
                                ScrapeFailure.TLS,
                                Failure.classify(thrown).detail(),
                                null)),
                        "m2")
                .passes(6)
                .firesFor("m2", "connections-failing")
                .ranking()
                .begins(cause, VERY_LIKELY, "m2")
                .advises(cause, step);
    }

    @Test
    void failingWritesQuoteTheServer() {
        Case cluster = Case.of("etcd", 3);
        cluster.status(checked(cluster, ClientCheck.Outcome.FAILED), "m1", "m2", "m3")
                .passes(1)
                .fires("no-serving-member")
                .ranking()
                .begins("client-requests-failing", LIKELY, "m1")
                .advises("client-requests-failing", "The write check through m1 fails: \"no space\"");
    }

    @ParameterizedTest
    @CsvSource({
        "READ_ONLY, which setting makes m1 read-only",
        "NO_SPACE, free space",
        "CONNECTION_LIMIT, hold the connections",
        "REFUSED, listens on its client port",
        "FILTERED, listens on its client port",
        "UNAVAILABLE, Start from that error"
    })
    void theStepFollowsTheError(ClientCheck.Fault fault, String step) {
        Case cluster = Case.of("etcd", 3);
        ClientCheck check =
                Records.clientCheck(ClientCheck.Kind.WRITE, fault.outcome(), cluster.now(), 0.1, "error", fault);
        cluster.status(checked(cluster, ClientCheck.Outcome.PASSED), "m1", "m2", "m3")
                .passes(1)
                .status(MemberStatus.NONE.withChecks(List.of(check)), "m1", "m2", "m3")
                .passes(1)
                .fires("no-serving-member")
                .ranking()
                .advises("client-requests-failing", step);
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, CERTIFICATE_EXPIRED, certificate-expired, certificate of the client port of m2",
        "netsy, CERTIFICATE_EXPIRED, certificate-expired, loads them only when it starts",
        "patroni, CERTIFICATE_EXPIRED, certificate-expired, pg_reload_conf",
        "patroni, DATA_FILES, data-files-unusable, belong to the server's user",
        "patroni, POOL_DISABLED, pool-disabled, ENABLE"
    })
    void aFaultOfEveryNewClientIsItsOwnCauseOnAnyMember(
            String profile, ClientCheck.Fault fault, String cause, String step) {
        Case cluster = Case.of(profile, 3);
        ClientCheck check =
                Records.clientCheck(ClientCheck.Kind.CONNECT, fault.outcome(), cluster.now(), 0.1, "error", fault);
        cluster.status(MemberStatus.NONE.withChecks(List.of(check)), "m2")
                .passes(10)
                .firesFor("m2", "member-not-serving")
                .ranking()
                .begins(cause, VERY_LIKELY, "m2")
                .advises(cause, step);
    }

    @Test
    void aKnownFaultRanksAboveFailingWrites() {
        Case cluster = Case.of("etcd", 3);
        cluster.status(checked(cluster, ClientCheck.Outcome.FAILED), "m1", "m2", "m3")
                .passes(1)
                .fires("no-serving-member")
                .firesFor("m1", "database-full")
                .ranking()
                .begins("database-full", VERY_LIKELY, "m1");
    }

    @Test
    void onlyACheckThatPassesAfterThePortClosedShowsThatTheMemberRuns() {
        Case cluster = Case.of("etcd", 3);
        cluster.status(checked(cluster, ClientCheck.Outcome.PASSED), "m2")
                .refuses("m2")
                .passes(5)
                .firesFor("m2", "member-down");
        cluster.ranking().doesNotName("monitoring-port-closed");

        cluster.status(checked(cluster, ClientCheck.Outcome.PASSED), "m2")
                .passes(1)
                .ranking()
                .begins("monitoring-port-closed", VERY_LIKELY, "m2")
                .advises("monitoring-port-closed", "`metrics` URL")
                .doesNotName("member-stopped");
    }

    private static MemberStatus checked(Case cluster, ClientCheck.Outcome outcome) {
        String error = outcome == ClientCheck.Outcome.PASSED ? null : "no space";
        return MemberStatus.NONE.withChecks(List.of(Records.clientCheck(
                ClientCheck.Kind.WRITE,
                outcome,
                cluster.now(),
                0.1,
                error,
                error == null ? null : ClientCheck.Fault.NO_SPACE)));
    }
}
