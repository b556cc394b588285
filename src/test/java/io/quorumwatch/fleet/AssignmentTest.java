package io.quorumwatch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssignmentTest {

    private static List<String> owners(ClusterSpec spec, String... agents) {
        Map<String, AgentStatus> live = new HashMap<>();
        SortedMap<String, ClusterSpec> specs = new TreeMap<>();
        for (String agent : agents) {
            live.put(agent, new AgentStatus("test", false, false, Set.of(), Map.of()));
            specs.put(agent, spec);
        }
        return Assignment.of(live, specs, 2).owners();
    }

    @Test
    void sharesAreEvenAndANewAgentMovesOnlyItsOwn() {
        Map<String, Integer> shares = new HashMap<>();
        for (int i = 0; i < 300; i++) {
            ClusterSpec spec = new ClusterSpec("kv-" + i, Set.of(), true, "", Set.of());
            List<String> before = owners(spec, "a", "b", "c");
            before.forEach(agent -> shares.merge(agent, 1, Integer::sum));
            assertThat(owners(spec, "a", "b", "c", "d")).isSubsetOf(before.get(0), before.get(1), "d");
        }
        assertThat(shares.values())
                .hasSize(3)
                .allSatisfy(share -> assertThat(share).isBetween(160, 240));
    }

    @Test
    void aPinnedClusterMovesOnlyWhileItsAgentsAreGone() {
        ClusterSpec spec = new ClusterSpec("kv", Set.of("c"), true, "", Set.of());
        assertThat(owners(spec, "a", "b", "c")).containsExactly("c");
        assertThat(owners(spec, "a", "b")).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void aUniverseSharesItsGroupAndPins(@TempDir Path directory) throws IOException {
        AgentConfig config = TestClusters.loadAll(Files.writeString(directory.resolve("quorumwatch.yaml"), """
                fleet: {listen: "127.0.0.1:5701", peers: ["127.0.0.1:5701"]}
                clusters:
                  - {name: x, profile: mosaik, agents: [c], members: [{name: m, metrics: "http://127.0.0.1:1"}]}
                  - {name: y, profile: mosaik, members: [{name: m, metrics: "http://127.0.0.1:2"}]}
                  - {name: kv, profile: etcd, members: [{name: m, metrics: "http://127.0.0.1:3"}]}
                """));
        Profiles profiles = Profiles.load();
        List<WatchPlan> plans = config.clusters().stream()
                .map(each -> WatchPlan.of(
                        each,
                        profiles.profile(each).voters(),
                        profiles.profile(each).thresholds()))
                .toList();

        Map<String, ClusterSpec> specs = SharedConfig.of(config, 2, plans).clusters();

        assertThat(specs.get("y").group()).isEqualTo(specs.get("x").group());
        assertThat(specs.get("y").pinnedTo()).containsExactly("c");
        assertThat(specs.get("kv").group()).isEqualTo("kv");
        assertThat(specs.get("kv").pinnedTo()).isEmpty();
    }
}
