package io.quorumwatch.incident.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.cli.replay.Replayed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the web UI shows an open incident as calm. */
@Tag("simulation")
class AwaitsRecoveryTest {

    @Test
    void aPageIsCalmBetweenTwoRelapsesAndNeverDuringOne() {
        List<Incident> incidents = Replayed.of("recordings/interop/no-peers").incidents();

        assertThat(incidents)
                .filteredOn(AwaitsRecoveryTest::awaitsRecovery)
                .anyMatch(incident -> incident.severity().pages())
                .allMatch(incident -> !incident.resolved() && incident.summary().contains("shows no fault now"));
    }

    @Test
    void aLossOfDataIsNeverCalm() {
        assertThat(Replayed.of("recordings/etcd/power-cut-restored").incidents())
                .filteredOn(incident ->
                        incident.facts().stream().anyMatch(fact -> fact.kind() == IncidentFact.Kind.DATA_LOST))
                .isNotEmpty()
                .noneMatch(AwaitsRecoveryTest::awaitsRecovery);
    }

    private static boolean awaitsRecovery(Incident incident) {
        return new MessageComposer(new IncidentSummary(incident, null)).awaitsRecovery();
    }
}
