package io.quorumwatch.profile.etcd;

import static io.quorumwatch.profile.etcd.EtcdEvaluation.indexes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.profile.etcd.EtcdEvaluation.Metrics;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import io.quorumwatch.testing.Looks;
import io.quorumwatch.testing.Records;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Probe responses and edge cases of the outage rules, on generated input. */
@Tag("simulation")
class EtcdOutageRulesTest {

    private static final String REVISION = "etcd_debugging_mvcc_current_revision ";
    private static final Metrics IDLE = (member, second) -> indexes(50, 50) + """
            etcd_server_version{server_version="3.5.21"} 1
            etcd_server_is_learner 0
            etcd_mvcc_put_total 40
            etcd_mvcc_db_total_size_in_bytes 1e6
            etcd_server_quota_backend_bytes 2e9
            """;

    private final EtcdEvaluation etcd = EtcdEvaluation.of(3, 1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alarms | 200 | {"header":{},"alarms":[{"memberID":"2","alarm":"CORRUPT"}]} | corruption-alarm m2
            alarms | 200 | {"header":{},"alarms":[{"alarm":"CORRUPT"}]}                | corruption-alarm
            status | 200 | {"header":{},"errors":["memberID:3 alarm:NOSPACE "]}        | database-full m3
            health | 503 | {"health":"false","reason":"ALARM CORRUPT"}                 | corruption-alarm
            health | 503 | {"health":"false"}                                          | no-serving-member
            """)
    void probesFindAnAlarmOnAnIdleClusterAndItsEnd(String name, int status, String body, String expected) {
        etcd.probes(member -> probe(name, status, body));
        etcd.run(15, IDLE);
        assertThat(etcd.firing())
                .filteredOn(each -> !each.startsWith("member-not-serving"))
                .containsExactly(expected);
        assertThat(JsonForm.read(MemberReading.class, JsonForm.of(etcd.latest())))
                .isEqualTo(etcd.latest());
        etcd.probes(member -> probe("health", 200, "{\"health\":\"true\"}"));
        etcd.run(7, IDLE);
        assertThat(etcd.firing()).isEmpty();
    }

    @Test
    void theMemberListCorrectsTheLearnerGauge() {
        etcd.run(1, IDLE);
        assertThat(etcd.latest().status().roleUncertain()).isTrue();
        etcd.probes(member -> probe("members", 200, """
                {"header":{"cluster_id":"255"},"members":[{"ID":"3","name":"c","isLearner":true},{"ID":"18446744073709551615"}]}"""));
        etcd.run(1, IDLE);
        MemberReading reading = etcd.latest();
        assertThat(reading.status().members())
                .containsExactly(new Peer("3", "c", true), new Peer("ffffffffffffffff", "", false));
        assertThat(reading.status().clusterId()).isEqualTo("ff");
        assertThat(reading.status().roleUncertain()).isFalse();
        assertThat(reading.signals().isTrue(Signal.LEARNER)).isTrue();
        assertThat(JsonForm.read(MemberReading.class, JsonForm.of(reading))).isEqualTo(reading);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "null",
                "{\"members\":[{\"ID\":\"1\"}]}",
                "{\"header\":{},\"members\":[{\"ID\":\"x\"}]}"
            })
    void aMalformedMemberListIsABlindSpot(String body) {
        etcd.probes(member -> probe("members", 200, body));
        etcd.run(1, IDLE);
        assertThat(etcd.latest().status().members()).isNull();
        assertThat(etcd.latest().status().probesUnavailable()).contains("member list is unavailable");
    }

    @Test
    void aLeftoverGaugeAndRateLimitingAreNotAnAlarm() {
        etcd.run(30, (member, second) -> IDLE.of(member, second) + """
                etcd_debugging_server_alarms{alarm_type="NOSPACE",server_id="1"} 51
                grpc_server_handled_total{grpc_code="ResourceExhausted",grpc_method="Put"} %d
                """.formatted(second));
        assertThat(etcd.everFired()).isEmpty();
    }

    @Test
    void theClusterServesWhileOneMemberAcceptsConnections() {
        ProbeResult failed =
                new ProbeResult(Records.connection(Looks.START, ScrapeFailure.TIMEOUT, null, null), Map.of());
        etcd.probes(member -> member == 3 ? null : failed);
        etcd.run(30, IDLE);
        assertThat(etcd.firing())
                .containsExactly(
                        "connections-failing m1",
                        "connections-failing m2",
                        "member-not-serving m1",
                        "member-not-serving m2");
        etcd.probes(member -> failed);
        etcd.run(12, IDLE);
        assertThat(etcd.firing()).contains("no-serving-member");
    }

    @Test
    void membersThatAllCloseNewConnectionsPageAfterAMinuteWithoutClaimingAnOutage() {
        ProbeResult closed =
                new ProbeResult(Records.connection(Looks.START, ScrapeFailure.CLOSED, null, null), Map.of());
        etcd.probes(member -> member == 3 ? null : closed);
        etcd.run(90, IDLE);
        assertThat(etcd.everFired()).containsExactly("connections-failing m1", "connections-failing m2");

        etcd.probes(member -> closed);
        etcd.run(62, IDLE);
        assertThat(etcd.firing("watcher-blind").severity()).isEqualTo(Severity.PAGE);
        assertThat(etcd.everFired()).noneMatch(each -> each.contains("serving"));

        etcd.probes(member -> null);
        etcd.run(35, IDLE);
        assertThat(etcd.firing()).isEmpty();
    }

    @Test
    void severalPeerUrlsAreReportedForRecoveryPlans() {
        String list = """
                {"header": {}, "members": [{"ID": "1", "peerURLs": ["http://a:2380", "http://b:2380"]}]}""";
        etcd.probes(member -> new ProbeResult(
                Records.connection(Looks.START, null, null, null),
                Map.of(EtcdApi.MEMBERS.name(), new Response(200, list, null))));
        etcd.run(2, IDLE);

        assertThat(etcd.latest().status().attributes()).containsKey("several-addresses");
    }

    @Test
    void aStatusRequestThatHangsOutweighsAPassingHealthCheck() {
        etcd.probes(member -> new ProbeResult(
                Records.connection(Looks.START, null, null, null),
                Map.of(
                        "health",
                        new Response(200, "{\"health\":\"true\"}", null),
                        "status",
                        new Response(0, "", ScrapeFailure.TIMEOUT))));
        etcd.run(15, IDLE);
        assertThat(etcd.firing())
                .containsExactly(
                        "member-not-serving m1", "member-not-serving m2", "member-not-serving m3", "no-serving-member");
    }

    @Test
    void aCertificateWarnsThenPagesAndResolvesOnRenewal() {
        certificateExpiresIn(Duration.ofDays(13));
        assertThat(etcd.firing("certificate-expiring").severity()).isEqualTo(Severity.WARNING);
        certificateExpiresIn(Duration.ofHours(23));
        assertThat(etcd.firing("certificate-expiring").severity()).isEqualTo(Severity.PAGE);
        certificateExpiresIn(Duration.ofDays(90));
        assertThat(etcd.firing()).isEmpty();
    }

    @Test
    void theAgentsOwnCertificateWarnsUnlessTheMembersExpiresToo() {
        certificatesExpireIn(Duration.ofDays(90), Duration.ofHours(2));
        assertThat(etcd.firing("certificate-expiring").severity()).isEqualTo(Severity.WARNING);
        assertThat(etcd.firing("certificate-expiring").evidence()).containsEntry("client_certificate", true);
        certificatesExpireIn(Duration.ofHours(5), Duration.ofHours(2));
        assertThat(etcd.firing("certificate-expiring").severity()).isEqualTo(Severity.PAGE);
        assertThat(etcd.firing("certificate-expiring").evidence()).doesNotContainKey("client_certificate");
        certificatesExpireIn(Duration.ofDays(90), Duration.ofDays(90));
        assertThat(etcd.firing()).isEmpty();
    }

    private void certificatesExpireIn(Duration members, Duration agents) {
        Connection connection =
                new Connection(Looks.START, null, null, Looks.START.plus(members), Looks.START.plus(agents), null);
        etcd.probes(member -> new ProbeResult(connection, Map.of()));
        etcd.run(7, IDLE);
    }

    @Test
    void aBacklogThatGrowsIsNotAStallButFailsClients() {
        etcd.run(60, (member, second) -> indexes(500 + 10 * second, 1 + 5 * second));
        assertThat(etcd.everFired())
                .containsExactly(
                        "member-not-serving m1", "member-not-serving m2", "member-not-serving m3", "no-serving-member");
    }

    @Test
    void defragmentationThatNeverEndsIsAStall() {
        etcd.run(
                310,
                (member, second) -> member == 2 ? indexes(50, 40) + "etcd_disk_defrag_inflight 1" : indexes(50, 50));
        assertThat(etcd.firing("apply-stalled").evidence()).containsEntry("defragmenting", true);
    }

    @Test
    void writesDuringAScrapeAreNotDivergence() {
        Random skew = new Random(1);
        etcd.run(
                1000,
                (member, second) -> indexes(200 + 100 * second, 200 + 100 * second)
                        + REVISION
                        + (100 + 100 * second + skew.nextInt(3)));
        assertThat(etcd.everFired()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-500, -1, 1, 500})
    void aConstantDifferenceIsDivergenceAtAnySize(int difference) {
        etcd.run(
                20,
                (member, second) -> indexes(2000 + 9 * second, 2000 + 9 * second)
                        + REVISION
                        + (1000 + 9 * second + (member == 2 ? difference : 0)));
        assertThat(etcd.everFired()).containsExactly("revision-diverged m2");
        etcd.run(8, (member, second) -> indexes(3000, 3000) + REVISION + 2000);
        assertThat(etcd.firing()).isEmpty();
    }

    private void certificateExpiresIn(Duration time) {
        etcd.probes(member ->
                new ProbeResult(Records.connection(Looks.START, null, null, Looks.START.plus(time)), Map.of()));
        etcd.run(7, IDLE);
    }

    private static ProbeResult probe(String name, int status, String body) {
        return new ProbeResult(
                Records.connection(Looks.START, null, null, null), Map.of(name, new Response(status, body, null)));
    }
}
