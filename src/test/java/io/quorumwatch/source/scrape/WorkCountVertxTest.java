package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.Aggregation;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthState;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.measure.EtcdGateway;
import io.quorumwatch.measure.EtcdPage;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.source.check.HandshakeTurns;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.watcher.Watchers;
import io.quorumwatch.watcher.rule.ConcernEvaluator;
import io.quorumwatch.watcher.rule.ConcernJudge;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.ProfileRules;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Pins the work for one healthy etcd cluster of three at 10 s. The sockets are real, and time is virtual. */
@ExtendWith(VertxExtension.class)
class WorkCountVertxTest {

    /** Longer than any other timer, so that such a timer shows a request in flight. */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private static final Duration STEP = Duration.ofMillis(50);

    private final VirtualTime time = new VirtualTime();
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private final Set<Object> deadlines = new HashSet<>();
    private Promise<Void> responded = Promise.promise();
    private final Aggregation aggregation = new Aggregation(
            new ClusterSnapshots(), new HealthState(new AgentIdentity("test", "", time.wall()), time.wall()));
    private Context loop;
    private ClusterState state;
    private List<ConcernEvaluator> evaluators;

    @BeforeEach
    void watchACluster(Vertx vertx) throws Exception {
        EtcdPage page = EtcdPage.of(Files.readString(Path.of("src/test/resources/pages/etcd-member.prom")));
        ClusterConfig parsed = ConfigLoader.parse(
                        "clusters: [{name: kv, profile: etcd, poll-every: 10s, members: %s}]"
                                .formatted(IntStream.range(0, 3)
                                        .mapToObj(place -> serve(vertx, page, place))
                                        .toList()),
                        Path.of("test.yaml"),
                        TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        ClusterConfig cluster = new ClusterConfig(
                "kv", "etcd", parsed.pollEvery(), TIMEOUT, true, parsed.parameters(), Map.of(), parsed.members(), null);
        Profiles profiles = Profiles.load();
        WatchPlan plan = profiles.profile(parsed).plan(parsed);
        aggregation.watch(List.of(plan), time.wall());
        state = ClusterState.initial(plan);
        evaluators = Watchers.rulesFor(plan, ConcernRules.ALL).stream()
                .map(rules -> new ConcernEvaluator(
                                new ConcernJudge(plan, counting(rules)), time.nanos(), this::aggregate)
                        .afterFirstRound())
                .toList();
        Waiting.await(vertx.deployVerticle(new ClusterScraper(
                cluster,
                profiles.readerFor(parsed),
                this::evaluate,
                (scrape, bytes, took) -> {},
                new IntakePools(ScrapeFixture.SETTINGS),
                new CheckpointExchange(),
                null,
                ScrapeFixture.SETTINGS,
                new ScrapeSchedule(this::setTimer, time, () -> Duration.ZERO, () -> false, HandshakeTurns.UNLIMITED))));
    }

    @Test
    void untilItIsReady() throws Exception {
        while (!counts.containsKey("readings")) {
            run(STEP);
        }

        assertThat(aggregation.health().report(time.wall()).status()).isEqualTo(HealthStatus.READY);
        assertThat(counts)
                .isEqualTo(Map.of(
                        "scrapes",
                        3,
                        "probe requests",
                        12,
                        "timer wake-ups",
                        4,
                        "readings",
                        3,
                        "full evaluations",
                        5,
                        "verdict updates",
                        5));
    }

    @Test
    void inAQuietMinute() throws Exception {
        run(Duration.ofMinutes(3));
        counts.clear();
        run(Duration.ofMinutes(1));

        assertThat(counts)
                .isEqualTo(Map.of(
                        "scrapes",
                        18,
                        "probe requests",
                        66,
                        "timer wake-ups",
                        24,
                        "readings",
                        18,
                        "full evaluations",
                        5,
                        "partial evaluations",
                        145,
                        "verdict updates",
                        60));
    }

    /** Time stands still while a request is in flight. */
    private void run(Duration duration) throws Exception {
        for (long step = 0; step < duration.dividedBy(STEP); step++) {
            Waiting.await(OnContext.run(loop, () -> {
                responded = Promise.promise();
                time.advance(STEP);
                evaluators.stream()
                        .filter(each -> each.takeHeartbeat(time.nanos()))
                        .forEach(each -> each.heartbeat(time.wall()));
                completeIfIdle();
                return responded.future();
            }));
        }
    }

    private Timers.Pending setTimer(long millis, Runnable task) {
        loop = Vertx.currentContext();
        if (millis < TIMEOUT.toMillis()) {
            return time.after(millis, () -> {
                count("timer wake-ups");
                task.run();
            });
        }
        deadlines.add(task);
        return () -> {
            deadlines.remove(task);
            // The handler that cancels a deadline may send the next request.
            loop.runOnContext(later -> completeIfIdle());
        };
    }

    private void completeIfIdle() {
        if (deadlines.isEmpty()) {
            responded.tryComplete();
        }
    }

    private String serve(Vertx vertx, EtcdPage page, int place) {
        HttpServer server = vertx.createHttpServer()
                .requestHandler(request -> {
                    long writes = time.wall().getEpochSecond() % 1000;
                    if (request.path().equals("/metrics")) {
                        count("scrapes");
                        var unused =
                                request.response().end(page.teller(0, place).page(writes));
                    } else {
                        count("probe requests");
                        new EtcdGateway(0, place).respond(request, 1_000_000 + writes);
                    }
                })
                .listen(0, "127.0.0.1")
                .await();
        return "{name: member-%d, metrics: '127.0.0.1:%d'}".formatted(place, server.actualPort());
    }

    private void evaluate(MemberReading reading) {
        count("readings");
        state = state.with(reading);
        aggregation.accept(state, time.wall());
        evaluators.forEach(each -> each.accept(state, time.wall(), time.nanos()));
    }

    private void aggregate(VerdictUpdate update) {
        count("verdict updates");
        assertThat(aggregation.accept(update, time.wall())).isNotNull();
    }

    /** Every part of a concern is evaluated equally often, so only the first is counted. */
    private ProfileRules counting(ProfileRules rules) {
        List<ConcernRule> parts = new ArrayList<>(rules.parts());
        ConcernRule first = parts.get(0);
        parts.set(0, (ConcernRule) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ConcernRule.class}, (proxy, method, arguments) -> {
                    switch (method.getName()) {
                        case "evaluate" -> count("full evaluations");
                        case "evaluateScrape", "refreshFigures" -> count("partial evaluations");
                        default -> {}
                    }
                    return method.invoke(first, arguments);
                }));
        return new ProfileRules(parts);
    }

    private void count(String work) {
        counts.merge(work, 1, Integer::sum);
    }
}
