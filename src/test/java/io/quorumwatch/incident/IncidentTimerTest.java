package io.quorumwatch.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.history.SampledCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentTimerTest {

    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");

    private final SampledCluster acme = new SampledCluster(new ClusterRecords(), START);
    private final IncidentTimer timer = new IncidentTimer();

    @Test
    void aCrashLosesNoDowntimeThatTheRecordHas() {
        acme.fails(20);
        Incident journaled = down(acme.now);
        acme.fails(100);
        acme.serves(10);
        acme.fails(30);

        restart(journaled, acme.now.plusSeconds(8));

        assertThat(timer.durations()).isEqualTo(new Durations(150_000, 160_000, 8000, 2));
    }

    @Test
    void withoutARecordTheTimeSinceTheJournalIsUnseen() {
        restart(down(START), START.plusSeconds(100));

        assertThat(timer.durations()).isEqualTo(new Durations(20_000, 20_000, 100_000, 1));
    }

    private void restart(Incident journaled, Instant now) {
        timer.restore(journaled, journaled.at(), now);
        timer.catchUp(acme.records.view(journaled, now), journaled, journaled.at());
    }

    private static Incident down(Instant at) {
        return new Incident(
                "acme",
                "acme-1",
                IncidentState.OPENED,
                at,
                at,
                null,
                Severity.PAGE,
                List.of(),
                List.of(),
                null,
                new Impact(Impact.Service.NOT_SERVING, Map.of()),
                new Durations(20_000, 20_000),
                List.of(),
                null,
                null,
                List.of());
    }
}
