package io.quorumwatch.lab;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays the scenarios of {@link MembershipLab}, as recorded on real servers. */
@ParameterizedClass
@ValueSource(strings = {"etcd", "nomad"})
@Tag("simulation")
class MembershipRecordingsTest {

    /** The agent has seen the cluster serving by this second, and no scenario has begun. */
    private static final double SETTLED = 8;

    @Parameter
    private String system;

    @Test
    void threeSilencedRollingRestartsRaiseNothingUnplanned() throws IOException {
        String name = "three-rolling-restarts";
        List<Maintenance> restarts = stops(name).stream()
                .map(stop -> new Maintenance(
                        Set.of(name),
                        Set.of(stop.getString("member")),
                        Instant.ofEpochMilli(stop.getLong("from")),
                        Instant.ofEpochMilli(stop.getLong("until")).plusSeconds(120),
                        false,
                        null,
                        true))
                .toList();
        Replay replay = new Replay(
                TestClusters.loadAll(directory(name).resolve("quorumwatch.yaml"))
                        .clusters(),
                Profiles.load(),
                Replay.Sight.ALL);
        replay.declare(restarts);
        Replayed run = Replayed.of(directory(name), replay);

        assertThat(restarts).hasSize(9);
        assertThat(run.fired()).contains("member-down").doesNotContain("crash-loop");
        assertThat(run.incidents()).flatExtracting(Incident::conditions).noneMatch(IncidentCondition::unplanned);
    }

    @Test
    void followingTheMemberListSurvivesTheReplacementOfEveryNode() {
        Replayed run = Replayed.of(directory("replace-all-followed"));

        assertThat(run.incidents()).noneMatch(incident -> incident.severity().pages());
        assertThat(run.healthBetween(SETTLED, END)).doesNotContain(HealthStatus.NOT_READY);
        assertThat(run.healthAt(END)).isEqualTo(HealthStatus.READY);
    }

    @Test
    void aFixedConfigurationIsCalledOutdatedAfterTheReplacementOfEveryNode() {
        Replayed run = Replayed.of(directory("replace-all-unfollowed"));

        assertThat(run.fired()).contains("voter-unwatched").doesNotContain("quorum-lost");
        assertThat(run.incidentAt(END).firstCause().cause()).isEqualTo("configuration-outdated");
    }

    @Test
    void growingToFiveWarnsUntilTheClusterShrinksAgain() {
        Replayed run = Replayed.of(directory("grow-and-shrink"));

        assertThat(run.fired()).contains("voter-unwatched");
        assertThat(run.firingAt(END)).isEmpty();
        assertThat(run.incidents()).noneMatch(incident -> incident.severity().pages());
        assertThat(run.healthBetween(SETTLED, END)).doesNotContain(HealthStatus.NOT_READY);
    }

    @Test
    void aMajorityThatDiesAndLeavesDiscoveryPages() throws IOException {
        String name = "majority-leaves-discovery";
        Instant lost = Instant.ofEpochMilli(stops(name).get(1).getLong("from"));
        Replayed run = Replayed.of(directory(name));

        assertThat(run.firstFiring("quorum-lost").severity().pages()).isTrue();
        assertThat(run.firstFiring("quorum-lost").at()).isBetween(lost, lost.plus(MembershipLab.QUORUM_PAGE));
        assertThat(run.healthAt(END)).isEqualTo(HealthStatus.NOT_READY);
    }

    private Path directory(String scenario) {
        return Path.of("src", "test", "resources", "recordings", system, scenario);
    }

    private List<JsonObject> stops(String scenario) throws IOException {
        return new JsonArray(Files.readString(directory(scenario).resolve(MembershipLab.STOPS)))
                .stream().map(JsonObject.class::cast).toList();
    }
}
