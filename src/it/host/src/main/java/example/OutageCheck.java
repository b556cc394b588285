package example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.quorumwatch.subscriber.FakeCluster;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Follows the outage of a mock member with TLS through the routes, a subscription, the bridge and a mock Slack. */
final class OutageCheck {

    private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> bridge = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> slack = new LinkedBlockingQueue<>();

    void run(Path certificates) throws IOException, InterruptedException {
        Vertx vertx = Vertx.vertx();
        try {
            HttpServer member = member(vertx, certificates);
            Agent agent = new Agent(options(vertx, member, certificates));
            String deployment = vertx.deployVerticle(agent).await();
            URI base = URI.create("http://" + agent.listen());
            ClusterSubscription.open(vertx, "kv", report -> reports.add("is " + report.service()));
            vertx.deployVerticle(new BridgeFollower("kv", agent.listen(), bridge::add))
                    .await();
            expect(reports, "is SERVING");
            expect(bridge, "kv is healthy");
            EmbeddedAgentCheck.expectStatus(base.resolve("/health/kv"), 200);
            EmbeddedAgentCheck.expectStatus(base.resolve("/metrics"), 200);

            member.close().await();
            expect(slack, "kv is down");
            expect(reports, "is NOT_SERVING");
            expect(bridge, "kv is not healthy");
            EmbeddedAgentCheck.expectStatus(base.resolve("/health/kv"), 503);

            vertx.undeploy(deployment).await();
            expect(bridge, "kv is unknown: no agent");
            FakeCluster.serving(vertx, "kv", "n1");
            expect(reports, "is SERVING");
        } finally {
            vertx.close().await();
        }
    }

    private static HttpServer member(Vertx vertx, Path certificates) {
        var identity = new PemKeyCertOptions()
                .setCertPath(certificates.resolve("loopback.pem").toString())
                .setKeyPath(certificates.resolve("agent.key").toString());
        return vertx.createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(identity))
                .requestHandler(request -> {
                    var unused = request.response().end(EmbeddedAgentCheck.METRICS);
                })
                .listen(0, "127.0.0.1")
                .await();
    }

    private AgentOptions options(Vertx vertx, HttpServer member, Path certificates) {
        int receiver = vertx.createHttpServer()
                .requestHandler(request -> request.bodyHandler(body -> {
                    slack.add(body.toString());
                    var unused = request.response().end("ok");
                }))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        JsonObject cluster = JsonObject.of("name", "kv", "profile", "etcd", "poll-every", "500ms", "probe-every", "off")
                .put("members", JsonArray.of("127.0.0.1:" + member.actualPort()))
                .put(
                        "tls",
                        JsonObject.of(
                                "ca-file", certificates.resolve("loopback.pem").toString()))
                .put("thresholds", JsonObject.of("cluster-not-ready", "1s"));
        return new AgentOptions()
                .setListen("127.0.0.1:0")
                .setNotify(JsonObject.of("slack", JsonArray.of("http://127.0.0.1:" + receiver)))
                .addCluster(cluster);
    }

    private static void expect(BlockingQueue<String> lines, String part) throws InterruptedException {
        String line = "";
        while (!line.contains(part)) {
            line = lines.poll(2, TimeUnit.MINUTES);
            if (line == null) {
                throw new AssertionError("Expected: " + part);
            }
        }
    }
}
