package io.quorumwatch.health;

import static io.quorumwatch.health.HealthScene.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ChunkedMap;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One heartbeat for all quiet clusters gives the same health as one for each of them. */
class WatcherHeartbeatTest {
    private static final List<String> CLUSTERS = List.of("a", "b", "c");

    private final Aggregation once = watching();
    private final Aggregation perCluster = watching();
    private Instant now = START;

    static IntStream seeds() {
        return Seeds.first(30);
    }

    /** Clusters fire and recover, the watcher falls silent on some or all of them, the agent pauses and its clock steps. */
    @ParameterizedTest
    @MethodSource("seeds")
    void agreesWithAHeartbeatPerCluster(int seed) {
        Random random = new Random(seed);
        Set<String> firing = new HashSet<>();
        Set<String> silent = new HashSet<>();
        boolean stopped = false;
        CLUSTERS.forEach(cluster -> report(Saying.ok().of(cluster)));
        HealthReport previous = once.health().report(now);
        for (int second = 1; second < 900; second++) {
            now = now.plusSeconds(1);
            String cluster = CLUSTERS.get(random.nextInt(CLUSTERS.size()));
            switch (random.nextInt(120)) {
                case 0, 1, 2 ->
                    report((toggle(firing, cluster) ? Saying.firing(Severity.WARNING) : Saying.ok()).of(cluster));
                case 3, 4 -> toggle(silent, cluster);
                case 5 -> stopped = !stopped;
                case 6 -> pause(Duration.ofSeconds(3 + random.nextInt(60)));
                case 7 -> stepClock(Duration.ofMinutes(10));
                default -> {}
            }
            if (second % 5 == 0 && !stopped) {
                heartbeat(firing, silent);
            }
            HealthReport report = once.health().report(now);

            assertThat(report).isEqualTo(perCluster.health().report(now));
            assertThat(confirmations(once)).isEqualTo(confirmations(perCluster));
            assertThat(Aggregate.changedComponents(previous, report))
                    .isEqualTo(Aggregate.changedComponents(copy(previous), copy(report)));
            previous = report;
        }
    }

    @Test
    void aClusterThatIsNoLongerNamedAgesFromTheLastHeartbeatThatDid() {
        CLUSTERS.forEach(cluster -> report(Saying.ok().of(cluster)));
        passes(60, Set.of());

        passes(15, Set.of("a"));
        assertThat(leaderOf("a").status()).isEqualTo(HealthStatus.READY);
        passes(30, Set.of("a"));
        assertThat(leaderOf("a").status()).isEqualTo(HealthStatus.NOT_READY);
        assertThat(leaderOf("b").status()).isEqualTo(HealthStatus.READY);
        passes(5, Set.of());
        assertThat(leaderOf("a").status()).isEqualTo(HealthStatus.READY);
    }

    @Test
    void silenceIsNoticedAfterTheClockWasSetBack() {
        CLUSTERS.forEach(cluster -> report(Saying.ok().of(cluster)));
        passes(60, Set.of());

        stepClock(Duration.ofHours(-1));
        assertThat(leaderOf("a").status()).isEqualTo(HealthStatus.READY);
        now = now.plusSeconds(45);

        assertThat(leaderOf("a").status()).isEqualTo(HealthStatus.NOT_READY);
        assertThat(leaderOf("a").ageMillis(now)).isEqualTo(45_000);
    }

    @Test
    void aChangeOfOneClusterReplacesOnlyItsOwnComponent() {
        CLUSTERS.forEach(cluster -> report(Saying.ok().of(cluster)));
        HealthReport before = once.health().report(now);

        report(Saying.firing(Severity.PAGE).of("b"));
        HealthReport after = once.health().report(now);

        assertThat(ChunkedMap.replacedKeys(before.components(), after.components()))
                .containsExactly("b/leader");
        assertThat(Aggregate.changedClusters(before, after)).containsExactly("b");
        assertThat(before.components().get("b/leader").status()).isEqualTo(HealthStatus.READY);
    }

    private static Aggregation watching() {
        Aggregation aggregation =
                new Aggregation(new ClusterSnapshots(), new HealthState(new AgentIdentity("test", "", START), START));
        aggregation.watch(
                CLUSTERS.stream()
                        .map(name -> Committee.named(name, Committee.of(3).members()))
                        .toList(),
                START);
        return aggregation;
    }

    private void passes(int seconds, Set<String> silent) {
        for (int second = 5; second <= seconds; second += 5) {
            now = now.plusSeconds(5);
            heartbeat(Set.of(), silent);
            var unused = once.health().report(now);
        }
    }

    private void heartbeat(Set<String> firing, Set<String> silent) {
        Set<String> quiet = new HashSet<>(CLUSTERS);
        quiet.removeAll(firing);
        quiet.removeAll(silent);
        WatcherHeartbeat heartbeat = new WatcherHeartbeat(Concern.LEADER, now, quiet);
        for (String cluster : CLUSTERS) {
            if (quiet.contains(cluster)) {
                assertThat(perCluster.accept(heartbeat.updateOf(cluster), now)).isNotNull();
            } else if (!silent.contains(cluster)) {
                send(heartbeat.updateOf(cluster));
            }
        }
        once.accept(heartbeat, now);
    }

    private void report(Saying saying) {
        send(VerdictUpdate.of(VerdictUpdate.Kind.CHANGES, saying.verdict(now, now)));
    }

    private void send(VerdictUpdate update) {
        List.of(once, perCluster)
                .forEach(each -> assertThat(each.accept(update, now)).isNotNull());
    }

    private void pause(Duration length) {
        List.of(once, perCluster).forEach(each -> each.health().skip(now, now.plus(length)));
        now = now.plus(length);
    }

    private void stepClock(Duration step) {
        now = now.plus(step);
        List.of(once, perCluster).forEach(each -> each.health().clockStepped(step, now));
    }

    private ComponentHealth leaderOf(String cluster) {
        return once.health().report(now).components().get(cluster + "/leader");
    }

    private static List<Instant> confirmations(Aggregation aggregation) {
        return CLUSTERS.stream()
                .map(cluster -> {
                    VerdictTable table = aggregation.clusters().verdicts(cluster);
                    return table.confirmedAt(table.entries().get(0));
                })
                .toList();
    }

    private static HealthReport copy(HealthReport report) {
        return Aggregate.of(new TreeMap<>(report.components()), report.generatedAt(), report.details());
    }

    @CanIgnoreReturnValue
    private static boolean toggle(Set<String> set, String element) {
        return !set.remove(element) && set.add(element);
    }
}
