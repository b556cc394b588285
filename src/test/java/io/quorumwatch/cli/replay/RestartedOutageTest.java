package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An agent that restarts during an outage never saw the stopped members run. */
class RestartedOutageTest {

    @Test
    void theStepAndTheTimesSurvive() throws IOException {
        Path recording = Path.of("src/test/resources/recordings/etcd/kill-majority");
        Replayed undisturbed = Replayed.of("recordings/etcd/kill-majority");
        Replay replay = new Replay(
                TestClusters.loadAll(recording.resolve(RecordingFiles.CONFIG)).clusters(),
                Profiles.load(),
                Replay.Sight.PAGES);
        Instant restart = undisturbed.start().plusSeconds(28);
        Incident before = undisturbed.incidentAt(28);
        List<Incident> after = new ArrayList<>();
        replay.restartAt(restart);
        replay.play(recording, message -> {
            if (message instanceof Incident incident
                    && incident.at().isAfter(restart)
                    && incident.at().isBefore(restart.plusSeconds(35))) {
                after.add(incident);
            }
        });

        assertThat(times(before)).hasSize(2);
        assertThat(after).isNotEmpty().allSatisfy(incident -> {
            assertThat(incident.firstCause().firstStep())
                    .isEqualTo(before.firstCause().firstStep());
            assertThat(times(incident)).isEqualTo(times(before));
        });
    }

    private static List<IncidentFact> times(Incident incident) {
        return incident.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.OUTAGE || fact.kind() == IncidentFact.Kind.REFUSING)
                .toList();
    }
}
