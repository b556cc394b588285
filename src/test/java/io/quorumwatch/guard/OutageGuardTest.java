package io.quorumwatch.guard;

import static io.quorumwatch.guard.ClusterModel.Behaviour.DEAD;
import static io.quorumwatch.guard.ClusterModel.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartFacts;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restart advice and the guard on a {@link SimulatedCluster} that has no quorum. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class OutageGuardTest {

    private static final String STATEFUL_SET = "system:serviceaccount:kube-system:statefulset-controller";

    @TempDir
    private Path directory;

    private SimulatedCluster cluster;

    static IntStream seeds() {
        return Seeds.first(4);
    }

    private RestartFacts advice(int member) throws Exception {
        return Waiting.await(cluster.facts("kv", "etcd-" + member));
    }

    @Test
    void aSurvivorThatRestartedRecentlyIsProtected(Vertx vertx) throws Exception {
        cluster = new SimulatedCluster(vertx, directory, 3, 0);
        cluster.etcd.server(0).start(SOUND, cluster.clock.wall());
        cluster.pass(20);
        cluster.etcd.server(1).behaviour = DEAD;
        cluster.etcd.server(2).behaviour = DEAD;
        cluster.pass(130);

        assertThat(advice(0).safe()).isFalse();
        assertThat(advice(0).explanation())
                .contains("cannot tell whether a restart of etcd-0 helps", "snapshot save", "the last copy");
        assertThat(cluster.evict(0).allowed()).isFalse();
    }

    @Test
    void onlyARolloutTakesTheLastMemberThatAnswersReads(Vertx vertx) throws Exception {
        cluster = new SimulatedCluster(vertx, directory, 3, 0);
        IntStream.range(0, 3).forEach(member -> cluster.etcd.server(member).lostLeader = true);
        cluster.pass(80);
        for (int member = 0; member < 2; member++) {
            assertThat(cluster.dryRun(member).reason()).isEqualTo("serves-nobody");
            cluster.etcd.server(member).start(SOUND, cluster.clock.wall());
            cluster.pass(70);
        }

        assertThat(cluster.evict(2).reason()).isEqualTo("last-reader");
        assertThat(cluster.delete(2, "alice").reason()).isEqualTo("last-reader");
        assertThat(cluster.delete(2, "system:serviceaccount:kube-system:node-controller")
                        .reason())
                .isEqualTo("last-reader");
        assertThat(cluster.delete(2, STATEFUL_SET).reason()).isEqualTo("serves-nobody");
    }

    /** A script without a reservation restarts whichever member is approved. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aFrozenMajorityIsRestartedInTurnAndNoSurvivorIs(int seed, Vertx vertx) throws Exception {
        Random random = new Random(seed);
        int size = seed % 2 == 0 ? 3 : 5;
        cluster = new SimulatedCluster(vertx, directory, size, 0);
        List<Integer> members = new ArrayList<>(IntStream.range(0, size).boxed().toList());
        Collections.shuffle(members, random);
        int lost = size / 2 + 1 + random.nextInt(size / 2);
        List<Integer> frozen = new ArrayList<>(members.subList(0, lost));
        cluster.etcd.server(members.get(size - 1)).start(SOUND, cluster.clock.wall());
        cluster.pass(5 + random.nextInt(30));
        frozen.forEach(member -> cluster.etcd.server(member).behaviour = DEAD);
        cluster.pass(10);

        for (int second = 0; !cluster.etcd.hasQuorum(); second++) {
            assertThat(second).as("%s", advice(frozen.get(0))).isLessThan(200);
            Integer member = members.get(random.nextInt(size));
            if (advice(member).safe()) {
                assertThat(frozen.remove(member)).as("%s", advice(member)).isTrue();
                cluster.etcd.server(member).stop();
                for (int down = 1 + random.nextInt(25); down > 0; down--) {
                    cluster.pass(1);
                    for (int other : frozen) {
                        assertThat(advice(other).safe()).as("%s", advice(other)).isFalse();
                    }
                }
                cluster.etcd.server(member).start(SOUND, cluster.clock.wall());
            }
            cluster.pass(1);
        }
    }
}
