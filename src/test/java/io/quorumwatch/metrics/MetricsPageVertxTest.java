package io.quorumwatch.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.channel.ScrapeRound;
import io.quorumwatch.testing.Aggregators;
import io.quorumwatch.testing.OnLoop;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.WebSocketClient;
import io.vertx.ext.web.Router;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("Vert.x instances share the default metrics backend")
class MetricsPageVertxTest {

    private final PrometheusMeterRegistry registry = VertxMetrics.newRegistry();
    private final Vertx vertx = MeasuredVertx.create(new VertxOptions().setWorkerPoolSize(1), registry);

    /** The pool that builds the pages. Creating it first gives it one thread. */
    private final WorkerExecutor responses = vertx.createSharedWorkerExecutor("quorumwatch-response", 1);

    private final ClusterSnapshots snapshots = new ClusterSnapshots();
    private final MetricsBinder binder = new MetricsBinder(
            new MetricsLedger("0.1.0", "watcher-1", MetricsFeed.START, snapshots),
            List.of(MetricsFeed.cluster("acme", "a", "b")),
            registry,
            new AgentClock() {

                @Override
                public Instant wall() {
                    return beginPage();
                }

                @Override
                public long nanos() {
                    return System.nanoTime();
                }
            });

    /** Each page asks for the time once, when it is begun. */
    private final AtomicInteger pages = new AtomicInteger();

    private HttpClient client;
    private String deployment;
    private int port;

