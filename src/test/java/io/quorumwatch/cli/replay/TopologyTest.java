package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.VerdictState;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Quorum, isolation, readiness and restart advice without a mesh, on a model. */
@Tag("simulation")
class TopologyTest {

    private static final String WITHOUT_PEERS = StarCluster.PROFILE.replaceFirst("peers:.*\n", "");
    private static final String EXTERNAL = WITHOUT_PEERS.replace("topology: leader", "topology: external");

    static Stream<String> profiles() {
        return Stream.of(StarCluster.PROFILE, WITHOUT_PEERS);
    }

    private static StarCluster healthy(String profile, int size, long seed) {
        StarCluster cluster = new StarCluster(profile, size, size, seed);
        cluster.run(40);
        return cluster;
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void leaderTransfersAreSilent(String profile) {
        StarCluster cluster = healthy(profile, 3, 1);
        for (int i = 0; i < 3; i++) {
            cluster.transferLeadership();
            cluster.run(30);
        }

        assertThat(cluster.watch.fired()).isEmpty();
        assertThat(cluster.members)
                .allMatch(member ->
                        cluster.serves(member) && cluster.advice(member).safe());
    }

    /** One fault at a time, on any member: it is named, only that member is unready, and no restart may then cost the majority. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void everySingleFaultIsNamedAndLeavesTheOthersServing(long seed) {
        Random random = new Random(seed);
        StarCluster cluster = healthy(seed % 2 == 0 ? WITHOUT_PEERS : StarCluster.PROFILE, seed % 3 == 0 ? 5 : 3, seed);
        for (int round = 0; round < 4; round++) {
            StarCluster.Member victim = cluster.members.get(random.nextInt(cluster.members.size()));
            victim.fault = List.of(StarCluster.Fault.KILLED, StarCluster.Fault.FROZEN, StarCluster.Fault.ISOLATED)
                    .get(random.nextInt(3));
            for (int second = 0; second < 40; second++) {
                cluster.run(1);
                if (second > 1 && cluster.members.size() == 3) {
                    assertThat(cluster.working())
                            .noneMatch(member -> cluster.advice(member).safe());
                }
            }

            assertThat(cluster.cause())
                    .as("%s %s", victim.fault, victim.name)
                    .isEqualTo(
                            switch (victim.fault) {
                                case KILLED -> "member-stopped " + victim.name;
                                case FROZEN -> "member-frozen " + victim.name;
                                default -> "network-partition " + victim.name;
                            });
            assertThat(cluster.members.stream().filter(cluster::serves)).containsExactlyElementsOf(cluster.working());
            assertThat(cluster.watch.firing()).doesNotContain("quorum-lost", "leader-absent", "leader-multiple");

            victim.fault = StarCluster.Fault.NONE;
            cluster.run(400);
            assertThat(cluster.watch.firing()).isEmpty();
            assertThat(cluster.members)
                    .allMatch(member -> cluster.advice(member).safe());
        }
        assertThat(cluster.watch.fired()).doesNotContain("quorum-lost", "history-rewritten", "history-diverging");
    }

    @Test
    void aRestartIsRefusedBeforeAnIsolatedFollowerNoticesIt() {
        StarCluster cluster = healthy(WITHOUT_PEERS, 3, 1);
        cluster.noticeSeconds = 10;
        cluster.anyFollower().fault = StarCluster.Fault.ISOLATED;
        cluster.run(2);

        assertThat(cluster.working()).noneMatch(member -> cluster.advice(member).safe());
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void aRunningMajorityThatCannotElectIsPartitioned(String profile) {
        StarCluster cluster = healthy(profile, 3, 1);
        cluster.members.forEach(member -> member.fault = StarCluster.Fault.ISOLATED);
        cluster.run(40);

        assertThat(cluster.watch.firing()).contains("leader-absent", "quorum-lost", "partition");
        assertThat(cluster.cause()).isEqualTo("network-partition");
        assertThat(cluster.members).noneMatch(cluster::serves);
    }

    @Test
    void theSurvivorOfAStoppedMajorityIsUnreadyBeforeItNotices() {
        StarCluster cluster = healthy(StarCluster.PROFILE, 3, 1);
        cluster.noticeSeconds = 20;
        cluster.members.subList(0, 2).forEach(member -> member.fault = StarCluster.Fault.KILLED);
        cluster.run(5);

        assertThat(cluster.members).noneMatch(cluster::serves);
    }

    @Test
    void survivorsOfALostMajorityAreNotPartitioned() {
        StarCluster cluster = healthy(StarCluster.PROFILE, 5, 1);
        cluster.members.subList(0, 3).forEach(member -> member.fault = StarCluster.Fault.KILLED);
        cluster.run(60);

        assertThat(cluster.watch.fired()).contains("quorum-lost").doesNotContain("partition");
    }

    @Test
    void theMemberListCountsVotersThatAreNotWatched() {
        StarCluster cluster = new StarCluster(StarCluster.PROFILE, 5, 2, 1);
        cluster.run(40);
        cluster.transferLeadership();
        cluster.run(40);

        assertThat(cluster.watch.clusterState().membership().votes()).isEqualTo(5);
        assertThat(cluster.watch.fired()).doesNotContain("quorum-lost", "partition", "leader-absent");
    }

    @Test
    void theLeadersTableNamesAPeerThatReportsNothingItself() {
        StarCluster cluster = healthy(StarCluster.PROFILE.replaceAll("  (hears-leader|commit-index):.*\n", ""), 3, 1);
        StarCluster.Member victim = cluster.anyFollower();
        victim.fault = StarCluster.Fault.ISOLATED;
        cluster.run(30);

        assertThat(cluster.watch.firedAbout("member-not-serving")).containsExactly(victim.name);
        assertThat(cluster.cause()).isEqualTo("network-partition " + victim.name);
    }

    @Test
    void aRefusalNamesTheSignalThatIsLacking() {
        StarCluster mesh = healthy(WITHOUT_PEERS.replace("topology: leader\n", ""), 3, 1);
        StarCluster star = healthy(WITHOUT_PEERS.replaceFirst("  hears-leader:.*\n", ""), 3, 1);

        assertThat(mesh.advice(mesh.anyFollower()).explanation())
                .contains("No member has the signal bonds", "topology: leader");
        assertThat(star.advice(star.anyFollower()).explanation()).contains("lacks the signal hears-leader");
    }

    @Test
    void anExternalStoreNeedsNoMajority() {
        StarCluster cluster = healthy(EXTERNAL, 3, 1);
        assertThat(cluster.members).allMatch(member -> cluster.advice(member).safe());
        cluster.anyFollower().fault = StarCluster.Fault.KILLED;
        cluster.anyFollower().fault = StarCluster.Fault.KILLED;
        cluster.run(60);

        assertThat(cluster.watch.firing()).containsExactly("member-down", "quorum-margin");
        assertThat(cluster.working())
                .singleElement()
                .matches(last -> cluster.serves(last) && !cluster.advice(last).safe());
    }

    @Test
    void anUnreachableFormerPrimaryPagesUntilItIsSeenAgain() {
        StarCluster cluster = healthy(EXTERNAL, 3, 1);
        StarCluster.Member former = cluster.members.get(0);
        Topic risk = new Topic("split-brain-risk", former.name);
        former.fault = StarCluster.Fault.FROZEN;
        cluster.run(20);
        assertThat(cluster.watch.last(risk).severity()).isEqualTo(Severity.PAGE);
        assertThat(cluster.watch
                        .incidents()
                        .get(cluster.watch.incidents().size() - 1)
                        .causes()
                        .get(0)
                        .toString())
                .contains("may still accept writes");

        cluster.watch.agentRestarts();
        cluster.run(300);
        assertThat(cluster.watch.state(risk)).isEqualTo(VerdictState.FIRING);

        former.fault = StarCluster.Fault.NONE;
        cluster.run(60);
        assertThat(cluster.watch.state(risk)).isEqualTo(VerdictState.OK);
    }

    @Test
    void aStoppedFormerPrimaryOnlyWarns() {
        StarCluster cluster = healthy(EXTERNAL, 3, 1);
        Topic risk = new Topic("split-brain-risk", "m1");
        // The connections of a stopped server are reset at once.
        cluster.noticeSeconds = 0;
        cluster.members.get(0).fault = StarCluster.Fault.KILLED;
        cluster.run(60);

        assertThat(cluster.watch.last(risk).severity()).isEqualTo(Severity.WARNING);
        assertThat(cluster.cause()).isEqualTo("member-stopped m1");

        // Its host reboots.
        cluster.members.get(0).fault = StarCluster.Fault.FROZEN;
        cluster.run(30);
        assertThat(cluster.watch.last(risk).severity()).isEqualTo(Severity.WARNING);
        cluster.watch.agentRestarts();
        cluster.run(60);
        assertThat(cluster.watch.last(risk).severity()).isEqualTo(Severity.WARNING);
    }

    @Test
    void aFormerPrimaryThatWasHeardAfterItsPortClosedPages() {
        StarCluster cluster = healthy(EXTERNAL.replace("default: 2s", "default: 30s"), 3, 1);
        Topic risk = new Topic("split-brain-risk", "m1");
        cluster.noticeSeconds = 20;
        cluster.members.get(0).fault = StarCluster.Fault.KILLED;
        cluster.run(60);
        assertThat(cluster.watch.last(risk).severity()).isEqualTo(Severity.PAGE);

        cluster.watch.agentRestarts();
        cluster.run(300);
        assertThat(cluster.watch.last(risk).severity()).isEqualTo(Severity.PAGE);
    }

    @Test
    void followersThatHaveNotTimedOutYetDoNotProveThatTheAgentIsCutOff() {
        StarCluster cluster = healthy(EXTERNAL.replace("default: 2s", "default: 30s"), 3, 1);
        cluster.noticeSeconds = 30;
        cluster.members.get(0).fault = StarCluster.Fault.FROZEN;
        cluster.run(60);

        assertThat(cluster.watch.incidents())
                .isNotEmpty()
                .allMatch(incident -> incident.causes().get(0).cause().equals("member-frozen"));
    }
}
