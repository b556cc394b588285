package io.quorumwatch.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.health.restart.RestartAdvice;
import io.quorumwatch.health.restart.RestartAdvice.Reason;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Recordings of ZooKeeper 3.9.4. All but {@code behind-nat} have the responses to {@code zabstate} that earlier releases requested. */
class ZooKeeperRecordingsTest {

    private static double at(Replayed replayed, String time) {
        return replayed.secondOf(Instant.parse("2026-12-26T" + time + "Z"));
    }

    @Test
    void aVoterWithoutItsAdminServerIsNeitherDownNorALostQuorum() {
        Replayed replayed = Replayed.of("findings/zookeeper/adminserver-off");
        RestartAdvice advice = replayed.adviceAt(at(replayed, "10:17:45"), "zk-1");
        assertThat(advice.reason()).isEqualTo(Reason.MAY_BE_RUNNING);
        assertThat(advice.message()).contains("the leader counts more followers (1) than the agent sees (0)");
        assertThat(replayed.healthBetween(1, at(replayed, "10:17:52"))).allMatch(HealthStatus::healthy);
        assertThat(replayed.fired()).noneMatch(condition -> condition.contains("quorum-lost"));
        assertThat(replayed.adviceAt(Replayed.END, "zk-1").reason()).isEqualTo(Reason.ALREADY_DOWN);
    }

    @Test
    void rejectedConnectionsWarnButDoNotBlockARestart() {
        Replayed replayed = Replayed.of("findings/zookeeper/client-limit");
        double second = at(replayed, "10:07:30");
        assertThat(replayed.incidentAt(second).causes().get(0).next()).contains("maxClientCnxns");
        assertThat(replayed.healthAt(second)).isEqualTo(HealthStatus.AFFECTED);
        assertThat(replayed.adviceAt(second, "zk-1").safe()).isTrue();
    }

    @Test
    void aVoterAndAnObserverWithoutAQuorumAreNotPartitioned() {
        Replayed replayed = Replayed.of("findings/zookeeper/read-only-observer");
        assertThat(replayed.fired()).contains("quorum-lost").doesNotContain("partition");
        assertThat(replayed.incidentAt(at(replayed, "10:08:34")).causes())
                .noneMatch(cause -> cause.cause().equals("network-partition"));
    }

    @Test
    void aStoppedServerThatIsNoVoterMayHaveBeenRemoved() {
        Replayed replayed = Replayed.of("findings/zookeeper/removed-server");
        assertThat(replayed.incidentAt(Replayed.END).causes().get(0).next())
                .startsWith("zk-1 is not a voter: it is an observer, or it was removed.");
    }
}