    @BeforeEach
    void start() throws TimeoutException {
        BusCodec.registerAll(vertx.eventBus());
        deployment = within(vertx.deployVerticle(binder));
        Router router = Router.router(vertx);
        router.get("/metrics").handler(new MetricsHandler(binder));
        router.head("/metrics").handler(new MetricsHandler(binder));
        HttpServer server =
                within(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"));
        port = server.actualPort();
        client = vertx.createHttpClient(
                new HttpClientOptions().setDefaultHost("127.0.0.1").setDefaultPort(port));
    }

    @AfterEach
    void close() throws TimeoutException {
        assertThat(within(vertx.close())).isNull();
    }

    @Test
    void showsAKilledLeaderOnTheVeryNextPage() throws TimeoutException {
        publish(reading(Map.of(Signal.LEADS, 1.0)));
        assertThat(text(get("*/*", "identity"))).contains("\nquorumwatch_leaders{watched=\"acme\"} 1.0\n");
        publish(MemberReading.failed(
                "acme", "a", "committee", MetricsFeed.START, MetricsFeed.START, ScrapeFailure.REFUSED, true));
        assertThat(text(get("*/*", "identity"))).contains("\nquorumwatch_leaders{watched=\"acme\"} 0.0\n");
    }

    @Test
    void answersInTextWithItsContentTypeAndIsNeverStored() throws TimeoutException {
        Answer answer = get("text/html, */*;q=0.1", "identity");
        assertThat(answer.response().statusCode()).isEqualTo(200);
        assertThat(answer.response().getHeader("content-type")).isEqualTo("text/plain; version=0.0.4; charset=utf-8");
        assertThat(answer.response().getHeader("cache-control")).isEqualTo("no-store");
        assertThat(answer.response().getHeader("content-encoding")).isNull();
        assertThat(text(answer)).contains("# TYPE quorumwatch_info gauge\n").doesNotContain("# EOF");
    }

    @Test
    void answersInOpenMetricsWithOneEndMark() throws TimeoutException {
        Answer answer = get("application/openmetrics-text;version=1.0.0;q=0.6,text/plain;q=0.3", "identity");
        assertThat(answer.response().getHeader("content-type"))
                .isEqualTo("application/openmetrics-text; version=1.0.0; charset=utf-8");
        assertThat(text(answer))
                .contains("# TYPE quorumwatch_info gauge\n")
                .endsWith("\n# EOF\n")
                .containsOnlyOnce("# EOF");
    }

    @Test
    void compressesForThoseWhoAskForIt() throws TimeoutException, IOException {
        Answer answer = get("*/*", "gzip, deflate;q=0.5");
        assertThat(answer.response().getHeader("content-encoding")).isEqualTo("gzip");
        byte[] page = new GZIPInputStream(new ByteArrayInputStream(answer.body().getBytes())).readAllBytes();
        assertThat(new String(page, StandardCharsets.UTF_8))
                .contains("# HELP quorumwatch_info ")
                .endsWith("\n");
    }

    @Test
    void answersHeadWithoutABody() throws TimeoutException {
        Answer answer = ask(HttpMethod.HEAD, "*/*", "identity");
        assertThat(answer.response().statusCode()).isEqualTo(200);
        assertThat(Integer.parseInt(answer.response().getHeader("content-length")))
                .isGreaterThan(1000);
        assertThat(answer.body().length()).isZero();
    }

    @Test
    void appendsWhatVertxMeasuresOfItself() throws TimeoutException {
        assertThat(get("*/*", "identity").response().statusCode()).isEqualTo(200);
        assertThat(ask(HttpMethod.HEAD, "*/*", "identity").response().statusCode())
                .isEqualTo(200);

        assertThat(text(get("*/*", "identity")))
                .contains("\nvertx_http_server_requests_total{code=\"200\",route=\"/metrics\"} 2")
                .contains("\nvertx_pool_queue_pending{", "pool_name=\"vert.x-internal-blocking\"")
                .contains("\nvertx_eventbus_handlers ")
                .doesNotContain("method=", "vertx_http_client");
    }

    @Test
    void exportsThroughTheHostRegistryUntilUndeployed() throws TimeoutException {
        assertThat(registry.scrape()).contains("quorumwatch_scrapes_total{result=\"ok\",watched=\"acme\"}");

        assertThat(within(vertx.undeploy(deployment))).isNull();

        assertThat(registry.scrape()).doesNotContain("quorumwatch_");
    }

    @Test
    void keepsTwoAgentsWithOneRegistryApart() throws TimeoutException, IOException {
        MetricsBinder second = new MetricsBinder(
                new MetricsLedger("0.1.0", "watcher-2", MetricsFeed.START, snapshots),
                List.of(),
                registry,
                new SystemClock());
        assertThat(within(vertx.deployVerticle(second))).isNotNull();

        assertThat(registry.scrape()).contains("watcher-1").doesNotContain("watcher-2");
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        new MetricsBody(within(second.snapshot(MetricsLevel.FULL)), MetricsFormat.TEXT, false).writeTo(text);
        assertThat(text.toString(StandardCharsets.UTF_8)).contains("watcher-2").doesNotContain("watcher-1");
    }

    @Test
    void metersThatStartAtZeroAreTheOnesThatVertxUpdates() throws TimeoutException {
        assertThat(registry.scrape())
                .contains(
                        "\nvertx_http_server_active_ws_connections 0.0",
                        "\nvertx_eventbus_sent_total{side=\"local\"} 0.0");
        HttpServer server =
                within(vertx.createHttpServer().webSocketHandler(socket -> {}).listen(0, "127.0.0.1"));
        WebSocketClient sockets = vertx.createWebSocketClient();

        assertThat(within(sockets.connect(server.actualPort(), "127.0.0.1", "/")))
                .isNotNull();
        vertx.eventBus().send("unused", "");

        Eventually.passes(
                "both are counted",
                Waiting.LIMIT,
                () -> assertThat(registry.scrape())
                        .contains(
                                "\nvertx_http_server_active_ws_connections 1.0",
                                "\nvertx_eventbus_sent_total{side=\"local\"} 1.0"));
        assertThat(within(sockets.close())).isNull();
    }

    @Test
    void rendersOffTheEventLoop() throws TimeoutException {
        assertThat(registry.gauge("on_worker", this, test -> Context.isOnWorkerThread() ? 1 : 0))
                .isNotNull();

        assertThat(text(get("*/*", "identity"))).contains("\non_worker 1.0\n");
    }

    @Test
    void keepsCallerChosenMethodsAndPathsOutOfLabels() throws TimeoutException {
        assertThat(ask(HttpMethod.valueOf("BREW"), "*/*", "identity").response().statusCode())
                .isEqualTo(405);

        assertThat(text(get("*/*", "identity")))
                .contains("code=\"405\"")
                .doesNotContain("BREW", "path=", "address=", "remote=");
    }

    @Test
    void followsAReload() throws TimeoutException {
        publish(reading(Map.of(Signal.LEADS, 1.0)));
        assertThat(within(binder.watch(List.of(MetricsFeed.cluster("other", "z")))))
                .isNull();
        publish(reading(Map.of(Signal.LEADS, 1.0)));
        Aggregators.publishChange(
                vertx,
                new HashMap<>(),
                MetricsFeed.verdict(
                        "other",
                        "leader-multiple",
                        null,
                        VerdictState.OK,
                        VerdictState.FIRING,
                        MetricsFeed.START,
                        Map.of()));
        assertThat(text(get("*/*", "identity")))
                .doesNotContain("acme")
                .contains("condition=\"leader-multiple\",to=\"firing\",watched=\"other\"} 1.0\n");
    }

    @Test
    void takesWhatDoesNotComeOverTheBus() throws TimeoutException {
        binder.feed(ledger -> ledger.count(MetricNames.CONFIG_RELOADS, 1, "failed"));
        assertThat(text(get("*/*", "identity"))).contains("quorumwatch_config_reloads_total{result=\"failed\"} 1.0\n");
    }

    @Test
    void concurrentRequestsShareASnapshot() throws TimeoutException {
        Promise<List<Future<MetricSnapshots>>> asked = Promise.promise();
        // A worker completes each page. The only one that there is waits until all have asked.
        CountDownLatch allHaveAsked = new CountDownLatch(1);
        Future<Boolean> held = responses.executeBlocking(() -> allHaveAsked.await(Waiting.SECONDS, TimeUnit.SECONDS));
        binder.feed(ledger -> {
            asked.complete(Stream.generate(() -> binder.snapshot(MetricsLevel.FULL))
                    .limit(10)
                    .toList());
            binder.feed(later -> allHaveAsked.countDown());
        });
        List<Future<MetricSnapshots>> answers = within(asked.future());
        assertThat(within(held)).isTrue();
        MetricSnapshots first = within(answers.get(0));
        MetricSnapshots shared = within(answers.get(1));
        assertThat(shared).isNotSameAs(first);
        for (Future<MetricSnapshots> answer : answers.subList(2, answers.size())) {
            assertThat(within(answer)).isSameAs(shared);
        }
        assertThat(pages).hasValue(2);
    }

    @Test
    void theBasicLevelLeavesOutDetailsOfClustersOnly() throws TimeoutException {
        publish(reading(Map.of(Signal.LEADS, 1.0)));
        HttpProbe http = new HttpProbe(URI.create("http://127.0.0.1:" + port));

        assertThat(http.get("/metrics?level=basic").body())
                .contains("quorumwatch_member_up{", "quorumwatch_info{", "vertx_")
                .doesNotContain("quorumwatch_scrapes_total");
        assertThat(http.get("/metrics?level=Full").body()).contains("quorumwatch_scrapes_total");
        assertThat(List.of("", "extensive", "basic%20", "basic&level=full", "%00", "%E2%80%8Bbasic"))
                .allSatisfy(level -> assertThat(http.get("/metrics?level=" + level))
                        .returns(400, HttpProbe.Answer::status)
                        .returns("level must be either basic or full\n", HttpProbe.Answer::body));
    }

    @Test
    void answers503WhileNobodyWritesPages() throws TimeoutException {
        assertThat(within(vertx.undeploy(deployment))).isNull();
        assertThat(get("*/*", "identity").response().statusCode()).isEqualTo(503);
        assertThatThrownBy(() -> within(binder.snapshot(MetricsLevel.FULL))).hasMessageContaining("not running");
    }

    private Instant beginPage() {
        pages.incrementAndGet();
        return MetricsFeed.START;
    }

    private void publish(MemberReading reading) {
        ClusterState state = MetricsFeed.initial("acme").with(reading);
        snapshots.watch(List.of(state.plan()), MetricsFeed.START);
        snapshots.accept(state, MetricsFeed.START);
        LocalChannel.states("acme").publisher(vertx.eventBus()).accept(ScrapeRound.of(state));
    }

    private static MemberReading reading(Map<Signal, Double> signals) {
        return Records.reading(
                "acme",
                "a",
                "committee",
                MetricsFeed.START,
                MetricsFeed.START,
                null,
                false,
                false,
                MetricsFeed.signals(signals),
                Map.of(),
                null,
                null,
                null);
    }

    private record Answer(HttpClientResponse response, Buffer body) {}

    private Answer get(String accept, String encoding) throws TimeoutException {
        return ask(HttpMethod.GET, accept, encoding);
    }

    private Answer ask(HttpMethod method, String accept, String encoding) throws TimeoutException {
        return within(OnLoop.ask(
                vertx,
                () -> client.request(method, "/metrics")
                        .compose(request -> request.putHeader("accept", accept)
                                .putHeader("accept-encoding", encoding)
                                .send())
                        .compose(response -> response.body().map(body -> new Answer(response, body)))));
    }

    private static String text(Answer answer) {
        return answer.body().toString(StandardCharsets.UTF_8);
    }

    private static <T> T within(Future<T> future) throws TimeoutException {
        return future.await(Waiting.SECONDS, TimeUnit.SECONDS);
    }
}
