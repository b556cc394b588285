package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member readiness and the impact of incidents in recordings of real clusters. Times are seconds since the first scrape. */
@Tag("simulation")
class MemberReadinessTest {

    private static final Profiles PROFILES = Profiles.load();

    /** Each period starts 15 s after the fault and ends with it. The other members serve throughout. */
    @ParameterizedTest
    @CsvSource({
        "recordings/etcd/peer-port-inbound, m1, 32, 64, unhealthy",
        "recordings/etcd/leader-disk-stall, m0, 32, 123, stalled",
        "recordings/etcd/defrag, m2, 21, 45, stalled",
        "recordings/etcd/leader-kill, m2, 39, 68, down",
        "recordings/etcd/leader-pause, m2, 36, 40, down",
        "recordings/mosaik/leader-kill-5, server-5, 45, 79, down"
    })
    void onlyTheFaultyMemberStopsServing(String recording, String faulty, int from, int to, String reason) {
        Path directory = Path.of("src/test/resources", recording);
        Path own = directory.resolve(RecordingFiles.CONFIG);
        Replay replay = new Replay(
                TestClusters.load(Files.exists(own) ? own : directory.resolveSibling(RecordingFiles.CONFIG)),
                PROFILES,
                Replay.Sight.ALL);
        List<ClusterState> states = new ArrayList<>();
        replay.showStates(states::add);
        Replayed replayed = Replayed.of(directory, replay);

        Set<String> during = new HashSet<>();
        Set<String> others = new HashSet<>();
        for (ClusterState state : states) {
            MemberReading reading = state.reading();
            double second = replayed.secondOf(reading.answeredAt());
            String label = state.serving(reading.member(), reading.answeredAt()).label();
            if (!reading.member().equals(faulty) && second > 10) {
                others.add(label);
            } else if (second >= from && second <= to) {
                during.add(label);
            }
        }
        assertThat(during).containsExactly(reason);
        assertThat(others).containsExactly("serving");
        ClusterState last = states.get(states.size() - 1);
        assertThat(last.serving(faulty, last.reading().answeredAt()).serves()).isTrue();
    }

    @Test
    void theImpactFollowsAGrowingPartition() {
        Replayed replayed = Replayed.of("recordings/etcd/three-way-partition");

        assertThat(replayed.incidentAt(80).impact().describe("kv"))
                .isEqualTo("kv is serving. Not serving: m2 (cut off).");
        assertThat(replayed.incidentAt(100).impact().service()).isEqualTo(Impact.Service.UNKNOWN);
        assertThat(replayed.incidentAt(140).impact().describe("kv"))
                .isEqualTo("kv is not serving. Not serving: m0 (no leader), m1 (no leader) and m2 (no leader).");
    }

    @Test
    void aFlappingMemberIsOneIncident() {
        assertThat(Replayed.of("recordings/etcd/flapping-restart").incidents().stream()
                        .map(Incident::id)
                        .distinct())
                .hasSize(1);
    }
}
