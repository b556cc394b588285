package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class AgentOptionsVertxTest {

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static AgentOptions servingCluster(Vertx vertx) throws Exception {
        FakeMember member = FakeMember.start(
                vertx,
                FakeAnswer.page(
                        "etcd_server_has_leader 1\netcd_server_is_leader 1\netcd_server_proposals_committed_total 1\n"));
        JsonArray members = JsonArray.of(
                JsonObject.of("name", "m1", "metrics", member.metrics().toString()));
        return new AgentOptions()
                .addCluster(JsonObject.of("name", "kv", "profile", "etcd", "poll-every", "200ms", "members", members));
    }

    @Test
    void settingsInCodeOpenNoPortAndKeepNoJournalUnlessTheySaySo(@TempDir Path directory) throws Exception {
        AgentOptions options = new AgentOptions().addCluster("kv", "etcd", "127.0.0.1:1", "127.0.0.1:2");
        AgentConfig plain = options.load();
        options = options.setId("a")
                .setListen("127.0.0.1:0")
                .setJournalDirectory(directory)
                .setNotify(JsonObject.of("alertmanagers", JsonArray.of("http://127.0.0.1:3")));
        AgentConfig set = new AgentOptions(new JsonObject(options.toJson().encode())).load();

        assertThat(plain.http().enabled()).isFalse();
        assertThat(plain.agent().journalDirectory()).isNull();
        assertThat(plain.memberCount()).isEqualTo(2);
        assertThat(set.http().enabled()).isTrue();
        assertThat(set.agent().id()).isEqualTo("a");
        assertThat(set.agent().journalDirectory()).isEqualTo(directory);
        assertThat(set.notification().receivers()).hasSize(1);
    }

    @Test
    void aFileKeepsItsDefaultsAndExcludesSettingsInCode(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("q.yaml"), "clusters: [{name: kv, profile: etcd, members: ['127.0.0.1:1']}]");
        AgentOptions options = new AgentOptions().setConfigFile(file);

        assertThat(options.load().http().port()).isEqualTo(9745);
        assertThatThrownBy(options.setId("a")::load).hasMessageContaining("config-file cannot be combined");
    }

    @Test
    void invalidOptionsFailTheDeploymentAndLeaveNothingBehind(Vertx vertx) {
        Agent agent = new Agent(new AgentOptions().addCluster("kv", "etdc", "127.0.0.1:1"));

        assertThatThrownBy(vertx.deployVerticle(agent)::await)
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("etdc");
        assertThat(agent.health().status()).isEqualTo(HealthStatus.NOT_READY);
        assertThat(vertx.deploymentIDs()).isEmpty();
    }

    @Test
    void deploysByClassNameAndUndeploysEveryPart(Vertx vertx) throws Exception {
        AgentOptions options = servingCluster(vertx);
        Set<String> before = Set.copyOf(vertx.deploymentIDs());

        String id = vertx.deployVerticle("io.quorumwatch.Agent", new DeploymentOptions().setConfig(options.toJson()))
                .await();

        assertThat(report(vertx, Addresses.HEALTH_REQUEST).await().components()).containsKey("agent/loop");
        vertx.undeploy(id).await();
        assertThat(vertx.deploymentIDs()).isEqualTo(before);
    }

    @Test
    void failingScrapesKeepTheirReleasedReason(Vertx vertx) {
        Agent agent = new Agent(new AgentOptions().addCluster("kv", "etcd", "127.0.0.1:1"));
        var unused = vertx.deployVerticle(agent).await();

        Eventually.passes(
                "most scrapes fail",
                Waiting.LIMIT,
                () -> assertThat(agent.health().components().values())
                        .extracting(component -> component.reason())
                        .contains("most-looks-fail"));
    }

    @Test
    void refusesSeveralInstances(Vertx vertx) throws Exception {
        DeploymentOptions two = new DeploymentOptions()
                .setConfig(servingCluster(vertx).toJson())
                .setInstances(2);

        assertThatThrownBy(vertx.deployVerticle("io.quorumwatch.Agent", two)::await)
                .hasMessageContaining("only one instance");
    }

    /** The server is the first part to start, so it must be the last to stop, after it has announced that. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undeployingOrClosingStopsInOrder(boolean close) throws Exception {
        try (VirtualVertx time = new VirtualVertx()) {
            Vertx vertx = time.vertx();
            Agent agent = VirtualHost.deploy(
                    time,
                    vertx,
                    new AgentOptions()
                            .addCluster("kv", "etcd", "127.0.0.1:1")
                            .setListen("127.0.0.1:0")
                            .load(),
                    null);
            String health = agent.listen() + "/health";
            assertThat(get(health).body()).doesNotContain("shutting_down");

            Future<Void> stopped = close ? vertx.close() : vertx.undeploy(agent.deploymentID());

            time.eventually(
                    "the stop is announced",
                    () -> assertThat(get(health).body()).contains("shutting_down"));
            time.await(stopped);
            assertThat(vertx.deploymentIDs()).isEmpty();
        }
    }

    @Test
    void theHostServesHealthUntilTheAgentIsUndeployed(Vertx vertx) throws Exception {
        Agent agent = new Agent(servingCluster(vertx));
        HealthChecks checks = HealthChecks.create(vertx)
                .register("cluster", agent.clusterCheck("kv"))
                .register("member", agent.memberCheck("kv", "m1"))
                .register("no-cluster", agent.clusterCheck("kw"))
                .register("no-member", agent.memberCheck("kv", "m2"));
        assertThat(up(checks)).isEmpty();
        String id = vertx.deployVerticle(agent).await();
        Router router = Router.router(vertx);
        router.route("/qw/*").subRouter(agent.router());
        String base = "127.0.0.1:"
                + vertx.createHttpServer()
                        .requestHandler(router)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort() + "/qw";

        Eventually.passes(
                "both are up",
                Waiting.LIMIT,
                () -> assertThat(up(checks)).containsExactlyInAnyOrder("cluster", "member"));
        Eventually.passes("every route responds", Waiting.LIMIT, () -> {
            for (String path : Set.of(
                    "/health/kv",
                    "/health/kv/members/m1",
                    "/api/v1/clusters/kv",
                    "/metrics",
                    "/runbook/kv",
                    "/",
                    "/page/main.js")) {
                assertThat(get(base + path).statusCode()).as(path).isEqualTo(200);
            }
        });
        HttpRequest write = HttpRequest.newBuilder(URI.create("http://" + base + "/api/v1/maintenance"))
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        assertThat(client.send(write, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(403);

        vertx.undeploy(id).await();
        assertThat(up(checks)).isEmpty();
        assertThat(get(base + "/health/kv").statusCode()).isEqualTo(503);
        assertThat(agent.health().status()).isEqualTo(HealthStatus.NOT_READY);
    }

    private static Future<HealthReport> report(Vertx vertx, String address) {
        return vertx.eventBus().<HealthReport>request(address, "").map(reply -> reply.body());
    }

    private static List<String> up(HealthChecks checks) {
        return checks.checkStatus().await().getChecks().stream()
                .filter(check -> check.getUp())
                .map(check -> check.getId())
                .toList();
    }

    private HttpResponse<String> get(String address) {
        return client.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://" + address)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
