package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.metrics.MeteredCluster;
import io.quorumwatch.metrics.MetricsBinder;
import io.quorumwatch.metrics.MetricsHandler;
import io.quorumwatch.metrics.MetricsLedger;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.source.scrape.MemberScraper;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.watcher.Watchers;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The scraper, the state tracker, the watchers and the aggregator serve both routes without any other part. The members are mocks. */
@ExtendWith(VertxExtension.class)
class CoreAloneVertxTest {

    private final AgentClock clock = new SystemClock();
    private final Profiles profiles = Profiles.load();
    private final HealthSnapshot health = new HealthSnapshot(clock.wall());
    private final ClusterSnapshots clusters = new ClusterSnapshots();

    @Test
    void reportsAStoppedMemberInHealthAndMetrics(Vertx vertx) throws Exception {
        FakeMember member =
                FakeMember.start(vertx, FakeAnswer.page("etcd_server_has_leader 1\netcd_server_is_leader 1\n"));
        String yaml = "clusters: [{name: kv, profile: etcd, poll-every: 200ms, probe-every: off, members: ['"
                + member.metrics() + "']}]";
        ClusterConfig cluster = ConfigLoader.parse(yaml, Path.of("core.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        WatchPlan plan = profiles.profile(cluster).plan(cluster);
        BusCodec.registerAll(vertx.eventBus());
        deployCore(vertx, plan);
        HttpProbe http = mountRoutes(vertx, plan);
        Eventually.passes(
                "the cluster is healthy",
                Waiting.LIMIT,
                () -> assertThat(http.get("/health").status()).isEqualTo(200));

        member.die();

        Eventually.passes("both routes report the fault", Waiting.LIMIT, () -> {
            assertThat(http.get("/health").status()).isEqualTo(503);
            assertThat(http.get("/metrics").body())
                    .containsPattern("quorumwatch_condition_firing.condition=\"member-down\".*} 1");
        });
    }

    private void deployCore(Vertx vertx, WatchPlan plan) throws TimeoutException {
        HealthAggregator aggregator =
                new HealthAggregator(new AgentIdentity("core", "", clock.wall()), health, clusters, clock);
        Watchers watchers = new Watchers(clock, List.of(), ConcernRules.universes(List.of()));
        MemberScraper scraper = new MemberScraper(
                profiles::readerFor,
                reading -> vertx.eventBus().publish(Addresses.reading(reading.watched()), reading),
                (scrape, bytes, took) -> {},
                ScrapeSettings.forVersion("test"),
                clock);
        List<Deployable> core = new ArrayList<>(List.of(aggregator, scraper));
        core.addAll(watchers.verticles());
        for (Deployable verticle : core) {
            var unused = Waiting.await(vertx.deployVerticle(verticle));
        }
        Waiting.await(aggregator.watch(List.of(plan)));
        Waiting.await(watchers.watch(List.of(plan), Map.of()));
        Waiting.await(scraper.apply(List.of(plan.cluster())));
    }

    private HttpProbe mountRoutes(Vertx vertx, WatchPlan plan) throws TimeoutException {
        MetricsBinder metrics = new MetricsBinder(
                new MetricsLedger("test", "core", clock.wall(), clusters),
                List.of(MeteredCluster.of(
                        plan.cluster(),
                        Set.of("member"),
                        plan.enabled().stream().map(ConditionSpec::key).collect(Collectors.toSet()))),
                VertxMetrics.newRegistry(),
                clock);
        var unused = Waiting.await(vertx.deployVerticle(metrics));
        Context context = vertx.getOrCreateContext();
        Router router = Router.router(vertx);
        new HealthRoutes(new HealthPages(health, context)).mount(router);
        router.get("/metrics").handler(new MetricsHandler(metrics));
        HttpServer server = Waiting.await(OnContext.run(
                context, () -> vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")));
        return new HttpProbe(URI.create("http://127.0.0.1:" + server.actualPort()));
    }
}
