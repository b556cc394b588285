package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nodes of a modelled Netsy degrade at random, and a script without a reservation restarts whichever of them is approved. */
@Tag("simulation")
class NetsyRepairHistoriesTest {

    private static final int SECONDS_TO_LOAD = 1;

    private NetsyWatch watch;

    static IntStream seeds() {
        return Seeds.first(6);
    }

    private void pass(int seconds) {
        watch.watchFor(Duration.ofSeconds(seconds));
    }

    private RestartAdvice advice(String node) {
        Incident incident = watch.incidents().stream().reduce((a, b) -> b).orElse(null);
        Instant now = watch.clusterState().reading().answeredAt();
        return RestartAdvice.of(watch.snapshot(), node, now, Instant.MIN, DcsHealth.UNKNOWN, incident);
    }

    /** Starts a cluster, and returns at least two of its nodes, without the Elector. */
    private List<String> pickSome(Random random) {
        watch = new NetsyWatch(random.nextBoolean() ? 3 : 5);
        pass(20);
        List<String> nodes = new ArrayList<>(watch.cluster().names());
        nodes.remove(watch.cluster().elector());
        Collections.shuffle(nodes, random);
        return new ArrayList<>(nodes.subList(0, 2 + random.nextInt(nodes.size() - 1)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void repairsRunOneAtATimeAndAllFinish(int seed) {
        Random random = new Random(seed);
        List<String> degraded = pickSome(random);
        watch.cluster().stepDown(watch.cluster().primary());
        degraded.forEach(watch.cluster()::degrade);

        for (int second = 0; !degraded.isEmpty(); second++) {
            assertThat(second).as("%s", advice(degraded.get(0))).isLessThan(300);
            pass(1);
            String node = degraded.get(random.nextInt(degraded.size()));
            if (advice(node).safe()) {
                degraded.remove(node);
                watch.cluster().kill(node);
                assertNoneIsApproved(degraded, 1 + random.nextInt(25));
                watch.cluster().start(node);
                assertNoneIsApproved(degraded, SECONDS_TO_LOAD);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noDegradedNodeIsApprovedWhileObjectStorageLacksRecords(int seed) {
        Random random = new Random(seed);
        List<String> degraded = pickSome(random);
        String primary = watch.cluster().primary();
        exportWrites(primary, "async", "error");
        pass(2);
        exportWrites(primary, "sync", "success");
        watch.cluster().stepDown(primary);
        pass(1 + random.nextInt(10));
        degraded.forEach(watch.cluster()::degrade);

        assertNoneIsApproved(degraded, 100);
        watch.cluster().kill(degraded.get(0));
        assertNoneIsApproved(degraded, 40);
    }

    private void assertNoneIsApproved(List<String> nodes, int seconds) {
        for (int second = 0; second < seconds; second++) {
            pass(1);
            assertThat(nodes).extracting(this::advice).noneMatch(RestartAdvice::safe);
        }
    }

    private void exportWrites(String node, String mode, String result) {
        String series =
                "netsy_object_storage_writes_total{kind=\"chunk\",mode=\"%s\",result=\"%s\"}".formatted(mode, result);
        watch.cluster().export(node, series, 1, 0);
    }
}
