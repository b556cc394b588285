package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.Replayed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class EmptyLeaderAdviceTest {

    @Test
    void theServerWithTheLastCopyMayNotJoinAnEmptyLeader() {
        Replayed run = Replayed.of("recordings/zookeeper/empty-quorum-last-copy-stopped");

        assertThat(run.adviceAt(27, "m3").safe()).as("before the election").isTrue();
        assertThat(run.adviceAt(50, "m3").reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
        assertThat(run.adviceAt(50, "m3").message()).contains("Copy the data", "without approval");
    }
}
