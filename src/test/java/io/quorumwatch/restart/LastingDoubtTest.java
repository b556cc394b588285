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

        assertThat(run.adviceAt(40, "m1").message()).contains("This ends when");
        assertThat(run.adviceAt(90, "m1").safe()).isFalse();
        assertThat(run.adviceAt(90, "m1").message())
                .contains("without approval")
                .doesNotContain("This ends when");
        assertThat(run.adviceAt(90, "m2").message()).doesNotContain("without approval");
    }

    @Test
    void thePageForALeaderWithAHungDiskComesWithAWayOut() {
        Replayed run = Replayed.of("recordings/vault/leader-disk-hangs");

        RestartAdvice advice = run.adviceAt(42, "vault-3");

        assertThat(advice.safe()).isFalse();
        assertThat(advice.message()).contains("without approval").doesNotContain("This ends when");
        assertThat(advice.nextStep()).contains("If it hangs", "unsealed majority", "the process of vault-3 has exited");
    }
}
