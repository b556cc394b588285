package io.quorumwatch.web;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.ExpectedCluster;
import io.quorumwatch.health.HealthLedger;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.health.Saying;
import io.quorumwatch.health.SetClock;
import io.quorumwatch.history.History;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.source.logs.LogIntake;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.OnLoop;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.web.push.FleetLogIntake;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A face that listens on a free port, what it shows, and a client that asks it. */
@CanIgnoreReturnValue
final class Site implements AutoCloseable {

    static final Instant START = Instant.parse("2026-05-01T12:00:00Z");

    final Vertx vertx = Vertx.vertx();

    /** Kept here, because Vert.x closes a client, and all its connections, once nobody refers to it. */
    final NetClient net = vertx.createNetClient();

    final WebSocketClient webSockets = vertx.createWebSocketClient();
    final SetClock clock = new SetClock(START);
    final HealthSnapshot health = new HealthSnapshot(START);
    final ClusterSnapshots clusters = new ClusterSnapshots();
    final IncidentBoard incidents = new IncidentBoard();
    final HealthLedger ledger = new HealthLedger(new AgentIdentity("watcher-1", "1.2.3", START), START);
    final WebFace face;
    private final AgentClock agentClock;
    private final WebSources sources;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Site(
            WebConfig web,
            WebLimits limits,
            LogIntake logs,
            List<RouteSet> more,
            @Nullable FleetSources fleet,
            MaintenanceManager maintenance,
            Function<SetClock, AgentClock> time) {
        agentClock = time.apply(clock);
        sources = new WebSources(
                health,
                clusters,
                incidents,
                request -> request.response().end("up 1\n"),
                logs,
                more,
                new DetailBoard(),
                nothing().history(),
                maintenance,
                fleet);
        face = new WebFace(new WebSettings("127.0.0.1", 0, web, limits), sources, () -> null, agentClock);
    }

    /** Sources of which nothing is known yet. */
    static WebSources nothing() {
        return new WebSources(
                new HealthSnapshot(START),
                new ClusterSnapshots(),
                new IncidentBoard(),
                request -> {},
                (cluster, member) -> null,
                List.of(),
                new DetailBoard(),
                new History(),
                new MaintenanceManager(
                        null, null, cluster -> null, schedule -> Future.succeededFuture(), new SystemClock()),
                null);
    }

    static Site open() throws Exception {
        return open(WebConfig.OPEN, WebLimits.DEFAULT);
    }

    static Site open(WebConfig web, WebLimits limits, RouteSet... more) throws Exception {
        return open(web, limits, (cluster, member) -> null, more);
    }

    static Site open(WebConfig web, WebLimits limits, LogIntake logs, RouteSet... more) throws Exception {
        return deploy(new Site(web, limits, logs, List.of(more), null, nothing().maintenance(), clock -> clock));
    }

    static Site inFleet(FleetSources fleet, LogIntake logs) throws Exception {
        return inFleet(fleet, logs, nothing().maintenance(), clock -> clock);
    }

    /** Its deadlines for other agents run out only when the test moves the clock. */
    static Site inVirtualTime(FleetSources fleet, MaintenanceManager maintenance) throws Exception {
        return inFleet(fleet, (cluster, member) -> null, maintenance, SetClock::steady);
    }

    private static Site inFleet(
            FleetSources fleet, LogIntake logs, MaintenanceManager maintenance, Function<SetClock, AgentClock> time)
            throws Exception {
        FleetLogIntake intake = new FleetLogIntake(fleet, logs, new SystemClock());
        Site site = deploy(new Site(WebConfig.OPEN, WebLimits.DEFAULT, intake, List.of(), fleet, maintenance, time));
        await(site.vertx.deployVerticle(intake));
        await(site.vertx.deployVerticle(new OwnerService(site.sources, fleet.transport(), site.agentClock)));
        return site;
    }

    private static Site deploy(Site site) throws Exception {
        BusCodec.registerAll(site.vertx.eventBus());
        await(site.vertx.deployVerticle(site.face));
        return site;
    }

    /** The ledger expects these judges of the cluster {@code acme}, and of a {@code lab} that is not critical. */
    Site watching(Concern... concerns) {
        ledger.expect(
                new ExpectedCluster(
                        "acme",
                        Set.of(concerns),
                        true,
                        ExpectedCluster.MAXIMUM_AGE,
                        new HealthPolicy(Catalogue.DEFAULT, false)),
                clock.wall());
        return this;
    }

    /** A judge says this, and the report shows it. */
    Site says(Saying saying) {
        assertThat(ledger.hear(saying.verdict(clock.wall(), clock.wall()))).isIn(true, false);
        return shows();
    }

    Site shows() {
        health.show(ledger.report(clock.wall()));
        return this;
    }

    HealthReport report() {
        return health.report();
    }

    HttpResponse<String> get(String path) throws Exception {
        return ask("GET", path, Map.of());
    }

    JsonObject json(String path) throws Exception {
        return new JsonObject(get(path).body());
    }

    HttpResponse<String> ask(String method, String path, Map<String, String> headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .timeout(Duration.ofSeconds(Waiting.SECONDS))
                .method(method, HttpRequest.BodyPublishers.noBody());
        new TreeMap<>(headers).forEach(request::header);
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Sends bytes as they are, and gives back everything that comes until the connection is closed. */
    String raw(String bytes) throws Exception {
        return received(bytes, socket -> {}).toString();
    }

    /** Takes one buffer of an answer every ten milliseconds; the number of bytes that come until the connection is closed. */
    long takenByTheDrop(String path) throws Exception {
        return received("GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n", socket -> {
                    socket.pause();
                    vertx.setPeriodic(10, drop -> socket.fetch(1));
                })
                .length();
    }

    /** @param reads how the client reads what comes; called before it asks */
    private Buffer received(String bytes, Consumer<NetSocket> reads) throws Exception {
        return await(OnLoop.ask(
                vertx,
                () -> net.connect(port(), "127.0.0.1").compose(socket -> {
                    Buffer received = Buffer.buffer();
                    Promise<Buffer> closed = Promise.promise();
                    socket.handler(received::appendBuffer).closeHandler(end -> closed.complete(received));
                    reads.accept(socket);
                    socket.write(bytes);
                    return closed.future();
                })));
    }

    History history() {
        return sources.history();
    }

    int port() {
        return face.actualPort();
    }

    @Override
    public void close() throws Exception {
        await(vertx.close());
    }
}
