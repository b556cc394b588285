package io.quorumwatch;

import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.internal.time.VirtualVertx;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole agents, paging for a missing backup. The member, Slack and the fleet's network are mocks. */
@Tag("slow")
class AcknowledgeVertxTest {

    private static final String TOKEN = "0123456789abcdef";
    private static final String INCIDENTS = "/api/v1/incidents";
    private static final String ROUTE = INCIDENTS + "/kv/acknowledge";
    private static final String NOTE = "{\"note\": \"new disk, \u0645\u06CC\u200C\u06A9\u0646\u0645\"}";

    private final InMemoryFleet network = new InMemoryFleet();

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private VirtualHost host;

    @BeforeEach
    void startMocks() throws Exception {
        host = new VirtualHost(time);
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
    void needsTheTokenAndSurvivesARestart() throws Exception {
        Agent first = host.deploy(new AgentOptions(settings("a")));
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
        host.undeploy(first);
        Agent second = host.deploy(new AgentOptions(settings("a")));

        host.awaitStatus(second, "kv/backup", AFFECTED, "backup-overdue");
        assertThat(host.get(second, INCIDENTS)).contains("acknowledgement", "new disk", "notified");
    }

    @Test
    void onlyNamedUsersAcknowledgeWithoutTheToken() throws Exception {
        String hash = BCrypt.withDefaults().hashToString(4, "secret".toCharArray());
        Path web = Files.writeString(
                directory.resolve("web.yaml"), "basic_auth_users: {ann: '%s', bob: '%s'}".formatted(hash, hash));
        JsonObject settings = settings("a");
        settings.getJsonObject("http")
                .put("web-config-file", web.toString())
                .put("external-url", "https://ops.example.org:443/qw");
        AgentConfig byDefault = new AgentOptions(settings).load();
        settings.getJsonObject("http").put("acknowledge-users", JsonArray.of("ann"));
        Agent agent = host.deploy(new AgentOptions(settings));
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

        time.await(agent.reload(byDefault));
        assertRefused(post(agent, ROUTE, "ann:secret"), 401, "http.write-token-file");
    }

    @Test
    void expires() throws Exception {
        Agent agent = host.deploy(new AgentOptions(settings("a")));
        host.awaitMessage("Firing (page)");

        assertThat(host.post(agent, ROUTE, TOKEN, "{\"for\": \"1s\"}").statusCode())
                .isEqualTo(200);

        host.eventually(() -> assertThat(host.get(agent, INCIDENTS))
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
        Agent called = deployInFleet(time.vertx(), "a");
        Agent peer = deployInFleet(time.newVertx(), "b");
        host.eventually(() -> assertThat(List.of(host.get(called, INCIDENTS), host.get(peer, INCIDENTS)))
                .allMatch(json -> json.contains("notified")));

        assertThat(host.post(called, ROUTE, TOKEN, NOTE).statusCode()).isEqualTo(200);
        host.undeploy(called);

        host.eventually(() -> assertThat(host.get(peer, INCIDENTS)).contains("acknowledgement", "new disk"));
        assertThat(host.get(peer, "/api/v1/clusters")).contains("acknowledgement", "new disk");
    }

    private Agent deployInFleet(Vertx vertx, String name) throws Exception {
        JsonObject fleet =
                JsonObject.of("listen", "127.0.0.1:5701", "peers", JsonArray.of("127.0.0.1:5701"), "replicas", 2);
        AgentConfig config = new AgentOptions(settings(name).put("fleet", fleet)).load();
        return VirtualHost.deploy(time, vertx, config, network.join(name));
    }
}
