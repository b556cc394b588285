package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code participants-low}, from the log lines of a mock zipnet instance to the incident. */
@Tag("simulation")
class ParticipationTest {

    private MockInstance instance = new MockInstance();

    ParticipationTest() {
        instance.clientBundles = 2;
    }

    private void rounds(int participants, int minutes) {
        instance.participants = participants;
        instance.run(60 * minutes);
    }

    private Incident incident() {
        assertThat(instance.latest()).hasSize(1);
        return instance.latest().values().iterator().next();
    }

    @Test
    void aLastingDropWarnsUntilItIsTheBaseline() {
        rounds(40, 8);
        rounds(1, 3);
        assertThat(instance.firing()).containsExactly("participants-low");
        assertThat(incident().severity()).isEqualTo(Severity.WARNING);
        assertThat(incident().firstCause().cause()).isEqualTo("participants-dropped");
        assertThat(incident().firstCause().supporting()).anyMatch(fact -> fact.contains("40"));
        assertThat(incident().firstCause().next()).contains("Check the publishers");

        rounds(1, 8);
        assertThat(incident().resolved()).isTrue();
        assertThat(new MessageComposer(new IncidentSummary(
                                incident(), instance.clusterState().plan()))
                        .compose("")
                        .title())
                .endsWith("may have become the baseline");
    }

    @Test
    void outlastsAnAgentRestartAndEndsWhenTheClientsReturn() {
        rounds(40, 5);
        rounds(1, 3);
        instance.agentRestarts();
        rounds(1, 5);
        assertThat(instance.firing()).containsExactly("participants-low");
        assertThat(instance.incidents()).noneMatch(Incident::resolved);

        rounds(40, 2);
        assertThat(instance.firing()).isEmpty();
    }

    @Test
    void emptyRoundsStillPageWithTheirOwnCause() {
        rounds(40, 5);
        rounds(0, 3);

        assertThat(incident().severity()).isEqualTo(Severity.PAGE);
        assertThat(incident().firstCause().cause()).isEqualTo("clients-absent");
    }

    @ParameterizedTest
    @CsvSource({"40, 20, 4", "9, 1, 4", "40, 1, 1"})
    void staysQuietForAModerateSmallOrBriefDrop(int usual, int lower, int minutes) {
        rounds(usual, 5);
        rounds(lower, minutes);
        rounds(usual, 2);

        assertThat(instance.fired()).isEmpty();
    }

    @Test
    void idleClientsRaiseNoWarningByDefault() {
        instance.clientBundles = 40;
        rounds(8, 7);

        assertThat(instance.fired()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"40, 8, true", "6, 2, true", "40, 20, false", "3, 1, false"})
    void participantsAreComparedWithTheRegisteredClients(int registered, int participants, boolean warns) {
        instance = new MockInstance("", "participants-missing-share: 0.5, participants-missing: {warning: 5m}");
        instance.clientBundles = registered;
        rounds(participants, 7);
        assertThat(instance.firing().contains("participants-missing")).isEqualTo(warns);

        rounds(registered, 2);
        assertThat(instance.firing()).isEmpty();
    }
}
