package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.incident.summary.IncidentSummary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a person reads about recorded faults. */
@Tag("simulation")
class RecordedSituationsTest {

    @Test
    void aSlowShutdownIsStatedAsPatroniReportsIt() {
        assertThat(Replayed.of("recordings/patroni/slow-stop").incidentAt(100).summary())
                .startsWith("orders is down: Patroni reports pg-1 as stopping.")
                .doesNotContain("has stopped");
    }

    @Test
    void aCrashLoopClosesSoonAfterItsFix() {
        Replayed run = Replayed.of("recordings/zipnet/aggregator-loop");

        assertThat(run.firingAt(150)).contains("crash-loop");
        assertThat(run.incidentAt(260).resolved()).isTrue();
    }

    @Test
    void anExpiredTicketIsRenewedAtOnceAndAtAStatedPrice() {
        Replayed run = Replayed.of("recordings/zipnet/ticket-renewed");

        for (int second = 5; second < 130; second++) {
            assertThat(run.adviceAt(second, "server-3").safe())
                    .as("second %d", second)
                    .isTrue();
            assertThat(run.adviceAt(second, "server-1").safe())
                    .as("second %d", second)
                    .isFalse();
        }
        assertThat(run.adviceAt(65, "server-3").causesOutage()).isTrue();
        assertThat(step(run, 65)).startsWith("Restart server-3").endsWith("Rounds stop while server-3 is down.");
    }

    @Test
    void theElectorIsRepairedLastAndAtAStatedPrice() {
        Replayed alone = Replayed.of("recordings/netsy/elector-killed-steps");
        assertThat(alone.adviceAt(80, "node-3").safe()).isTrue();
        assertThat(alone.adviceAt(80, "node-3").warnings()).anyMatch(warning -> warning.contains("is the Elector"));

        Replayed withDegradedPeer = Replayed.of("recordings/netsy/primary-kill");
        assertThat(withDegradedPeer.adviceAt(100, "dev-node-1").safe()).isFalse();
        assertThat(withDegradedPeer.adviceAt(100, "dev-node-3").safe()).isTrue();
    }

    private static String step(Replayed run, int second) {
        return new IncidentSummary(run.incidentAt(second), null)
                .leading()
                .firstStep()
                .text();
    }
}
