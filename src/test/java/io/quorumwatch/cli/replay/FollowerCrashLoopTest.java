package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.SignalCluster.Member;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a crash loop pages, and when it only warns. */
@Tag("simulation")
class FollowerCrashLoopTest {

    private SignalCluster cluster;

    private void watch(String settings, int members) {
        cluster = new SignalCluster(settings, members);
        cluster.run(30);
    }

    private void crash(int member, int times) {
        for (int i = 0; i < times; i++) {
            cluster.member(member).stop();
            cluster.run(4);
            cluster.member(member).start();
            cluster.run(40);
        }
    }

    /** Null unless the condition fires. */
    private Severity loop(int member) {
        return cluster.watch.snapshot().verdicts().stream()
                .filter(each -> Condition.CRASH_LOOP.isOf(each) && each.firing())
                .filter(each -> each.subject().equals("m" + member))
                .map(Verdict::severity)
                .findFirst()
                .orElse(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "nomad", "vault", "patroni"})
    void oneFollowerOnlyWarnsAlsoUnderANewAgent(String profile) {
        watch("profile: " + profile, 3);
        crash(2, 6);
        cluster.watch.agentRestarts();
        crash(2, 3);

        assertThat(loop(2)).isEqualTo(Severity.WARNING);
        assertThat(cluster.hasPaged()).isFalse();
    }

    @Test
    void aLeaderThatGoesOnCrashingAsAFollowerOnlyWarns() {
        watch("profile: etcd", 3);
        cluster.member(0).stop();
        cluster.run(3);
        cluster.member(0).set("leads", 0);
        cluster.member(1).set("leads", 1);
        crash(0, 5);

        assertThat(loop(0)).isEqualTo(Severity.WARNING);
    }

    @Test
    void aConfiguredLimitKeepsThePage() {
        watch("profile: etcd, thresholds: {crash-loop-starts-page: 3}", 3);
        crash(2, 3);

        assertThat(loop(2)).isEqualTo(Severity.PAGE);
    }

    @Test
    void aSecondLoopPagesAndThePageOutlastsTheAgent() {
        watch("profile: etcd", 5);
        crash(2, 3);
        assertThat(loop(2)).isEqualTo(Severity.WARNING);

        crash(3, 1);
        assertThat(cluster.hasPaged()).isFalse();
        crash(3, 1);
        assertThat(loop(2)).isEqualTo(Severity.PAGE);

        cluster.watch.agentRestarts();
        crash(2, 1);
        assertThat(loop(2)).isEqualTo(Severity.PAGE);
    }

