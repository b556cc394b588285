package io.quorumwatch.lab;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.lab.ZksyncChain.Situation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays responses of the real health check crate: those of {@link ZksyncLab}, and four longer recordings. */
@Tag("simulation")
class ZksyncRecordingsTest {

    static List<Situation> situations() {
        return ZksyncChain.SITUATIONS;
    }

    @ParameterizedTest
    @MethodSource("situations")
    void eachSituationHasItsCauseFromTheStart(Situation situation) {
        Replayed run = Replayed.of("recordings/zksync/" + situation.name());
        if (situation.cause().isEmpty()) {
            assertThat(run.fired()).isEmpty();
            return;
        }
        assertOnlyCause(run, situation.cause());
        assertThat(run.incidentAt(END).firstCause().subjects()).isEqualTo(situation.subjects());
        assertThat(run.incidentAt(END).severity().pages()).isEqualTo(situation.pages());
    }

    @ParameterizedTest
    @CsvSource({
        "crash-loop, crash-loop",
        "main-hangs, main-node-unreachable",
        "main-unreachable, main-node-unreachable",
        "sequencer-stuck, blocks-stopped"
    })
    void aLongFaultIsNotifiedWithinThreeMinutesAndKeepsItsCause(String recording, String cause) {
        Replayed run = Replayed.of("recordings/zksync/" + recording + "-long");
        int faultAt = 38;

        assertOnlyCause(run, cause);
        assertThat(run.secondOf(run.incidents().get(0).at())).isBetween((double) faultAt, faultAt + 180.0);
    }

    @Test
    void aCrashLoopNamesTheComponentThatPanicked() {
        assertThat(Replayed.of("recordings/zksync/crash-loop-long").incidents())
                .isNotEmpty()
                .allMatch(incident -> incident.firstCause().next().contains("state_keeper panicked"));
    }

    private static void assertOnlyCause(Replayed run, String cause) {
        assertThat(run.incidents())
                .noneMatch(Incident::resolved)
                .extracting(incident -> incident.firstCause().cause())
                .containsOnly(cause);
    }
}
