package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Member readiness on a modelled Netsy cluster whose Primary m0 fails every write. */
class FailingCommitsTest {

    private final SignalCluster cluster = new SignalCluster("profile: netsy", 3);

    @Test
    void membersAreOutWhileWritesFailAndGetClientsAgainWhenNobodyWrites() {
        cluster.members.forEach(
                member -> member.set("bonds", 2).set("write-errors", 0).set("write-successes", 0));
        cluster.run(20);
        assertThat(readyMembers()).isEqualTo(3);

        for (int errors = 1; errors <= 40; errors++) {
            cluster.member(0).set("write-errors", errors);
            cluster.run(1);
        }
        assertThat(readyMembers()).isZero();

        cluster.run(25);
        assertThat(cluster.watch.firing()).contains("commits-failing");
        assertThat(readyMembers()).isEqualTo(3);
    }

    private long readyMembers() {
        return cluster.members.stream()
                .filter(member -> cluster.watch
                        .clusterState()
                        .readiness(member.name, cluster.now)
                        .ready())
                .count();
    }
}
