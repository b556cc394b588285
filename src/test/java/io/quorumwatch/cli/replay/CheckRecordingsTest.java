package io.quorumwatch.cli.replay;

import static io.quorumwatch.bus.HealthStatus.NOT_READY;
import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What failing client checks mean in recordings of real servers. They predate typed faults, so no error is recognized. */
@Tag("simulation")
class CheckRecordingsTest {

    @Test
    void aCheckThatIsLockedOutWarnsAndQuotesTheServer() {
        Replayed run = Replayed.of("recordings/patroni/pg-hba");
        Incident incident = run.incidentAt(70);

        assertThat(run.healthBetween(1, END)).doesNotContain(NOT_READY);
        assertThat(incident.severity()).isEqualTo(Severity.WARNING);
        assertThat(incident.firstCause().next()).contains("no pg_hba.conf entry", "Clients may be affected too");
        assertThat(incident.impact().service()).isEqualTo(Impact.Service.UNKNOWN);
        assertThat(run.adviceAt(70, "pg-1").safe()).isTrue();
    }

    /** The write check never passes. From second 47 the login check is rejected too, while the application writes. */
    @Test
    void aPoolerThatRejectsOnlyTheAgentIsNoOutage() {
        Replayed run = Replayed.of("recordings/patroni/pgbouncer");

        assertThat(run.healthBetween(1, END)).doesNotContain(NOT_READY);
        assertThat(run.incidents()).noneMatch(incident -> incident.severity().pages());
        assertThat(run.incidentAt(20).firstCause().next())
                .contains("has never passed", "unsupported startup parameter");
        assertThat(run.incidentAt(60).firstCause().next()).contains("Other clients write through pg-2", "SSL required");
    }

    @Test
    void aReadOnlyPrimaryPagesWithoutBlamingItsDisk() {
        Incident incident = Replayed.of("recordings/patroni/read-only").incidentAt(50);

        assertThat(incident.severity()).isEqualTo(Severity.PAGE);
        assertThat(incident.firstCause().next())
                .contains("read-only transaction")
                .doesNotContain("disk");
    }

    @Test
    void aConfigurationWithoutTheWriteCheckIgnoresItsRecordedResults(@TempDir Path directory) throws IOException {
        Path recording = Path.of("src/test/resources/recordings/patroni/read-only");
        Path config = Files.writeString(
                directory.resolve(RecordingFiles.CONFIG),
                Files.readString(recording.resolve(RecordingFiles.CONFIG)).replaceAll("(?m)^ +write-check: .*\n", ""));

        assertThat(Replayed.of(recording, new Replay(TestClusters.load(config), Profiles.load(), Replay.Sight.PAGES))
                        .incidents())
                .isEmpty();
    }

    @Test
    void followersWhoseReadsTimeOutDoNotServeAlthoughRaftAdvances() {
        Replayed run = Replayed.of("recordings/consul/leader-gossip-blocked");

        assertThat(run.incidentAt(60).impact().members()).containsOnlyKeys("consul-1", "consul-2");
        assertThat(run.incidentAt(60).firstCause().next()).contains("no response within 5 s");
        assertThat(run.healthBetween(5, END)).doesNotContain(NOT_READY);
    }
}
