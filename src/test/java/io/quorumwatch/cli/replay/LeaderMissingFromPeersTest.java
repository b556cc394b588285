package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import org.junit.jupiter.api.Test;

/** Three NATS servers, whose leader lists only its followers. One follower is killed. */
class LeaderMissingFromPeersTest {

    private final Replayed replayed = Replayed.of("recordings/nats/leader-missing-from-peers");

    @Test
    void theLeaderVotes() {
        assertThat(replayed.fired()).contains("member-down").doesNotContain("quorum-lost");
        assertThat(replayed.healthBetween(5, Replayed.END)).allMatch(HealthStatus::healthy);
        assertThat(replayed.advice())
                .isNotEmpty()
                .noneMatch(change -> change.toString().contains("does not vote"));
    }
}
