package io.quorumwatch.profile.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.testing.Looks;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No fsync, however slow, makes a data-loss condition fire, and real losses still do. */
@Tag("simulation")
public class DataLossPromiseTest {

    private static final List<String> DATA_LOSS =
            List.of("history-rewritten", "history-diverging", "history-lost", "revision-diverged");

    /** The recordings in which data was lost or differs. */
    private static final Map<String, String> REAL_LOSSES = Map.of(
            "empty-leader",
            "history-lost",
            "revision-divergence",
            "revision-diverged",
            "old-members-return",
            "history-diverging",
            "restored-apart",
            "history-diverging",
            "restored-on-one-host",
            "history-diverging",
            "power-cut-restored",
            "history-lost");

    /** 98 and 118 have rare cases: batches that are half applied several times in a row, and two leaders that take turns. */
    static IntStream seeds() {
        return IntStream.concat(IntStream.of(98, 118), IntStream.range(0, Seeds.count(12)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void slowDisksElectionsAndRestartsLoseNothing(int seed) {
        Random random = new Random(seed * 7919L);
        int size = seed % 2 == 0 ? 3 : 5;
        ClusterConfig config = TestClusters.of(
                "kv",
                "etcd",
                Map.of(),
                IntStream.rangeClosed(1, size).mapToObj(id -> "m" + id).toArray(String[]::new));
        EtcdEvaluation evaluation = new EtcdEvaluation(config);
        SlowDiskCluster cluster = new SlowDiskCluster(size, random);
        int[] phases = random.ints(size, 0, 10).toArray();

        for (int tick = 0; tick < 2400; tick++) {
            cluster.tick();
            for (int member = 0; member < size; member++) {
                if (tick % 10 == phases[member]) {
                    evaluation.accept(Looks.page(
                            config,
                            "m" + (member + 1),
                            (long) tick * SlowDiskCluster.TICK_MILLIS + member,
                            cluster.metrics(member)));
                }
            }
        }

        assertThat(evaluation.everFired()).noneMatch(fired -> DATA_LOSS.contains(fired.split(" ", 2)[0]));
    }

    /** Checks the conditions that fired in a recording. {@code IncidentPromisesTest} calls this, so that each is replayed once. */
    public static void checkRecording(Path recording, Set<String> fired) {
        if (recording.getParent().endsWith("etcd")) {
            assertThat(fired.stream().filter(DATA_LOSS::contains))
                    .as("data loss in %s", recording)
                    .containsExactlyElementsOf(Stream.ofNullable(
                                    REAL_LOSSES.get(recording.getFileName().toString()))
                            .toList());
        }
    }

    @Test
    void twoLeadersThatKeepCommittingDiverge() {
        ClusterConfig config = TestClusters.of("kv", "etcd", Map.of(), "m1", "m2", "m3");
        EtcdEvaluation evaluation = new EtcdEvaluation(config);

        for (int second = 0; second < 15; second++) {
            for (int member = 1; member <= 3; member++) {
                evaluation.accept(Looks.page(
                        config,
                        "m" + member,
                        1000L * second + member,
                        "etcd_server_has_leader 1\netcd_server_is_leader " + (member < 3 ? 1 : 0) + "\n",
                        EtcdEvaluation.indexes(100 + second, 100 + second)));
            }
        }

        assertThat(evaluation.firing()).contains("history-diverging");
    }
}
