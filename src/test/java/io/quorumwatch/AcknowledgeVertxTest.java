package io.quorumwatch;

import static io.quorumwatch.EmbeddingHost.await;
import static io.quorumwatch.EmbeddingHost.awaitComponent;
import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.WebConfig;
import io.quorumwatch.custom.WatcherRegistry;
import io.quorumwatch.face.metrics.VertxMetrics;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.time.SystemClock;
import io.quorumwatch.wiring.AgentRuntime;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Whole agents, paging for a missing backup. The member, Slack and the fleet's network are mocks. */
@Timeout(150)
@ExtendWith(VertxExtension.class)
class AcknowledgeVertxTest {

    private static final String TOKEN = "0123456789abcdef";
    private static final String INCIDENTS = "/api/v1/incidents";
    private static final String ROUTE = INCIDENTS + "/kv/acknowledge";
    private static final String NOTE = "{\"note\": \"new disk, \u0645\u06CC\u200C\u06A9\u0646\u0645\"}";

    private final InMemoryFleet network = new InMemoryFleet();

    @TempDir
    private Path directory;

    private EmbeddingHost host;

    @BeforeEach
    void startMocks(Vertx vertx) throws Exception {
        host = new EmbeddingHost(vertx);
    }

    private JsonObject settings(String agent) throws Exception {
        JsonObject settings = host.options()
                .addCluster(host.cluster("kv").put("backup", JsonObject.of("max-age", "2s", "severity", "page")))
                .setJournalDirectory(directory.resolve(agent))
                .toJson();
        settings.getJsonObject("http")
                .put(
                        "write-token-file",
                        Files.writeString(directory.resolve("token"), TOKEN).toString());
        return settings;
    }

    @Test
    void needsTheTokenAndSurvivesARestart(Vertx vertx) throws Exception {
        Agent first = new Agent(new AgentOptions(settings("a")));
        String deployment = vertx.deployVerticle(first).await();
        host.awaitMessage("Firing (page)");
        assertThat(host.post(first, ROUTE, "wrong", NOTE).statusCode()).isEqualTo(401);
        assertThat(host.post(first, INCIDENTS + "/other/acknowledge", TOKEN, NOTE)
                        .statusCode())
                .isEqualTo(404);
        for (String body : List.of(
                "[]", "{\"note\": 1}", "{\"nite\": \"\"}", "{\"note\": \"a\\nb\"}", "{\"note\": \"a\u202Eb\"}")) {
            assertThat(host.post(first, ROUTE, TOKEN, body).statusCode())
                    .as(body)
                    .isEqualTo(400);
        }
        assertThat(host.get(first, INCIDENTS)).doesNotContain("acknowledge");

        assertThat(host.post(first, ROUTE, TOKEN, NOTE).statusCode()).isEqualTo(200);
        vertx.undeploy(deployment).await();
        Agent second = new Agent(new AgentOptions(settings("a")));
        var unused = vertx.deployVerticle(second).await();

        awaitComponent(second, "kv/backup", AFFECTED, "backup-overdue");
        assertThat(host.get(second, INCIDENTS)).contains("acknowledgement", "new disk", "notified");
    }

