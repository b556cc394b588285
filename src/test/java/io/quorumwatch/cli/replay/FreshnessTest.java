package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A stale value never proves a second leader, lag or lost history, and a real lag still shows through it. */
@Tag("simulation")
class FreshnessTest {

    private static final String STALE = StarCluster.PROFILE
            .replace("field: /state, equals: Leader}", "field: /led_lately, expires-after: 60s}")
            .replace("field: /index}", "field: /slow_index, refreshed-every: 10s}");

    private static final String WITH_TERM =
            STALE.replace("signals:\n", "signals:\n  term: [{request: self, field: /term}]\n");

    private static final String TABLE_ONLY = StarCluster.PROFILE
            .replaceFirst("  commit-index:.*\n", "")
            .replace("healthy: /healthy", "index: /index, refreshed-every: 10s");

    static Stream<String> profiles() {
        return Stream.of(STALE, WITH_TERM, TABLE_ONLY);
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void leaderTransfersAtRandomTimesRaiseNothing(String profile) {
        for (long seed = 0; seed < 4; seed++) {
            Random random = new Random(seed);
            StarCluster cluster = new StarCluster(profile, 3, 3, seed);
            for (int i = 0; i < 8; i++) {
                cluster.run(5 + random.nextInt(150));
                cluster.transferLeadership();
            }
            cluster.run(70);

            assertThat(cluster.watch.fired()).as("seed %d", seed).isSubsetOf("leader-churn");
            assertThat(cluster.watch.clusterState().leaders(cluster.now())).containsExactly(cluster.leader.name);
        }
    }

    @Test
    void theSameValuesMisleadIfTheyAreNotDeclaredStale() {
        StarCluster cluster = new StarCluster(STALE.replaceAll(", (expires-after|refreshed-every): \\w+", ""), 3, 3, 1);
        cluster.run(40);
        cluster.transferLeadership();
        cluster.run(70);

        assertThat(cluster.watch.fired()).contains("leader-multiple", "member-lagging");
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void aRealLagIsFound(String profile) {
        StarCluster cluster = new StarCluster(profile, 3, 3, 1);
        cluster.run(40);
        StarCluster.Member slow = cluster.anyFollower();
        slow.stuck = true;
        cluster.run(35);
        assertThat(cluster.watch.firedAbout("member-lagging")).containsExactly(slow.name);

        slow.stuck = false;
        cluster.run(60);
        assertThat(cluster.watch.firing()).isEmpty();
    }
}
