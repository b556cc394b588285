package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.restart.RestartAdvice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recorded faults that Patroni's health alone does not show. */
@Tag("simulation")
class PatroniEvidenceTest {

    @Test
    void aStalledStandbyPagesAndOnlyItMayRestart() {
        Replayed run = Replayed.of("recordings/patroni/standby-hangs");

        assertThat(run.incidentAt(50).severity().pages()).isTrue();
        assertThat(run.incidentAt(50).situations().get(0).next()).contains("restart m3");
        assertThat(run.adviceAt(50, "m3").safe()).isTrue();
        assertThat(run.adviceAt(50, "m1").safe()).isFalse();
        assertThat(run.adviceAt(50, "m2").safe()).isFalse();
    }

    @Test
    void theResolutionOfAFailoverRepeatsWhatItLeftBehind() {
        Incident last = Replayed.of("recordings/patroni/lost-writes").incidentAt(Replayed.END);

        assertThat(last.summary()).contains("at least 1720 bytes", "may hold acknowledged writes");
    }

    @Test
    void aFullDcsRefusesThePrimaryUntilItIsRepaired() {
        Replayed run = Replayed.of("recordings/patroni/dcs-full");

        assertThat(run.adviceAt(75, "m1").message()).startsWith("The DCS has not stored");
        assertThat(run.adviceAt(75, "m2").safe()).isTrue();
        assertThat(run.adviceAt(Replayed.END, "m1").safe()).isTrue();
    }

    @Test
    void aFormerPrimaryThatRejoinedAndStoppedEarlierStaysStopped() {
        Replayed run = Replayed.of("recordings/patroni/rejoined-then-stopped");
        RestartAdvice advice = run.adviceAt(Replayed.END, "pg-1");

        assertThat(advice.reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
        assertThat(advice.message()).contains("gone for good", "without approval");
        assertThat(run.incidentAt(Replayed.END).situations())
                .anySatisfy(
                        each -> assertThat(each.next()).contains("together with pg-2 and pg-3", "Keep pg-1 stopped"));
    }

    @Test
    void aClaimWithoutTheLockErasesNoLaterTimeline() {
        Replayed run = Replayed.of("recordings/patroni/stale-claim");

        assertThat(run.adviceAt(Replayed.END, "pg-1").reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
        assertThat(run.incidentAt(Replayed.END).situations().get(0).next()).startsWith("Start pg-2. Keep pg-1 stopped");
    }

    @Test
    void aRebuiltNodeIsNamedByItsIdentifier() {
        Replayed run = Replayed.of("recordings/patroni/rebuilt-node");

        assertThat(run.incidentAt(40).situations().get(0).next())
                .contains("keep clients away from pg-3")
                .doesNotContain("patronictl list", "rewind");
    }
}
