package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that only a restart ends. The zipnet faults begin near second 15, and last until the recording ends. */
@Tag("simulation")
class OnlyRemedyTest {

    @ParameterizedTest
    @CsvSource({
        "aggregator-hangs, aggregator, NO_VOTE, false",
        "wrong-secret, server-3, ALREADY_FAILING, false",
        "no-metrics-port, server-3, TOLERATED, true"
    })
    void theFaultyMemberIsApprovedAndNoOther(String recording, String faulty, Reason reason, boolean outage) {
        Replayed run = Replayed.of("recordings/zipnet/" + recording + "-modelled");

        RestartAdvice advice = run.adviceAt(Replayed.END, faulty);
        assertThat(advice.reason()).as(advice.message()).isEqualTo(reason);
        assertThat(advice.causesOutage()).isEqualTo(outage);
        for (int second = 30; second <= 75; second++) {
            assertThat(run.adviceAt(second, "server-1").safe())
                    .as("second %d", second)
                    .isFalse();
            assertThat(run.adviceAt(second, "server-2").safe())
                    .as("second %d", second)
                    .isFalse();
        }
    }

    @Test
    void onlyTheJsonOfARefusalHasTheIncidentsStep() {
        Replayed run = Replayed.of("recordings/zipnet/aggregator-hangs-modelled");
        String step = run.incidentAt(Replayed.END).firstCause().next();

        RestartAdvice refusal = run.adviceAt(Replayed.END, "server-1");
        assertThat(refusal.message()).doesNotContain(step);
        assertThat(refusal.fields()).containsEntry("next_step", step);
        assertThat(step).doesNotContain("refuses to restart");
    }

    @Test
    void aHealthyServerIsToldWhichChangeToUndo() {
        assertThat(Replayed.of("recordings/zipnet/wrong-secret-modelled")
                        .adviceAt(Replayed.END, "server-1")
                        .message())
                .contains("undo it on server-3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"server-1", "aggregator"})
    void anApprovalOnAWorkingZipnetAnnouncesItsOutage(String member) {
        RestartAdvice advice = Replayed.of("recordings/zipnet/more-clients").adviceAt(Replayed.END, member);

        assertThat(advice.fields()).containsEntry("safe", true).containsEntry("causes_outage", true);
        assertThat(advice.message()).contains("causes an outage");
    }
}
