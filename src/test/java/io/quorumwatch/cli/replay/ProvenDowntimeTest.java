package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An incident's totals have only the downtime that is proven. */
@Tag("simulation")
class ProvenDowntimeTest {

    private static void lackLeader(SignalCluster cluster, int seconds) {
        cluster.members.forEach(member -> member.set("hears-leader", 0).set("leads", 0));
        cluster.run(seconds);
        cluster.members.forEach(member -> member.set("hears-leader", 1));
        cluster.member(0).set("leads", 1);
        cluster.run(60);
    }

    @Test
    void anElectionThatOneSlowScrapeSawIsNoOutage() {
        SignalCluster cluster = new SignalCluster("profile: etcd, poll-every: 30s", 3);
        cluster.run(90);
        cluster.member(2).stop();
        cluster.run(90);
        lackLeader(cluster, 30);
        lackLeader(cluster, 90);
        lackLeader(cluster, 30);
        cluster.member(2).start();
        cluster.run(900);

        Durations durations = cluster.incident().durations();
        assertThat(cluster.watch.clusterState().timeline().outages()).hasSize(3);
        assertThat(durations.outages()).isEqualTo(1);
        assertThat(durations.downMs()).isBetween(60_000L, 90_000L);
    }

    @Test
    void eightElectionsOfZipnetCostEightRounds() {
        Durations durations = Replayed.of("recordings/zipnet/leader-flaps-modelled")
                .incidentAt(Replayed.END)
                .durations();

        assertThat(durations.outages()).isEqualTo(8);
        assertThat(durations.downMs()).isBetween(23_000L, 25_000L);
    }
}
