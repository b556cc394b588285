package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.internal.time.VirtualVertx;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole agents with {@code http.health-listen}. The member is a mock. */
@Tag("slow")
class HealthPortVertxTest {

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private VirtualHost host;

    @BeforeEach
    void startMocks() throws Exception {
        host = new VirtualHost(time);
    }

    @Test
    void servesOnlyStatusesAndNeedsNoPassword(@TempDir Path directory) throws Exception {
        String hash = BCrypt.withDefaults().hashToString(4, "test".toCharArray());
        Path web = Files.writeString(directory.resolve("web.yaml"), "basic_auth_users: {user: '" + hash + "'}");
        JsonObject unseen = JsonObject.of(
                "name",
                "m1",
                "metrics",
                host.cluster("kv").getJsonArray("members").getJsonObject(0).getString("metrics"));
        Agent agent = host.deploy(options(JsonObject.of(
                        "listen", "127.0.0.1:0", "health-listen", "127.0.0.1:0", "web-config-file", web.toString()))
                .addCluster(JsonObject.of("name", "other", "profile", "zksync", "members", JsonArray.of(unseen))));
        String probes = agent.healthListen();

        for (String path : List.of("/readyz", "/health/kv/service", "/health/kv/members/m1?unknown=keep&pretty")) {
            host.eventually(() -> assertThat(get(probes, path)).isEqualTo("200 {\"status\":\"ready\"}"));
            assertThat(get(agent.listen(), path)).startsWith("401");
        }
        host.eventually(() -> assertThat(get(probes, "/health/kv")).matches("200 .\"status\":\"(ready|affected)\"."));
        assertThat(get(probes, "/livez")).isEqualTo("200 {\"status\":\"alive\"}");
        assertThat(List.of("/health", "/health/other", "/health/other/members/m1"))
                .allSatisfy(path -> assertThat(get(probes, path)).isEqualTo("503 {\"status\":\"not_ready\"}"));
        assertThat(List.of(
                        "/",
                        "/metrics",
                        "/api/v1/clusters",
                        "/health/../metrics",
                        "/health/typo",
                        "/health/kv/members/typo"))
                .allSatisfy(path -> assertThat(get(probes, path)).isEqualTo("404 {\"status\":\"not_found\"}"));
    }

    @Test
    void reportsAShutdownEvenWithoutAMainPort() throws Exception {
        Agent agent = host.deploy(options(JsonObject.of("health-listen", "127.0.0.1:0")));
        String probes = agent.healthListen();
        host.eventually(() -> assertThat(get(probes, "/health")).startsWith("200"));

        Future<Void> stopped = agent.shutDown();

        host.eventually(() -> assertThat(get(probes, "/health")).isEqualTo("503 {\"status\":\"shutting_down\"}"));
        time.await(stopped);
    }

    @Test
    void bothPortsKeepAClusterThatTheAgentCannotSeeOnRequest() throws Exception {
        JsonObject unseen = JsonObject.of(
                "name",
                "m1",
                "metrics",
                host.cluster("kv").getJsonArray("members").getJsonObject(0).getString("metrics"));
        Agent agent = host.deploy(options(JsonObject.of("listen", "127.0.0.1:0", "health-listen", "127.0.0.1:0"))
                .addCluster(JsonObject.of("name", "other", "profile", "zksync", "members", JsonArray.of(unseen))));
        host.eventually(() -> assertThat(get(agent.listen(), "/health/other")).contains("watcher-blind"));
        time.run(Duration.ofSeconds(90));

        for (String port : List.of(agent.listen(), agent.healthListen())) {
            assertThat(get(port, "/health/other")).startsWith("503");
            assertThat(get(port, "/health/other?unknown=keep"))
                    .startsWith("200")
                    .contains("not_ready")
                    .doesNotContain("This route ignores");
        }
    }

    @Test
    void isOffByDefault() throws Exception {
        assertThat(host.options("kv").load().http().healthListen()).isNull();
    }

    @Test
    void needsAPortOfItsOwn() throws Exception {
        assertThatThrownBy(options(JsonObject.of("listen", ":9745", "health-listen", "127.0.0.1:9745"))::load)
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("health-listen", "neither http.listen");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Agent agent = new Agent(options(JsonObject.of("health-listen", "127.0.0.1:" + taken.getLocalPort())));
            assertThatThrownBy(() -> time.await(time.vertx().deployVerticle(agent)))
                    .hasMessageContaining("http.health-listen");
        }
    }

    private AgentOptions options(JsonObject http) {
        return new AgentOptions(JsonObject.of("http", http)).addCluster(host.cluster("kv"));
    }

    private String get(String address, String path) {
        HttpResponse<String> response = host.send(HttpRequest.newBuilder(URI.create("http://" + address + path)));
        return response.statusCode() + " " + response.body();
    }
}
