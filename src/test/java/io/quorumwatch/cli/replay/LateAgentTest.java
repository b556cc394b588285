package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.StarCluster.Fault;
import io.quorumwatch.profile.Profiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent that starts beside members which keep their leader for a while after the majority is gone, as those of ZooKeeper do. */
class LateAgentTest {

    private static final String PROFILE = StarCluster.PROFILE + "capabilities: [slow-step-down]\n";

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void isNeverReadyAfterTheMajorityIsLost(int survivor) {
        StarCluster cluster = new StarCluster(PROFILE, 3, 3, 1);
        cluster.noticeSeconds = 3;
        cluster.members.forEach(member -> member.fault = Fault.FROZEN);
        cluster.members.get(survivor).fault = Fault.NONE;

        for (int second = 0; second < 30; second++) {
            cluster.run(1);
            assertThat(cluster.watch.clusterState().service(cluster.now()).ready())
                    .as("at second %d", second)
                    .isFalse();
        }
    }

    @Test
    void isReadyAtOnceWithAMajority() {
        StarCluster cluster = new StarCluster(PROFILE, 3, 3, 1);
        cluster.members.get(2).fault = Fault.FROZEN;

        cluster.run(1);

        assertThat(cluster.watch.clusterState().service(cluster.now()).serves()).isTrue();
    }

    @Test
    void zooKeeperIsSuchASystem() {
        assertThat(Profiles.load().profile("zookeeper").catalogue().has("slow-step-down"))
                .isTrue();
    }
}
