package io.quorumwatch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.time.Timers;
import io.quorumwatch.time.VirtualTime;
import io.quorumwatch.watcher.LeaderWatcher;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class HeartbeatTimerTest {

    private final VirtualTime time = new VirtualTime();
    private final List<WatchedCluster> clusters = new ArrayList<>();
    private final List<Instant> heartbeats = new ArrayList<>();
    private Supplier<Future<Void>> delivery = Future::succeededFuture;
    private int wakeUps;
    private final Timers counting = (delay, task) -> time.after(delay, () -> {
        wakeUps++;
        task.run();
    });
    private final HeartbeatTimer timer = new HeartbeatTimer(counting, time, clusters, due -> {
        due.forEach(cluster -> heartbeats.add(time.wall()));
        return delivery.get();
    });

    private void watch(int count) {
        for (int i = 0; i < count; i++) {
            WatchPlan plan =
                    WatchPlan.of(TestClusters.of("c" + i, "zipnet", Map.of(), "m1"), Set.of("committee"), Map.of());
            ConcernJudge judge = new ConcernJudge(plan, new LeaderWatcher(time, List.of()).newRulesFor(plan));
            clusters.add(new WatchedCluster(new ConcernEvaluator(judge, time.nanos(), update -> {})));
        }
        timer.reschedule();
    }

    private void measureAMinute() {
        time.advance(Duration.ofSeconds(10));
        heartbeats.clear();
        wakeUps = 0;
        time.advance(Duration.ofMinutes(1));
    }

    @Test
    void setsNoTimerWithoutClusters() {
        timer.reschedule();
        assertThat(time.timers()).isZero();
        watch(1);
        assertThat(time.timers()).isOne();
        clusters.clear();
        timer.reschedule();
        assertThat(time.timers()).isZero();
    }

    @Test
    void sendsTheFirstHeartbeatWithinASecondAndAStep() {
        watch(1);
        time.advance(Duration.ofMillis(1100));
        assertThat(heartbeats).isNotEmpty();
    }

    @Test
    void wakesOncePerHeartbeat() {
        watch(1);
        measureAMinute();
        assertThat(wakeUps).isEqualTo(12);
        assertThat(heartbeats).hasSize(12);
        assertThat(Duration.between(heartbeats.get(0), heartbeats.get(1))).isEqualTo(ConcernJudge.HEARTBEAT);
    }

    @Test
    void batchesManyClustersIntoTenWakeUpsASecond() {
        watch(500);
        measureAMinute();
        assertThat(heartbeats).hasSize(500 * 12);
        assertThat(wakeUps).isLessThanOrEqualTo(600);
    }

    @Test
    void continuesWhenTheWallClockIsSetBack() {
        watch(1);
        time.moveWall(Duration.ofHours(-1));
        measureAMinute();
        assertThat(heartbeats).hasSize(12);
    }

    @Test
    void continuesAfterAFailure() {
        delivery = () -> {
            delivery = Future::succeededFuture;
            throw new IllegalStateException("a rule failed");
        };
        watch(1);
        measureAMinute();
        assertThat(heartbeats).hasSize(12);
    }

    @Test
    void waitsForDeliveryAndThenSkipsTheMissedHeartbeats() {
        Promise<Void> delivered = Promise.promise();
        delivery = delivered::future;
        watch(1);
        time.advance(Duration.ofSeconds(30));
        timer.reschedule();
        time.advance(Duration.ofSeconds(30));
        assertThat(heartbeats).hasSize(1);

        delivered.complete();
        time.advance(Duration.ofMillis(1));
        assertThat(heartbeats).hasSize(2);
    }
}
