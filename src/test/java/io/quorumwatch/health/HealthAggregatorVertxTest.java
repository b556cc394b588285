package io.quorumwatch.health;

import static io.quorumwatch.health.HealthScene.START;
import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.channel.ScrapeRound;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HealthAggregatorVertxTest {

    private static final WatchPlan ACME = plan("acme");

    private final Vertx vertx = Vertx.vertx();
    private final SetClock clock = new SetClock(START);
    private final HealthSnapshot snapshot = new HealthSnapshot(START);
    private final ClusterSnapshots clusters = new ClusterSnapshots();
    private final HealthAggregator aggregator =
            new HealthAggregator(new AgentIdentity("watcher-1", "1.2.3", START), snapshot, clusters, clock);
    private final BlockingQueue<HealthReport> published = new LinkedBlockingQueue<>();

    @BeforeEach
    void deploy() throws Exception {
        await(vertx.eventBus()
                .<HealthReport>localConsumer(Addresses.HEALTH, report -> published.add(report.body()))
                .completion());
        aggregator.interceptBus();
        await(vertx.deployVerticle(aggregator));
        await(aggregator.watch(List.of(ACME)));
        ClusterState serving =
                ClusterState.initial(ACME).with(Committee.look(3, 1, START).reading());
        LocalChannel.states("acme").publisher(vertx.eventBus()).accept(ScrapeRound.of(serving));
    }

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void publishesAndShowsEachChange() throws Exception {
        say(Saying.ok());
        HealthReport ready = expect(report -> report.status() == HealthStatus.READY);
        say(Saying.firing(Severity.PAGE));
        HealthReport sick = expect(report -> report.status() == HealthStatus.NOT_READY);
        assertThat(sick.causes()).containsExactly("acme/leader");
        assertThat(snapshot.report().status()).isEqualTo(HealthStatus.NOT_READY);
        assertThat(ready.generatedAt()).isBeforeOrEqualTo(sick.generatedAt());
    }

    @Test
    void showsAgesThatGrowWithoutPublishingThem() throws Exception {
        say(Saying.ok());
        HealthReport ready = expect(report -> report.status() == HealthStatus.READY);
        published.clear();
        clock.forward(Duration.ofSeconds(3));
        HealthReport older = shown(report -> report.generatedAt().isAfter(ready.generatedAt()));
        assertThat(older.status()).isEqualTo(HealthStatus.READY);
        assertThat(published).isEmpty();
    }

    @Test
    void noticesSilenceWithoutBeingTold() throws Exception {
        say(Saying.ok());
        assertThat(expect(report -> report.status() == HealthStatus.READY).causes())
                .isEmpty();
        // In steps that are neither a pause nor a step of the clock.
        for (int second = 0; second < 45; second++) {
            clock.forward(Duration.ofSeconds(1));
            await(aggregator.watch(List.of(ACME)));
        }
        HealthReport stale =
                expect(report -> report.components().get("acme/leader").status() == HealthStatus.NOT_READY);
        assertThat(stale.causes()).containsExactly("acme/leader", "acme/service");
    }

    @Test
    void staysReadyWhenTheClockSteps() throws Exception {
        say(Saying.ok());
        assertThat(expect(report -> report.status() == HealthStatus.READY).causes())
                .isEmpty();
        published.clear();

        clock.forward(Duration.ofHours(2));
        HealthReport ahead = shown(report -> report.generatedAt().isAfter(START));
        clock.forward(Duration.ofHours(-2));
        HealthReport back = shown(report -> report.generatedAt().equals(START));

        assertThat(List.of(ahead, back)).extracting(HealthReport::status).containsOnly(HealthStatus.READY);
        assertThat(published).isEmpty();
    }

    @Test
    void doesNotTakeItsOwnPauseForSilenceEvenBeforeItIsToldOfIt() throws Exception {
        say(Saying.ok());
        assertThat(expect(report -> report.status() == HealthStatus.READY).causes())
                .isEmpty();
        published.clear();
        clock.pause(Duration.ofSeconds(30));
        HealthReport after = shown(report -> report.generatedAt().isAfter(START.plusSeconds(29)));
        assertThat(after.status()).isEqualTo(HealthStatus.READY);
        assertThat(published).isEmpty();
    }

    @Test
    void showsDoubtsAndPartsOfTheAgent() throws Exception {
        say(Saying.ok());
        assertThat(expect(report -> report.status() == HealthStatus.READY).causes())
                .isEmpty();
        vertx.eventBus()
                .publish(
                        Addresses.DOUBT,
                        new AgentDoubt(START, START.plusSeconds(2), START.plusSeconds(30), "paused", 2500));
        assertThat(expect(report -> report.status() == HealthStatus.AFFECTED).causes())
                .containsExactly("agent/loop");
        aggregator.note("scrape", HealthStatus.NOT_READY, "stuck", Map.of("late_seconds", 9));
        assertThat(expect(report -> report.status() == HealthStatus.NOT_READY).causes())
                .containsExactly("agent/scrape");
    }

    @Test
    void watchesExactlyTheClustersThatItIsTold() throws Exception {
        say(Saying.ok());
        assertThat(expect(report -> report.status() == HealthStatus.READY).causes())
                .isEmpty();
        WatchPlan lab = plan("lab");
        await(aggregator.watch(List.of(lab)));
        HealthReport changed = expect(report -> report.components().containsKey("lab/leader"));
        assertThat(changed.components()).containsOnlyKeys("agent/loop", "lab/leader", "lab/service");
    }

    @Test
    void refusesAClusterThatIsCalledLikeTheAgent() {
        WatchPlan agent = plan("agent");
        assertThatThrownBy(() -> await(aggregator.watch(List.of(agent)))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void makesOneReportOfManyChangesInAStorm() throws Exception {
        say(Saying.ok());
        assertThat(expect(report -> report.status() == HealthStatus.READY).causes())
                .isEmpty();
        published.clear();
        for (int change = 0; change < 2000; change++) {
            say(change % 2 == 0 ? Saying.firing(Severity.PAGE) : Saying.ok());
        }
        say(Saying.firing(Severity.CRITICAL).about("commit-frozen"));
        HealthReport last = expect(report -> report.components().toString().contains("commit-frozen"));
        assertThat(last.status()).isEqualTo(HealthStatus.NOT_READY);
        assertThat(published.size()).isLessThan(1000);
    }

    @Test
    void keepsTheStateOfClustersThatStayAndDropsTheOthers() throws Exception {
        await(aggregator.watch(List.of(Committee.of(3), plan("lab"))));
        LocalChannel.states("acme")
                .publisher(vertx.eventBus())
                .accept(ScrapeRound.of(ClusterState.initial(Committee.of(3))
                        .with(Committee.look(3, 1, START).reading())));

        await(aggregator.watch(List.of(Committee.of(1))));

        assertThat(clusters.all()).containsOnlyKeys("acme");
        assertThat(clusters.cluster("acme").leaders()).containsExactly("server-1");
        assertThat(clusters.cluster("acme").members()).containsOnlyKeys("aggregator", "server-1");
    }

    @Test
    void subscribersGetEachChangeAndHeartbeatOnceAndInOrder() throws Exception {
        BlockingQueue<Message<Verdict>> received = new LinkedBlockingQueue<>();
        await(vertx.eventBus()
                .<Verdict>localConsumer(Addresses.verdict("acme"), received::add)
                .completion());
        Verdict firing = Saying.firing(Severity.PAGE).after(VerdictState.OK).verdict(START, START);
        Verdict foreign = Saying.ok().about("leader-churn").verdict(START, START);

        vertx.eventBus().publish(Addresses.verdict("acme"), foreign);
        report(VerdictUpdate.of(VerdictUpdate.Kind.CHANGES, firing));
        report(heartbeat());

        for (Verdict expected : List.of(foreign, firing, firing.repeatedAt(START.plusSeconds(5)))) {
            Message<Verdict> message = received.poll(Waiting.SECONDS, TimeUnit.SECONDS);
            assertThat(message.body()).isEqualTo(expected);
            assertThat(message.headers()).isEmpty();
        }
        assertThat(clusters.verdicts("acme").verdicts()).containsExactly(foreign, firing);
    }

    @Test
    void aHeartbeatIsNotRepeatedWithoutASubscriber() throws Exception {
        say(Saying.ok());
        say(Saying.ok().about("leader-churn"));
        await(aggregator.watch(List.of(ACME)));
        List<String> addresses = new CopyOnWriteArrayList<>();
        vertx.eventBus().addOutboundInterceptor(delivery -> {
            addresses.add(delivery.message().address());
            delivery.next();
        });

        report(heartbeat());
        await(aggregator.watch(List.of(ACME)));

        assertThat(addresses).containsOnlyOnce(Addresses.verdict("acme"));
    }

    @Test
    void aWatchersHeartbeatDropsASubjectThatHasLeftAQuietCluster() throws Exception {
        say(Saying.firing(Severity.PAGE).on("server-9"));
        report(VerdictUpdate.of(VerdictUpdate.Kind.COMPLETE, Saying.ok().verdict(START, START)));

        LocalChannel.HEARTBEATS
                .publisher(vertx.eventBus())
                .accept(new WatcherHeartbeat(Concern.LEADER, START.plusSeconds(20), Set.of("acme")));
        await(aggregator.watch(List.of(ACME)));

        assertThat(clusters.verdicts("acme").verdicts())
                .extracting(Verdict::subject)
                .containsOnlyNulls();
    }

    /** A cluster whose only concern is its leader. */
    private static WatchPlan plan(String name) {
        Map<String, ThresholdOverride> off = new HashMap<>();
        for (Condition condition : Condition.values()) {
            if (condition.concern() != Concern.LEADER) {
                off.put(condition.key(), new ThresholdOverride(false, null, null, null, null));
            }
        }
        return WatchPlan.of(Committee.named(name, Committee.of(3).members()).cluster(), Set.of("committee"), off);
    }

    private static VerdictUpdate heartbeat() {
        return new VerdictUpdate("acme", Concern.LEADER, VerdictUpdate.Kind.HEARTBEAT, START.plusSeconds(5), List.of());
    }

    private void say(Saying saying) {
        report(VerdictUpdate.of(VerdictUpdate.Kind.CHANGES, saying.verdict(clock.wall(), clock.wall())));
    }

    private void report(VerdictUpdate update) {
        LocalChannel.UPDATES.publisher(vertx.eventBus()).accept(update);
    }

    private HealthReport expect(Predicate<HealthReport> wanted) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Waiting.SECONDS);
        while (true) {
            HealthReport report = published.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            assertThat(report).as("a report in time").isNotNull();
            if (report != null && wanted.test(report)) {
                return report;
            }
        }
    }

    /** Waits for something that is not published, by asking again at the pace of the event loop. */
    private HealthReport shown(Predicate<HealthReport> wanted) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Waiting.SECONDS);
        while (System.nanoTime() < deadline) {
            Promise<HealthReport> next = Promise.promise();
            vertx.runOnContext(now -> next.complete(snapshot.report()));
            HealthReport report = await(next.future());
            if (wanted.test(report)) {
                return report;
            }
        }
        throw new AssertionError("not shown in time: " + snapshot.report());
    }
}
