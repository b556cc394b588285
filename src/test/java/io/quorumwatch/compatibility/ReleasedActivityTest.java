package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.disk.StateDirectories;
import io.quorumwatch.health.history.StatusFile;
import io.quorumwatch.health.history.StatusHistory;
import io.quorumwatch.incident.activity.ActivityFile;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.incident.activity.IncidentEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What 0.6.0 stored about the past of a cluster. */
class ReleasedActivityTest {

    private static final String INCIDENT = "kv-20261230T232718.732Z";
    private static final Instant STOPPED = Instant.parse("2026-12-30T23:28:20Z");

    @TempDir
    private Path journal;

    private void copy(String name) throws IOException {
        Files.createDirectories(journal.resolve(name).getParent());
        Files.copy(Released.file("e58e805a/journal/" + name), journal.resolve(name));
    }

    @Test
    void restoresTheAcknowledgementAndWhoWasNotified() throws IOException {
        copy("incidents/activity.json");
        IncidentActivity activity = new IncidentActivity();

        new ActivityFile(StateDirectories.of(journal), activity).sync();

        assertThat(activity.snapshot().acknowledgements()).singleElement().satisfies(acknowledgement -> {
            assertThat(acknowledgement.incident()).isEqualTo(INCIDENT);
            assertThat(acknowledgement.author()).isEqualTo("on-call");
            assertThat(acknowledgement.note()).isEqualTo("replacing the disk");
            assertThat(acknowledgement.lapsed()).isFalse();
        });
        assertThat(activity.eventsOf(INCIDENT))
                .extracting(IncidentEvent::detail)
                .contains("Firing (page)");
    }

    /** The cluster was down for 20, 110, 230 and 63 s. */
    @Test
    void restoresThirtyDaysOfAvailability() throws IOException {
        copy("history/status.json");
        StatusHistory history = new StatusHistory();

        new StatusFile(StateDirectories.of(journal), history).restore();

        assertThat(history.uptime("kv", Duration.ofDays(30), STOPPED))
                .isEqualTo(new StatusHistory.Uptime(2_587_747, 423, 3830));
        assertThat(history.uptime("kv", Duration.ofDays(1), STOPPED).downSeconds())
                .isEqualTo(63);
    }
}
