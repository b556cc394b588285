package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server that was stopped and now responds with 403 is running. */
@Tag("simulation")
class RejectingServerTest {

    private static List<Incident> reportsSince(Replayed run, String time) {
        List<Incident> reports = run.incidents().stream()
                .filter(incident -> incident.at().isAfter(Instant.parse(time)))
                .toList();
        assertThat(reports).isNotEmpty().allSatisfy(incident -> {
            assertThat(incident.causes())
                    .filteredOn(cause -> cause.cause().equals("member-stopped"))
                    .allMatch(cause -> !cause.recovered() && cause.headline().endsWith(" stopped"));
            assertThat(incident.firstCause().cause()).isIn("member-restarted", "credentials-rejected");
            assertThat(incident.firstCause().next())
                    .contains("is running, but rejects the token that it accepted before");
        });
        return reports;
    }

    @Test
    void clientsAreKeptAwayFromARebuiltConsulServer() {
        Replayed run = Replayed.of("recordings/consul/second-cluster");

        assertThat(reportsSince(run, "2026-12-26T19:47:54Z"))
                .allMatch(incident -> incident.firstCause().next().contains("keep clients away"));
        assertThat(run.incidentAt(END).firstCause().cause()).isEqualTo("member-restarted");
    }

    @Test
    void nomadServersThatAllRejectTheTokenMayLackALeader() {
        Replayed run = Replayed.of("recordings/nomad/all-addresses-change");

        assertThat(reportsSince(run, "2026-12-26T20:00:23Z"))
                .allSatisfy(incident -> assertThat(incident.firstCause().next())
                        .contains("If no server has one", "addresses", "peers.json"));
        assertThat(run.healthAt(END)).isEqualTo(HealthStatus.NOT_READY);
    }
}
