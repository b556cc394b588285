package io.quorumwatch.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In the recording, op-1 fails every call for logs from about second 17, and op-2 is the chain's other node. */
@Tag("simulation")
class InteropRestartAdviceTest {

    @Test
    void theOnlyNodeThatReturnsLogsIsRefused() {
        Replayed replayed = Replayed.of("recordings/interop/logs-fail-modelled");

        assertThat(replayed.adviceAt(12, "op-2").safe()).as("before the fault").isTrue();
        assertThat(replayed.adviceAt(58, "op-2").reason()).isEqualTo(RestartAdvice.Reason.PROFILE_CONSTRAINT);
        assertThat(replayed.adviceAt(58, "op-2").message()).contains("behind on op-1,", "without op-2.");
        assertThat(replayed.adviceAt(58, "op-1").safe()).as("the failing node").isTrue();
        assertThat(replayed.adviceAt(58, "base-1").safe())
                .as("a node of another chain")
                .isTrue();
    }

    @Test
    void theRefusalForAScanDoesNotRepeatTheStepForAnInvalidMessage() {
        Replayed replayed = Replayed.of("recordings/interop/second-node-stalled");

        RestartAdvice advice = replayed.adviceAt(394, "a2");

        assertThat(advice.message()).contains("scanning is behind on a,");
        assertThat(advice.nextStep()).isNull();
    }
}
