package io.quorumwatch.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.replay.SignalCluster.Member;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
    void aSecondCrashingMemberPagesAndThePageOutlastsTheAgent() {
        watch("profile: etcd", 5);
        crash(2, 3);
        assertThat(loop(2)).isEqualTo(Severity.WARNING);

        crash(3, 1);
        assertThat(loop(2)).isEqualTo(Severity.PAGE);

        cluster.watch.agentRestarts();
        crash(2, 1);
        assertThat(loop(2)).isEqualTo(Severity.PAGE);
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
