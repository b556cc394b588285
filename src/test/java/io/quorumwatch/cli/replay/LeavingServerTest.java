package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeavingServerTest {

    @ParameterizedTest
    @CsvSource({"consul, 3, false", "nomad, 3, false", "consul, 5, true"})
    void isNotCountedAmongThoseThatRemain(String profile, int servers, boolean approved) {
        SignalCluster cluster = new SignalCluster("profile: " + profile, servers);
        cluster.members.forEach(member -> member.set("leaving", 0).set("bonds", servers - 1));
        cluster.run(60);
        assertThat(advice(cluster, "m1").safe()).isTrue();

        cluster.member(2).set("leaving", 1);
        cluster.run(2);

        assertThat(advice(cluster, "m1").safe()).isEqualTo(approved);
        assertThat(advice(cluster, "m2").safe()).as("the leaving server").isTrue();
        assertThat(cluster.watch.incidents()).isEmpty();
    }

    private static RestartAdvice advice(SignalCluster cluster, String member) {
        return RestartAdvice.of(cluster.watch.snapshot(), member, cluster.now);
    }
}