    @Test
    void onlyNamedUsersAcknowledgeWithoutTheToken(Vertx vertx) throws Exception {
        String hash = BCrypt.withDefaults().hashToString(4, "secret".toCharArray());
        Path web = Files.writeString(
                directory.resolve("web.yaml"), "basic_auth_users: {ann: '%s', bob: '%s'}".formatted(hash, hash));
        JsonObject settings = settings("a");
        settings.getJsonObject("http")
                .put("web-config-file", web.toString())
                .put("external-url", "https://ops.example.org:443/qw");
        AgentConfig byDefault = new AgentOptions(settings).load();
        settings.getJsonObject("http").put("acknowledge-users", JsonArray.of("ann"));
        Agent agent = new Agent(new AgentOptions(settings));
        var unused = vertx.deployVerticle(agent).await();
        host.awaitMessage("Firing (page)");

        assertRefused(post(agent, ROUTE, "ann:wrong"), 401, "Authorization");
        assertRefused(post(agent, ROUTE, "bob:secret"), 403, "bob is not in http.acknowledge-users");
        assertRefused(post(agent, ROUTE, "ann:secret", "X-Quorumwatch-Token", "wrong"), 403, "X-Quorumwatch-Token");
        for (String origin :
                List.of("https://other.example", "http://ops.example.org", "https://ops.example.org:8443", "null")) {
            assertRefused(post(agent, ROUTE, "ann:secret", "Origin", origin), 403, "Origin header");
        }
        assertRefused(post(agent, ROUTE, "ann:secret", "Content-Type", "text/plain"), 415, "Content-Type");
        assertRefused(post(agent, "/api/v1/maintenance", "ann:secret"), 401, "http.write-token-file");
        assertRefused(post(agent, "/api/v1/clusters/kv/backup", "ann:secret"), 401, "http.write-token-file");
        assertThat(cli(agent, "ann", "acknowledge kv --undo").err()).contains("not acknowledged");
        assertThat(cli(agent, "ann", "acknowledge kv --for 2").err()).contains("invalid duration");

        assertThat(post(agent, ROUTE, "ann:secret", "Origin", "https://ops.example.org")
                        .body())
                .contains("\"author\":\"ann\"");
        assertThat(post(agent, ROUTE, "bob:secret", "X-Quorumwatch-Token", TOKEN)
                        .body())
                .contains("\"author\":\"bob\"");
        assertThat(cli(agent, "ann", "acknowledge kv --author bob --for 2h").out())
                .contains(", or until it gets worse");
        assertThat(cli(agent, "bob", "status").out()).containsPattern("acknowledged by ann at \\S+ until \\S+");
        assertThat(cli(agent, "ann", "acknowledge kv --undo").out()).contains("Reminders resume");
        assertThat(cli(agent, "bob", "status").out()).contains("backup-overdue").doesNotContain("acknowledged");

        agent.reload(byDefault).await();
        assertRefused(post(agent, ROUTE, "ann:secret"), 401, "http.write-token-file");
    }

    @Test
    void expires(Vertx vertx) throws Exception {
        Agent agent = new Agent(new AgentOptions(settings("a")));
        var unused = vertx.deployVerticle(agent).await();
        host.awaitMessage("Firing (page)");

        assertThat(host.post(agent, ROUTE, TOKEN, "{\"for\": \"1s\"}").statusCode())
                .isEqualTo(200);

        await(() -> assertThat(host.get(agent, INCIDENTS))
                .contains("acknowledgement-expired")
                .doesNotContain("\"acknowledgement\""));
    }

    private HttpResponse<String> post(Agent agent, String path, String login, String... header) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + agent.listen() + path))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(NOTE));
        return host.send(header.length == 0 ? request : request.setHeader(header[0], header[1]));
    }

    private static void assertRefused(HttpResponse<String> response, int status, String culprit) {
        assertThat(response.body()).contains(culprit);
        assertThat(response.statusCode()).isEqualTo(status);
    }

    private static CliHarness.Ended cli(Agent agent, String user, String command) {
        return CliHarness.ofProgram().run((command + " --url " + user + ":secret@" + agent.listen()).split(" ", -1));
    }

    @Test
    void survivesAHandover() throws Exception {
        Vertx one = Vertx.vertx();
        Vertx other = Vertx.vertx();
        try {
            Agent called = fleetAgent("a");
            Agent peer = fleetAgent("b");
            var unused = Future.all(one.deployVerticle(called), other.deployVerticle(peer))
                    .await();
            await(() -> assertThat(List.of(host.get(called, INCIDENTS), host.get(peer, INCIDENTS)))
                    .allMatch(json -> json.contains("notified")));

            assertThat(host.post(called, ROUTE, TOKEN, NOTE).statusCode()).isEqualTo(200);
            one.undeploy(called.deploymentID()).await();

            await(() -> assertThat(host.get(peer, INCIDENTS)).contains("acknowledgement", "new disk"));
            assertThat(host.get(peer, "/api/v1/clusters")).contains("acknowledgement", "new disk");
        } finally {
            var unused = Future.join(one.close(), other.close()).await();
        }
    }

    private Agent fleetAgent(String name) throws Exception {
        JsonObject fleet =
                JsonObject.of("listen", "127.0.0.1:5701", "peers", JsonArray.of("127.0.0.1:5701"), "replicas", 2);
        AgentConfig config = new AgentOptions(settings(name).put("fleet", fleet)).load();
        return new Agent(new AgentRuntime(
                config,
                VertxMetrics.newRegistry(),
                Profiles.load(),
                new SystemClock(),
                WebConfig.OPEN,
                List.of(),
                new WatcherRegistry(),
                network.join(name)));
    }
}
