package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A primary whose server crashes and recovers keeps its office, while all replicas lose it for a moment. */
@Tag("simulation")
class InterruptedLeaderTest {

    @Test
    void replicasThatAllKeepLosingThePrimaryPointToIt() {
        StarCluster cluster =
                new StarCluster(StarCluster.PROFILE.replace("topology: leader", "topology: external"), 3, 3, 1);
        cluster.noticeSeconds = 1;
        List<StarCluster.Member> replicas = cluster.members.subList(1, 3);
        cluster.run(30);

        for (int crash = 0; crash < 6; crash++) {
            cluster.run(20);
            replicas.forEach(replica -> replica.fault = StarCluster.Fault.ISOLATED);
            cluster.run(5);
            replicas.forEach(replica -> replica.fault = StarCluster.Fault.NONE);
        }

        assertThat(cluster.cause()).isEqualTo("leader-interrupted m1");
        assertThat(cluster.watch.incidents())
                .flatExtracting(Incident::causes)
                .noneMatch(cause -> cause.cause().equals("network-slow"));
    }
}
