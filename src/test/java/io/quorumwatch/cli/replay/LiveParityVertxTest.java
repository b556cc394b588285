package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.testing.Recording;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same readings give the same verdicts, incidents and health on the event bus and in a replay. */
@Tag("slow")
class LiveParityVertxTest {

    @ParameterizedTest
    @ValueSource(strings = {"etcd/leader-kill", "etcd/majority-stop", "mosaik/link-cut-3"})
    void liveAndReplayAgree(String name) throws Exception {
        Recording recording = Recording.of(name);
        ClusterConfig cluster = recording.clusters().get(0);
        Profiles profiles = Profiles.load();
        List<MemberReading> readings = new ArrayList<>();
        Replay replay = new Replay(List.of(cluster), profiles, Replay.Sight.PAGES);
        replay.showReadings(readings::add);
        Replayed replayed = Replayed.of(recording.directory(), replay);

        Profile profile = profiles.profile(cluster.profile());
        try (LiveEvaluation agent =
                new LiveEvaluation(WatchPlan.of(cluster, profile.voters(), profile.thresholds()), replayed.start())) {
            Replayed live = agent.evaluate(readings);

            assertThat(replayed.incidents()).isNotEmpty();
            assertThat(transitions(live)).isEqualTo(transitions(replayed));
            assertThat(openingsAndResolutions(live)).isEqualTo(openingsAndResolutions(replayed));
            assertThat(statuses(live)).isEqualTo(statuses(replayed));
        }
    }

    private static List<String> transitions(Replayed results) {
        return results.verdicts().stream()
                .filter(verdict -> verdict.state() != verdict.previous())
                .map(verdict -> verdict.topic() + " " + verdict.at() + " " + verdict.state() + " " + verdict.severity()
                        + " " + verdict.reason())
                .sorted()
                .toList();
    }

    /** The live agent batches changes that are a few milliseconds apart, so intermediate updates can differ. */
    private static List<String> openingsAndResolutions(Replayed results) {
        return results.incidents().stream()
                .filter(incident -> incident.state() != IncidentState.CHANGED)
                .map(incident -> incident.state() + " " + incident.severity() + " "
                        + incident.firstCause().cause())
                .toList();
    }

    /** Sampled halfway between scrapes. */
    private static List<HealthStatus> statuses(Replayed results) {
        return IntStream.range(1, 300)
                .mapToObj(second -> results.healthAt(second + 0.5))
                .toList();
    }
}
