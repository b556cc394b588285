package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.cli.replay.Replayed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members that are easily left out of a count, on real servers. */
@Tag("simulation")
class UncountedMembersTest {

    @Test
    void clustersThatWereRestoredApartAreASplit() {
        Replayed replay = Replayed.of("recordings/etcd/restored-apart");

        assertThat(replay.healthAt(Replayed.END)).isEqualTo(HealthStatus.NOT_READY);
        assertThat(replay.incidentAt(Replayed.END).situations().get(0).cause()).isEqualTo("shared-id");
        assertThat(replay.adviceAt(Replayed.END, "etcd-2").safe()).isFalse();
    }

    @Test
    void anEmptyLeaderDoesNotHoldBackTheMembersWithTheData() {
        assertThat(Replayed.of("recordings/etcd/empty-leader")
                        .adviceAt(53, "etcd-3")
                        .safe())
                .isTrue();
    }

    @Test
    void aMemberWithoutAReadingIsNotSaidToHaveRoom() {
        Replayed replay = Replayed.of("recordings/etcd/quota-of-one-member");

        assertThat(replay.incidentAt(26).situations().get(0).next()).contains("no current reading of etcd-1");
    }

    @Test
    void formerVotersAreRefusedAfterAReset() {
        Replayed replay = Replayed.of("recordings/raft/reset-peers");

        assertThat(replay.adviceAt(20, "n1").safe()).as("before the reset").isTrue();
        assertThat(replay.adviceAt(90, "n1").reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
        assertThat(replay.adviceAt(90, "n3").message()).contains("A start with empty data needs no approval");
        assertThat(replay.incidentAt(90).situations().get(0).next()).contains("Do not start n1");
    }
}
