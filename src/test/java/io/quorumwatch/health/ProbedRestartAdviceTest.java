package io.quorumwatch.health;

import static io.quorumwatch.health.HealthScene.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restart advice from probe results. Member {@code a} leads, and the advice is for {@code b}. */
class ProbedRestartAdviceTest {

    private static final List<Peer> THREE = List.of(voter("a"), voter("b"), voter("c"));
    private static final Connection FRESH = Records.connection(START, null, null, null);

    private final ClusterLedger ledger = new ClusterLedger(
            Profiles.load().profile("etcd").plan(TestClusters.of("acme", "etcd", Map.of(), "a", "b", "c")), START);

    @Test
    void approvesOnFreshResultsOnly() {
        allList(THREE);
        assertThat(advice().message()).isEqualTo("2 of 3 voters keep serving; quorum needs 2.");
        assertThat(advice().safe()).isTrue();

        report("c", THREE, true, Records.connection(START.minusSeconds(1), null, null, null));
        assertThat(advice().reason()).isEqualTo(Reason.STALE);
        assertThat(advice().blocking()).containsExactly("c");
    }

    @Test
    void anUnstartedMemberBlocksOnlyIfItVotes() {
        allList(List.of(voter("a"), voter("b"), voter("c"), new Peer("id-d", "", true)));
        assertThat(advice().safe()).isTrue();

        allList(List.of(voter("a"), voter("b"), voter("c"), new Peer("id-d", "", false)));
        assertThat(advice().reason()).isEqualTo(Reason.MAJORITY_AT_RISK);
        assertThat(advice().voters()).isEqualTo(4);
    }

    @Test
    void theMemberListOverridesTheConfiguredRole() {
        allList(List.of(voter("a"), voter("b"), new Peer("id-c", "c", true)));
        assertThat(advice().reason()).isEqualTo(Reason.MAJORITY_AT_RISK);
        assertThat(RestartAdvice.of(ledger.snapshot(START), "c", START).reason())
                .isEqualTo(Reason.NO_VOTE);
    }

    @Test
    void aMemberOfAnotherClusterBlocksWithoutRedefiningTheVoters() {
        allList(THREE);
        report("c", List.of(voter("c")), true, FRESH);
        assertThat(advice().reason()).isEqualTo(Reason.MEMBERSHIP_UNKNOWN);
        assertThat(advice().voters()).isEqualTo(3);
    }

    @Test
    void refusesWhileAPeerFailsItsClients() {
        allList(THREE);
        report("c", THREE, false, FRESH);
        assertThat(advice().reason()).isEqualTo(Reason.NOT_SERVING);

        report("c", THREE, true, Records.connection(START, ScrapeFailure.TIMEOUT, null, null));
        assertThat(advice().reason()).isEqualTo(Reason.NOT_SERVING);
    }

    @Test
    void refusesOnceACertificateHasExpiredButNotBefore() {
        allList(THREE);
        ledger.hear(Saying.firing(Severity.PAGE)
                .by(Concern.MEMBER)
                .about("certificate-expiring")
                .on("b")
                .verdict(START, START));
        assertThat(advice().safe()).isTrue();

        report("b", THREE, true, Records.connection(START, null, null, START));
        assertThat(advice().reason()).isEqualTo(Reason.CERTIFICATE_EXPIRED);
    }

    @Test
    void onlyTheLeadersApprovalDoubtsTheLinksBetweenFollowers() {
        allList(THREE);

        assertThat(RestartAdvice.of(ledger.snapshot(START), "a", START, START).warnings())
                .anyMatch(warning -> warning.startsWith("The links between the followers are not proven"));
        assertThat(advice().warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, 10.0.0.1, false",
        "127.0.1.1, db_1, false",
        "[::1], [fd00::1], false",
        "127.0.0.1, localhost, true",
        "10.0.0.2, 127.0.0.1, true",
        "127.example.org, 10.0.0.1, true"
    })
    void refusesAVoterOnLoopbackAmongPeersThatAreNot(String own, String others, boolean safe) {
        allList(THREE.stream()
                .map(peer -> new Peer(
                        peer.id(), peer.name(), false, "http://" + (peer.name().equals("b") ? own : others) + ":2380"))
                .toList());

        assertThat(advice().safe()).isEqualTo(safe);
        assertThat(advice().message().matches(".*Fix it.*etcdctl member update id-b .* needs no approval.*"))
                .isEqualTo(!safe);
    }

    private RestartAdvice advice() {
        return RestartAdvice.of(ledger.snapshot(START), "b", START, START);
    }

    private void allList(List<Peer> members) {
        THREE.forEach(peer -> report(peer.name(), members, true, FRESH));
    }

    private void report(String name, List<Peer> members, boolean healthy, Connection connection) {
        Signals.Builder builder = Reading.of(name).with(Signal.LEADS, name.equals("a") ? 1 : 0).signals().toBuilder();
        builder.set("follower-links-unproven", builder.get(Signal.LEADS));
        Signals signals = builder.build();
        Map<String, Boolean> links = new HashMap<>(Map.of("a", true, "b", true, "c", true));
        links.remove(name);
        ledger.hear(Records.reading(
                        "acme",
                        name,
                        "member",
                        START,
                        START,
                        null,
                        false,
                        false,
                        signals,
                        links,
                        "id-" + name,
                        null,
                        null)
                .with(
                        signals,
                        Records.memberStatus(connection, healthy, null, members, List.of(), false, List.of(), null)));
    }

    private static Peer voter(String name) {
        return new Peer("id-" + name, name, false);
    }
}
