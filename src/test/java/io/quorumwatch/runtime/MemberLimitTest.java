package io.quorumwatch.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AgentConfig.AgentSettings;
import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.internal.HeapRoom;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MemberLimitTest {

    private Map<String, ClusterConfig> monitored = Map.of();
    private @Nullable String problem;
    private long heapBytes = 1L << 30;

    @Test
    void admitsExactlyTheLimit() {
        assertThat(admit(5, "abc", "de")).containsExactly("abc", "de");
        assertThat(problem).isNull();
    }

    @Test
    void refusesAClusterAsAWholeAndAdmitsALaterOneThatFits() {
        assertThat(admit(5, "abc", "def", "g")).containsExactly("abc", "", "g");
        assertThat(problem).isEqualTo("agent.max-members is 5; not monitoring 3 of 7 members, in c1");
    }

    @Test
    void growthNeverEvictsMonitoredMembers() {
        assertThat(admit(5, "ab", "cde")).containsExactly("ab", "cde");
        assertThat(admit(5, "xyab", "cde")).containsExactly("ab", "cde");
    }

    @Test
    void aReplacementKeepsTheShareOfItsCluster() {
        assertThat(admit(4, "a", "bcd")).containsExactly("a", "bcd");
        assertThat(admit(4, "ax", "bcy")).containsExactly("a", "bcy");
    }

    @Test
    void admitsRefusedMembersWhenOthersLeave() {
        assertThat(admit(4, "abc", "def")).containsExactly("abc", "");
        assertThat(admit(4, "a", "def")).containsExactly("a", "def");
        assertThat(problem).isNull();
    }

    @Test
    void aLowerLimitDropsTheLastClusters() {
        assertThat(admit(6, "abc", "def")).containsExactly("abc", "def");
        assertThat(admit(4, "abc", "def")).containsExactly("abc", "");
    }

    @Test
    void theHeapLimitsOnlyWhatDiscoveryAdds() {
        heapBytes = LongStream.iterate(0, bytes -> bytes + 1024)
                .filter(bytes -> !HeapRoom.isExhaustedBy(5, bytes))
                .findFirst()
                .orElseThrow();

        assertThat(admit(100, "ABC", "DE", "fgh")).containsExactly("", "DE", "fgh");
        assertThat(problem).startsWith("the heap is too small, and needs -Xmx").endsWith("3 of 8 members, in c0");

        assertThat(admit(100, "DE", "DX", "fghijkl")).containsExactly("", "DX", "fghijkl");
        assertThat(admit(100, "abcdefgh")).containsExactly("abcdefgh");
        assertThat(problem).isNull();
    }

    /** A cluster in capitals is discovered. */
    private static ClusterConfig cluster(String name, String members) {
        ClusterConfig cluster = TestClusters.of(name, "etcd", Map.of(), members.split("", 0));
        DiscoverConfig file = new DiscoverConfig(
                List.of("targets.json"), Path.of(""), null, "SRV", 0, MemberConfig.Access.PLAIN, false, null, null);
        return new ClusterConfig(
                name,
                cluster.profile(),
                cluster.pollEvery(),
                cluster.scrapeTimeout(),
                cluster.critical(),
                cluster.parameters(),
                cluster.thresholds(),
                cluster.members(),
                Character.isUpperCase(members.charAt(0)) ? file : null);
    }

    /** Each string is a cluster and each letter a member. */
    private List<String> admit(int limit, String... clusters) {
        AgentConfig wanted = Records.agentConfig(
                new AgentSettings("test", null, limit, AllowedHosts.NONE),
                HttpSettings.DISABLED,
                new NotifySettings(List.of(), List.of()),
                IntStream.range(0, clusters.length)
                        .mapToObj(i -> cluster("c" + i, clusters[i]))
                        .toList());
        MemberLimit.Admission admission = MemberLimit.admit(wanted, monitored, heapBytes);
        List<ClusterConfig> admitted = admission.config().clusters();
        monitored = admitted.stream().collect(Collectors.toMap(ClusterConfig::name, cluster -> cluster));
        problem = admission.problem();
        return admitted.stream()
                .map(cluster ->
                        cluster.members().stream().map(MemberConfig::name).collect(Collectors.joining()))
                .toList();
    }
}
