package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Situation;
import io.quorumwatch.state.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader m0 counts the writes that reach it: Vault in a counter, and the others in a summary of the last finished 10 s. */
class StuckWritesTest {

    private SignalCluster cluster;
    private boolean summarizes;
    private int second;
    private int index = 100;
    private int attempts;
    private int attemptsBeforePeriod;

    @ParameterizedTest
    @ValueSource(strings = {"nomad", "consul", "vault"})
    void writesThatNeverCommitAreAnOutageUntilTheIndexMoves(String profile) {
        start(profile);

        assertThat(run(44, any -> true, any -> false)).last().matches(Service::fails);
        assertThat(run(20, any -> false, any -> false))
                .as("clients have given up")
                .allMatch(Service::fails);
        assertThat(cluster.hasPaged()).isTrue();
        assertThat(Situation.of(cluster.incident()).get(0).cause()).isEqualTo("writes-stuck");
        assertThat(cluster.watch.clusterState().readiness("m1", cluster.now).ready())
                .isFalse();

        assertThat(run(10, any -> true, any -> true)).last().matches(Service::serves);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nomad", "consul", "vault"})
    void aNewLeaderEndsTheOutage(String profile) {
        start(profile);
        assertThat(run(50, any -> true, any -> false)).last().matches(Service::fails);

        cluster.member(0).set("leads", 0).set("term", 2);
        cluster.member(1).set("leads", 1).set("term", 2);

        assertThat(run(20, any -> false, any -> false)).last().matches(Service::serves);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nomad", "consul", "vault"})
    void theLastWritesBeforeAnIdleTimeAreNoOutage(String profile) {
        start(profile);

        assertThat(run(120, any -> false, any -> false)).allMatch(Service::serves);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nomad", "consul", "vault"})
    void oneRejectedWriteIsNoOutage(String profile) {
        start(profile);

        assertThat(run(120, at -> at == 80, any -> false)).allMatch(Service::serves);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nomad", "consul", "vault"})
    void aSlowLeaderThatStillCommitsIsNoOutage(String profile) {
        start(profile);

        assertThat(run(120, any -> true, at -> at % 16 == 0)).allMatch(Service::serves);
    }

    private void start(String profile) {
        cluster = new SignalCluster("profile: " + profile, 3);
        summarizes = !profile.equals("vault");
        assertThat(run(30, any -> true, any -> true)).last().matches(Service::serves);
    }

    /** Each predicate gets the time in seconds, which advances by two. */
    private List<Service> run(int seconds, IntPredicate writes, IntPredicate commits) {
        List<Service> services = new ArrayList<>();
        for (int end = second + seconds; second < end; second += 2) {
            if (summarizes && second % 10 == 0) {
                cluster.member(0)
                        .set("write-attempts", attempts - attemptsBeforePeriod)
                        .set("write-attempts-period", second - 10);
                attemptsBeforePeriod = attempts;
            }
            attempts += writes.test(second) ? 1 : 0;
            index += commits.test(second) ? 1 : 0;
            if (!summarizes) {
                cluster.member(0).set("write-attempts", attempts);
            }
            cluster.members.forEach(member -> member.set("commit-index", index).set("applied-index", index));
            services.addAll(cluster.run(2));
        }
        return services;
    }
}