    @Test
    void aStoppedPeerThatTheQuorumDoesNotNeedLeavesItAWarning() {
        watch("profile: etcd", 5);
        crash(2, 3);
        cluster.member(3).stop();

        crash(2, 2);

        assertThat(loop(2)).isEqualTo(Severity.WARNING);
        assertThat(cluster.hasPaged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPageForLackOfARespondingPeerEndsWhenOneResponds(boolean agentRestarts) {
        watch("profile: etcd", 3);
        crash(2, 3);
        cluster.member(0).failure = ScrapeFailure.TIMEOUT;
        cluster.member(1).failure = ScrapeFailure.TIMEOUT;
        cluster.run(36);
        if (agentRestarts) {
            cluster.watch.agentRestarts();
            cluster.run(5);
        }
        assertThat(loop(2)).isEqualTo(Severity.PAGE);
        assertThat(publishedLoop().severity()).isEqualTo(Severity.PAGE);

        cluster.member(0).failure = null;
        cluster.run(2);

        assertThat(loop(2)).isEqualTo(Severity.WARNING);
        assertThat(publishedLoop().severity()).isEqualTo(Severity.WARNING);
    }

    @Test
    void aLastingReasonOutlivesTheLackOfARespondingPeer() {
        watch("profile: etcd", 5);
        crash(2, 3);
        crash(3, 2);
        List<Member> peers = List.of(cluster.member(0), cluster.member(1), cluster.member(3), cluster.member(4));
        peers.forEach(peer -> peer.failure = ScrapeFailure.TIMEOUT);
        cluster.run(32);
        peers.forEach(peer -> peer.failure = null);

        crash(2, 4);

        assertThat(loop(3)).isNull();
        assertThat(loop(2)).isEqualTo(Severity.PAGE);
    }

    @ParameterizedTest
    @CsvSource({"etcd, learner, WARNING", "vault, learner, WARNING", "zksync, external, PAGE"})
    void aLearnerWarnsLikeAFollowerAndOtherRolesPage(String profile, String role, Severity severity) {
        cluster = new SignalCluster("profile: " + profile, 4, Map.of("m3", role));
        cluster.run(30);

        crash(3, 4);

        assertThat(loop(3)).isEqualTo(severity);
    }

    @Test
    void anAbsentVoterLeadsOnlyOnceTheLoopingMemberHasServedForAWhile() {
        watch("profile: etcd, thresholds: {crash-loop-starts-page: 3}", 5);
        crash(2, 3);
        cluster.member(3).failure = ScrapeFailure.TIMEOUT;
        for (int crash = 0; crash < 3; crash++) {
            cluster.member(2).stop();
            cluster.run(4);
            cluster.member(2).start();
            cluster.run(15);
            assertThat(message().title()).contains("m2 restarted");
        }

        cluster.run(15);

        assertThat(message().title()).isEqualTo("c is serving, but m3 does not respond to the agent");
        assertThat(message().facts().get(0)).startsWith("Also, m2 restarted 6 times");
        assertThat(message().step()).contains("m3").doesNotContain("m2");
        assertThat(cluster.incident().severity()).isEqualTo(Severity.PAGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {70, 200})
    void aLoopingLeadersPageDoesNotYieldToAStoppedFollower(int uptimeSeconds) {
        watch("profile: patroni", 3);
        cluster.member(2).stop();
        cluster.run(10);
        for (int crash = 1; crash <= 5; crash++) {
            cluster.member(0).stop();
            cluster.run(2);
            cluster.member(0).start();
            cluster.run(uptimeSeconds);
            if (crash > 3) {
                assertThat(message().title()).contains("m0 restarted");
                assertThat(message().step()).contains("m0");
            }
        }
    }

    @Test
    void aLoopingLeaderDoesNotHideThePageOfAnotherMember() {
        watch("profile: patroni, thresholds: {member-down: {page: 10s}}", 3);
        crash(0, 4);
        cluster.member(2).failure = ScrapeFailure.TIMEOUT;
        cluster.run(40);

        assertThat(message().title()).isEqualTo("c is serving, but m2 is unresponsive");
        assertThat(message().facts().get(0)).startsWith("Also, m0 restarted");
        assertThat(message().step()).contains("m2");
    }

    private Message message() {
        WatchPlan plan = cluster.watch.clusterState().plan();
        return new MessageComposer(new IncidentSummary(cluster.incident(), plan)).compose("");
    }

    @Test
    void aFollowerThatTheQuorumNeedsPages() {
        watch("profile: consul", 3);
        cluster.member(1).stop();
        cluster.run(60);
        crash(2, 4);

        assertThat(loop(2)).isEqualTo(Severity.PAGE);
    }

    @Test
    void aStartEndsAnOutageEvenIfThePeersShowThatFirst() {
        watch("profile: etcd", 3);
        crash(2, 2);
        cluster.member(1).stop();
        cluster.member(2).stop();
        cluster.member(0).set("leads", 0).set("hears-leader", 0);
        cluster.run(6);

        cluster.member(0).set("leads", 1).set("hears-leader", 1).set("majority-index", 100);
        cluster.member(2).failure = ScrapeFailure.TIMEOUT;
        for (int index = 101; index < 104; index++) {
            cluster.member(0).set("commit-index", index).set("majority-index", index);
            cluster.run(1);
        }
        assertThat(cluster.watch.clusterState().timeline().isDown()).isFalse();
        cluster.member(2).set("commit-index", 103).start();
        cluster.run(20);

        assertThat(loop(2)).isEqualTo(Severity.WARNING);
    }

    @Test
    void theOnlyWatchedVoterPages() {
        watch("profile: etcd, parameters: {committee-size: 3}", 1);
        cluster.member(0).set("leads", 0);
        cluster.run(60);
        crash(0, 4);

        assertThat(loop(0)).isEqualTo(Severity.PAGE);
    }

    @Test
    void aLoopThatItsOutageHasReportedIsRecoveringAndStillLeadsTheMessage() {
        watch("profile: etcd", 1);
        for (int crash = 0; crash < 6; crash++) {
            cluster.member(0).stop();
            cluster.run(4);
            cluster.member(0).start();
            cluster.run(8);
        }
        cluster.run(40);
        assertThat(cluster.incident().outage().open()).isFalse();
        assertThat(publishedLoop().recovering()).isTrue();
        assertThat(Situation.leading(
                                cluster.incident().situations(),
                                cluster.incident().conditions())
                        .cause())
                .isEqualTo("crash-loop");

        cluster.watch.agentRestarts();
        cluster.run(20);
        assertThat(publishedLoop().recovering()).isTrue();

        cluster.member(0).stop();
        cluster.run(10);
        assertThat(publishedLoop().recovering()).isFalse();
    }

    private IncidentCondition publishedLoop() {
        return cluster.incident().conditions().stream()
                .filter(each -> each.condition().equals("crash-loop") && each.firing())
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "patroni"})
    void aStartThatEndsAnOutageCountsWhenItsMemberStopsAgain(String profile) {
        watch("profile: " + profile, 1);
        Member only = cluster.member(0);
        crash(0, 3);
        assertThat(loop(0)).isEqualTo(Severity.WARNING);

        only.stop();
        cluster.run(1);
        assertThat(loop(0)).isEqualTo(Severity.PAGE);

        only.start();
        cluster.run(20);
        assertThat(loop(0)).isEqualTo(Severity.PAGE);
    }
}
