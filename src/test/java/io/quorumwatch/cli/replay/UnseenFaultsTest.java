package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.state.ClusterState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a cluster counts as serving although its leader may be stuck, the agent lists a blind spot. */
class UnseenFaultsTest {

    @ParameterizedTest
    @CsvSource({"raft, 0, true", "vault, 0, true", "raft, 1, false"})
    void aSilentLeaderIsABlindSpot(String profile, int silent, boolean listed) {
        SignalCluster cluster = new SignalCluster("profile: " + profile, 3);
        commit(cluster, 20);
        cluster.member(silent).failure = ScrapeFailure.TIMEOUT;
        commit(cluster, 30);

        assertThat(cluster.watch.clusterState().service(cluster.now).serves()).isTrue();
        assertThat(reasons(cluster).stream().anyMatch(reason -> reason.contains("whether clients get replies")))
                .isEqualTo(listed);
    }

    @Test
    void anAgentThatSeesOneMemberSaysWhatItCanMiss() {
        SignalCluster cluster = new SignalCluster("profile: raft, parameters: {committee-size: 3}", 1);
        cluster.member(0).set("leads", 0);
        commit(cluster, 20);

        assertThat(reasons(cluster)).anyMatch(reason -> reason.contains("can miss a stuck leader"));
    }

    private static void commit(SignalCluster cluster, int seconds) {
        for (int second = 0; second < seconds; second += 2) {
            cluster.members.forEach(
                    member -> member.set("connected-peers", 2).signals.merge("commit-index", 1.0, Double::sum));
            cluster.run(2);
        }
    }

    private static List<String> reasons(SignalCluster cluster) {
        ClusterState state = cluster.watch.clusterState();
        CaseFile file = new CaseFile(state.plan());
        var unused = file.read(state);
        return BlindSpots.of(file, cluster.now).stream().map(BlindSpot::reason).toList();
    }
}
