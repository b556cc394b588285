package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every new connection to the recorded cluster fails from second 26, while scrapes work. */
@Tag("simulation")
class FailingConnectionsTest {

    @TempDir
    Path directory;

    @Test
    void commitsChangeOnlyTheText() throws IOException {
        Replayed idle = replay(true, 20);
        Replayed committing = replay(true, 40);

        assertThat(idle.incidentAt(48).summary())
                .startsWith("kv may not be serving: new connections")
                .doesNotContain("committed");
        assertThat(committing.incidentAt(48).summary())
                .startsWith("kv may not be serving: new connections")
                .contains("Writes have still committed");
        assertThat(firstPage(committing)).isBeforeOrEqualTo(firstPage(idle));
        assertThat(committing.healthAt(48)).isEqualTo(idle.healthAt(48));
        assertThat(committing.incidentAt(48).impact())
                .isEqualTo(idle.incidentAt(48).impact());
    }

    @Test
    void anInvalidCertificateIsAnOutageDespiteCommits() throws IOException {
        assertThat(replay(false, 40).incidentAt(48).summary()).startsWith("kv is down: new connections");
    }

    private Replayed replay(boolean timesOut, long commitsUntil) throws IOException {
        EditedRecording recording = new EditedRecording("etcd/not-yet-valid").freeze(50, 50);
        return recording
                .edit(scrape -> {
                    long index = 1000 + Math.min(commitsUntil, (long) recording.secondOf(scrape));
                    String counters = "(?m)^(etcd_server_proposals_(committed|applied)_total) .*$";
                    scrape.put("body", scrape.getString("body").replaceAll(counters, "$1 " + index));
                    JsonObject probe = scrape.getJsonObject("probe");
                    if (timesOut && probe != null && probe.containsKey("cause")) {
                        probe.put("error", "timeout").remove("cause");
                    }
                })
                .replay(directory);
    }

    private static Instant firstPage(Replayed run) {
        return run.incidents().stream()
                .filter(incident -> incident.severity().pages())
                .map(Incident::at)
                .findFirst()
                .orElseThrow();
    }
}
