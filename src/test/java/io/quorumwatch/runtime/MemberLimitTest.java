package io.quorumwatch.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AgentConfig.AgentSettings;
import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MemberLimitTest {

    private Map<String, ClusterConfig> monitored = Map.of();
    private @Nullable String problem;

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

    /** Each string is a cluster and each letter a member. */
    private List<String> admit(int limit, String... clusters) {
        AgentConfig wanted = Records.agentConfig(
                new AgentSettings("test", null, limit, AllowedHosts.NONE),
                HttpSettings.DISABLED,
                new NotifySettings(List.of(), List.of()),
                IntStream.range(0, clusters.length)
                        .mapToObj(i -> TestClusters.of("c" + i, "etcd", Map.of(), clusters[i].split("")))
                        .toList());
        MemberLimit.Admission admission = MemberLimit.admit(wanted, monitored);
        List<ClusterConfig> admitted = admission.config().clusters();
        monitored = admitted.stream().collect(Collectors.toMap(ClusterConfig::name, cluster -> cluster));
        problem = admission.problem();
        return admitted.stream()
                .map(cluster ->
                        cluster.members().stream().map(MemberConfig::name).collect(Collectors.joining()))
                .toList();
    }
}
