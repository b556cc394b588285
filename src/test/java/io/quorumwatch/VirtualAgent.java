package io.quorumwatch;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.measure.EtcdGateway;
import io.quorumwatch.measure.EtcdPage;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;

/** A deployed agent in virtual time. It scrapes the cluster {@code kv} every 10 s: three healthy mock etcd members whose indexes advance. */
final class VirtualAgent implements AutoCloseable {
    final VirtualVertx time = new VirtualVertx();
    final Vertx vertx = time.vertx();
    final PrometheusMeterRegistry registry = VertxMetrics.newRegistry();
    final Map<String, Integer> counts = new ConcurrentHashMap<>();
    final Agent agent;

    /** By how many entries a member is behind, by its place. Member 0 leads. */
    final Map<Integer, Long> behind = new ConcurrentHashMap<>();

    /** The places of the members that accept requests and never respond. */
    final Set<Integer> hanging = ConcurrentHashMap.newKeySet();

    final List<HttpServer> servers = new ArrayList<>();

    /** {@code inFleet} makes it the only agent of a fleet. */
    VirtualAgent(boolean inFleet) throws Exception {
        EtcdPage page = EtcdPage.of(Files.readString(Path.of("src/test/resources/pages/etcd-member.prom")));
        JsonArray members = new JsonArray();
        for (int place = 0; place < 3; place++) {
            members.add(serve(page, place));
        }
        JsonObject settings = JsonObject.of("agent", JsonObject.of("id", "a"));
        if (inFleet) {
            settings.put("fleet", JsonObject.of("listen", "127.0.0.1:5701", "peers", JsonArray.of("127.0.0.1:5701")));
        }
        AgentConfig config = new AgentOptions(settings)
                .addCluster(JsonObject.of("name", "kv", "profile", "etcd", "poll-every", "10s", "members", members))
                .load();
        agent = new Agent(new AgentRuntime(
                        config,
                        registry,
                        Profiles.load(),
                        time,
                        WebConfig.OPEN,
                        List.of(),
                        new WatcherRegistry(),
                        inFleet ? new InMemoryFleet().join("a") : null)
                .interceptBus());
        Waiting.await(vertx.deployVerticle(agent));
    }

    private JsonObject serve(EtcdPage page, int place) throws TimeoutException {
        HttpServer server = Waiting.await(vertx.createHttpServer()
                .requestHandler(request -> respond(request, page, place))
                .listen(0, "127.0.0.1"));
        servers.add(server);
        return JsonObject.of("name", "member-" + place, "metrics", "127.0.0.1:" + server.actualPort());
    }

    private void respond(HttpServerRequest request, EtcdPage page, int place) {
        if (hanging.contains(place)) {
            return;
        }
        long writes = seconds() - behind.getOrDefault(place, 0L);
        if (request.path().equals("/metrics")) {
            count("scrapes");
            var unused = request.response().end(page.teller(0, place).page(writes));
        } else {
            count("probe requests");
            new EtcdGateway(0, place).respond(request, 1_000_000 + writes);
        }
    }

    long seconds() {
        return Duration.ofNanos(time.nanos()).toSeconds();
    }

    void count(String work) {
        counts.merge(work, 1, Integer::sum);
    }

    void run(Duration duration) throws TimeoutException {
        time.run(duration, () -> {});
    }

    /** The agent's deployed verticle of this type. */
    <T> T verticle(Class<T> type) {
        return ((VertxInternal) vertx)
                .deploymentManager().deployments().stream()
                        .flatMap(each -> each.deployment().instances().stream())
                        .filter(type::isInstance)
                        .map(type::cast)
                        .findFirst()
                        .orElseThrow();
    }

    @Override
    public void close() throws Exception {
        time.close();
    }
}
