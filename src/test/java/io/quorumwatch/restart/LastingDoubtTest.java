package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.Replayed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class LastingDoubtTest {

    @Test
    void theRefusalOfALeaderWithStuckRequestsSaysHowToGoOn() {
        Replayed run = Replayed.of("recordings/vault/requests-stuck-until-restart");

        assertThat(run.adviceAt(45, "m1").message()).contains("This ends when");
        assertThat(run.adviceAt(90, "m1").safe()).isFalse();
        assertThat(run.adviceAt(90, "m1").message())
                .contains("without approval")
                .doesNotContain("This ends when");
        assertThat(run.adviceAt(90, "m2").message()).doesNotContain("without approval");
    }
}
