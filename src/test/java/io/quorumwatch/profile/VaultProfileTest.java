package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.cli.replay.HealthChange;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replays recordings of three real Vault 2.0.1 nodes against the example profile. */
@Tag("simulation")
class VaultProfileTest {

    private static final Path RECORDINGS = Path.of("src/test/resources/recordings/vault");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            killed-leader   | AFFECTED  | member-stopped node-sealed | member-down quorum-margin node-sealed autopilot-unhealthy no-failure-tolerance
            paused-follower | AFFECTED  | member-frozen  | member-down no-failure-tolerance autopilot-unhealthy
            lost-majority   | NOT_READY | member-stopped | member-down quorum-lost
            """)
    void reportsTheFaultAndTheRecovery(String name, HealthStatus worst, String causes, String conditions)
            throws IOException {
        Path recording = RECORDINGS.resolve(name);
        Instant fault = Instant.parse(new JsonObject(
                        Files.readAllLines(recording.resolve("faults.jsonl")).get(0))
                .getString("at"));
        List<HealthChange> health = new ArrayList<>();
        List<Verdict> fired = new ArrayList<>();
        List<Incident> incidents = new ArrayList<>();
        Replay replay = new Replay(
                TestClusters.load(recording.resolve("quorumwatch.yaml")), Profiles.load(), Replay.Sight.PAGES);
        replay.showHealth(health::add);
        replay.play(recording, message -> {
            if (message instanceof Verdict verdict && verdict.firing()) {
                fired.add(verdict);
            } else if (message instanceof Incident incident) {
                incidents.add(incident);
            }
        });

        assertThat(fired).extracting(Verdict::condition).containsOnly(conditions.split(" "));
        assertThat(fired).allMatch(verdict -> verdict.at().isAfter(fault));
        assertThat(fired.stream().anyMatch(verdict -> verdict.severity().pages()))
                .isEqualTo(worst == HealthStatus.NOT_READY);
        assertThat(health)
                .filteredOn(change -> change.at().isBefore(fault))
                .extracting(HealthChange::status)
                .endsWith(HealthStatus.READY);
        assertThat(health)
                .filteredOn(change -> change.at().isAfter(fault))
                .extracting(HealthChange::status)
                .contains(worst)
                .isSubsetOf(HealthStatus.READY, HealthStatus.AFFECTED, worst)
                .endsWith(HealthStatus.READY);
        String[] expected = causes.split(" ");
        Incident last = incidents.get(incidents.size() - 1);
        assertThat(last.resolved()).isTrue();
        assertThat(last.causes().stream().limit(expected.length).map(RankedCause::cause))
                .containsExactlyInAnyOrder(expected);
    }
}
