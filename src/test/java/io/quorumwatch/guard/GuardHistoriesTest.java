package io.quorumwatch.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.guard.SimulatedKubernetes.Revision;
import io.quorumwatch.testing.Seeds;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the guard's promises over seeded histories of a {@link SimulatedCluster}, with learners, budgets, retries and reloads. */
@Tag("slow")
@ExtendWith(VertxExtension.class)
class GuardHistoriesTest {

    @TempDir
    private Path directory;

    private Random random;
    private SimulatedCluster cluster;
    private int size;

    static IntStream seeds() {
        return Seeds.first(2);
    }

    private void start(Vertx vertx, int seed) throws Exception {
        int voters = seed % 2 == 0 ? 3 : 5;
        int learners = seed / 2 % 2;
        random = new Random(seed);
        size = voters + learners;
        cluster = new SimulatedCluster(vertx, directory, voters, learners);
    }

    private void pass(int seconds) throws Exception {
        cluster.kubernetes.secondsToStop = 1 + random.nextInt(10);
        cluster.kubernetes.secondsToStart = 1 + random.nextInt(25);
        if (random.nextInt(20) == 0) {
            cluster.reload();
        }
        for (int i = 0; i < seconds; i++) {
            cluster.pass(1);
            assertThat(cluster.etcd.hasQuorum())
                    .as("quorum at %s", cluster.clock.wall())
                    .isTrue();
        }
    }

    /** Evicts in the same order every 5 s, until only the pods remain that a budget holds. */
    private void drain(Set<Integer> pods) throws Exception {
        for (int round = 0; !cluster.budget.containsAll(pods); round++) {
            assertThat(round).as("rounds with %s left", pods).isLessThan(30 * size);
            evictAll(pods);
            pass(5);
        }
    }

    private void evictAll(Set<Integer> pods) throws Exception {
        for (int pod : List.copyOf(pods)) {
            if (cluster.evict(pod).allowed() && !cluster.budget.contains(pod)) {
                pods.remove(pod);
            }
        }
    }

    private Set<Integer> allPods() {
        return IntStream.range(0, size).boxed().collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onAHealthyClusterRolloutsAndADrainFinishWithoutANotification(int seed, Vertx vertx) throws Exception {
        start(vertx, seed);
        for (int step = 3 * size - 1; step >= 0; step--) {
            int pod = step % size;
            for (int retry = 0; !cluster.delete(pod, "controller").allowed(); retry++) {
                assertThat(retry).as("%s", cluster.dryRun(pod)).isLessThan(30);
                pass(2);
            }
        }
        pass(40);
        drain(allPods());
        pass(180);

        assertThat(cluster.silences()).isEmpty();
        assertThat(cluster.unsilenced()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anOperatorThatTriesOnceUpgradesAndDeletesItsCluster(int seed, Vertx vertx) throws Exception {
        start(vertx, seed);
        ScriptedOperator operator = new ScriptedOperator(cluster, size, () -> pass(1));
        operator.upgrade();
        operator.upgrade();
        pass(180);
        assertThat(cluster.stalled()).isEmpty();

        new ScriptedOperator(cluster, size, () -> cluster.pass(1)).deleteCluster();
        assertThat(cluster.kubernetes.pods().result().path("items")).isEmpty();
        assertThat(cluster.reservations().active("kv", cluster.clock.wall())).isEmpty();
    }

    /** The drain asks first, and for the primary. */
    @ParameterizedTest
    @MethodSource("seeds")
    void anOperatorSwitchesOverDuringADrainOfAllItsPods(int seed, Vertx vertx) throws Exception {
        start(vertx, seed);
        cluster.kubernetes.cordoned = true;
        Set<Integer> pods = allPods();
        ScriptedOperator operator = new ScriptedOperator(cluster, size, () -> {
            pass(1);
            if (cluster.clock.wall().getEpochSecond() % 5 == 0) {
                evictAll(pods);
            }
        });
        pass(1);
        assertThat(cluster.evict(0).reason()).isEqualTo("disruption-budget");
        evictAll(pods);

        operator.movePrimary();
        drain(pods);
        assertThat(pods).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void podsThatABudgetHoldsNeverStarveTheOthers(int seed, Vertx vertx) throws Exception {
        start(vertx, seed);
        Set<Integer> pods = allPods();
        cluster.budget.addAll(List.of(0, 1, 2));
        for (int pod = 2; pod >= 0; pod--) {
            cluster.evict(pod);
            pass(21);
        }
        for (int pod = 2; pod >= 0; pod--) {
            cluster.budget.remove(pod);
            drain(pods);
        }

        assertThat(pods).isEmpty();
        assertThat(cluster.unsilenced()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noHistoryOfRequestsAndBadRevisionsLosesTheQuorum(int seed, Vertx vertx) throws Exception {
        start(vertx, seed);
        int approved = 0;
        for (int step = 0; step < 250; step++) {
            cluster.kubernetes.revision = random.nextBoolean()
                    ? Revision.SOUND
                    : List.of(Revision.values()).get(random.nextInt(4));
            cluster.budget.clear();
            cluster.budget.add(random.nextInt(size));
            int pod = random.nextInt(size);
            // Without this, hardly any replacement would get to start.
            if (cluster.kubernetes.status("etcd-" + pod).state() != Pod.State.STARTING) {
                Decision decision = random.nextBoolean() ? cluster.evict(pod) : cluster.delete(pod, "alice");
                approved += decision.kind() == Decision.Kind.PLANNED ? 1 : 0;
            }
            pass(random.nextInt(5));
        }

        assertThat(approved).isPositive();
    }
}
