package io.quorumwatch.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertx.micrometer.PrometheusScrapingHandler;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the examples of the manual's embedding page. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class EmbeddingExampleVertxTest {

    private FakeMember member;
    private Path configFile;

    @BeforeEach
    void startMember(Vertx vertx, @TempDir Path directory) throws Exception {
        member = FakeMember.start(
                vertx,
                FakeAnswer.page(
                        "etcd_server_has_leader 1\netcd_server_is_leader 1\netcd_server_proposals_committed_total 1\n"));
        configFile = Files.writeString(directory.resolve("quorumwatch.yaml"), """
                agent: {journal-directory: none}
                http: {listen: none}
                clusters: [{name: kv, profile: etcd, poll-every: 500ms, members: [{metrics: "%s"}]}]
                """.formatted(member.metrics()));
    }

    @Test
    void deploysInThreeLines() throws Exception {
        Vertx vertx = Vertx.vertx();
        Agent agent = new Agent(new AgentOptions().setConfigFile(configFile));
        vertx.deployVerticle(agent).await();

        try {
            assertThat(vertx.deploymentIDs()).contains(agent.deploymentID());
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void theFirstHealthCheckFollowsTheNextAgent(Vertx vertx) {
        String address = "127.0.0.1:" + member.port();
        int port = ReadinessServer.start(vertx, 0, address).await().actualPort();
        HttpProbe probe = new HttpProbe(URI.create("http://127.0.0.1:" + port));
        awaitReadiness(probe, 200);

        String agent = ((VertxInternal) vertx)
                .deploymentManager().deployments().stream()
                        .filter(each -> each.deployment().instances().stream().anyMatch(Agent.class::isInstance))
                        .findFirst()
                        .orElseThrow()
                        .id();
        vertx.undeploy(agent).await();
        awaitReadiness(probe, 503);

        vertx.deployVerticle(new Agent(new AgentOptions().addCluster("kv", "etcd", address)))
                .await();
        awaitReadiness(probe, 200);
    }

    private static void awaitReadiness(HttpProbe probe, int status) {
        Eventually.passes(
                "/ready returns " + status,
                Waiting.LIMIT,
                () -> assertThat(probe.get("/ready").status()).isEqualTo(status));
    }

    @Test
    void takesTlsAndSlackInCode(@TempDir Path secrets) throws Exception {
        Files.copy(Path.of("src/test/resources/tls/member.pem"), secrets.resolve("ca.pem"));
        Files.copy(Path.of("src/test/resources/tls/member.pem"), secrets.resolve("client.pem"));
        Files.copy(Path.of("src/test/resources/tls/member.key"), secrets.resolve("client.key"));
        Files.writeString(secrets.resolve("slack.url"), "https://hooks.example.org/chat");
        Path state = secrets.resolve("state");

        JsonObject tls = JsonObject.of(
                "ca-file", secrets + "/ca.pem",
                "cert-file", secrets + "/client.pem",
                "key-file", secrets + "/client.key");
        JsonArray members = JsonArray.of("10.0.0.1:2379", "10.0.0.2:2379", "10.0.0.3:2379");
        JsonObject slack = JsonObject.of("url-file", secrets + "/slack.url");
        AgentOptions options = new AgentOptions()
                .addCluster(JsonObject.of("name", "kv", "profile", "etcd", "tls", tls, "members", members))
                .setNotify(JsonObject.of("slack", JsonArray.of(slack)))
                .setJournalDirectory(state);

        assertThat(options.load().clusters().get(0).members())
                .hasSize(3)
                .allSatisfy(each -> assertThat(each.metrics()).hasScheme("https"));
    }

    @Test
    void acceptsWorkOnceTheClusterServes(Vertx vertx) throws Exception {
        AtomicBoolean acceptWork = new AtomicBoolean();
        PrometheusMeterRegistry registry = VertxMetrics.newRegistry();
        vertx.eventBus().<HealthReport>localConsumer(Addresses.HEALTH, message -> {
            acceptWork.set(message.body().status().healthy());
        });
        Agent agent = new Agent(new AgentOptions().setConfigFile(configFile).setRegistry(registry));
        vertx.deployVerticle(agent).await();

        Eventually.passes(
                "work is accepted", Waiting.LIMIT, () -> assertThat(acceptWork).isTrue());
        assertThat(registry.scrape()).contains("quorumwatch_info");
    }

    @Test
    void sharesTheRegistryOfVertx() throws Exception {
        AgentOptions options = new AgentOptions().setConfigFile(configFile);

        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Vertx vertx = Vertx.builder()
                .with(new VertxOptions().setMetricsOptions(new MicrometerMetricsOptions().setEnabled(true)))
                .withMetrics(new MicrometerMetricsFactory(registry))
                .build();
        Agent agent = new Agent(options.setRegistry(registry));
        Router router = Router.router(vertx);
        router.get("/metrics").blockingHandler(PrometheusScrapingHandler.create(registry));

        try {
            vertx.deployVerticle(agent).await();
            int port = vertx.createHttpServer()
                    .requestHandler(router)
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            assertThat(new HttpProbe(URI.create("http://127.0.0.1:" + port))
                            .get("/metrics")
                            .body())
                    .contains("quorumwatch_info", "vertx_http_server");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void anApplicationWithoutVertxReadsTheHealthUntilItCloses() throws Exception {
        ClusterMonitor monitor = new ClusterMonitor("127.0.0.1:" + member.port());
        try (monitor) {
            Eventually.passes(
                    "the cluster is healthy",
                    Waiting.LIMIT,
                    () -> assertThat(monitor.isHealthy()).isTrue());
        }

        assertThat(monitor.isHealthy()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "src/docs/guide/java.md",
                "src/docs/reference/embedding.md",
                "src/docs/reference/own-watchers.md",
                "src/docs/guide/java-raft.md",
                "src/docs/reference/event-bus.md",
                "src/docs/reference/raft.md",
                "src/test/resources/released/c18abb5f/java-examples.txt"
            })
    void everyJavaBlockOfThePageIsCompiled(Path page) throws IOException {
        String source = sourceOf(getClass())
                + sourceOf(FleetSubscriber.class)
                + sourceOf(ClusterFollower.class)
                + sourceOf(ClusterMonitor.class)
                + Files.readString(Path.of("src/it/host/src/main/java/example/BridgeFollower.java"))
                + Files.readString(Path.of("src/it/host/src/main/java/example/JraftAdapter.java"))
                + Files.readString(Path.of("src/it/host/src/main/java/example/RaftAdapter.java"))
                + sourceOf(OrderIntake.class)
                + sourceOf(BacklogWatcher.class)
                + sourceOf(BacklogWatcherTest.class)
                + Files.readString(Path.of("src/test/java/io/quorumwatch/HealthRouterVertxTest.java"))
                + sourceOf(ReadinessServer.class)
                + Files.readString(Path.of("src/test/java/io/quorumwatch/subscriber/StubbedAgentVertxTest.java"))
                + sourceOf(OrderIntakeVertxTest.class)
                + sourceOf(ReadinessCheckVertxTest.class)
                + Files.readString(Path.of("src/it/host/src/main/java/example/RaftRoutes.java"))
                + Files.readString(Path.of("src/it/host/src/main/java/example/JraftMember.java"))
                + Files.readString(Path.of("src/it/host/src/main/java/example/RaftMember.java"))
                + Files.readString(Path.of("src/test/java/io/quorumwatch/RaftHandlersVertxTest.java"))
                + Files.readString(Path.of("src/test/java/io/quorumwatch/AddedClustersVertxTest.java"))
                + Files.readString(Path.of("src/test/java/io/quorumwatch/AgentOptionsVertxTest.java"))
                + Files.readString(Path.of("src/test/java/io/quorumwatch/RegisteredWatchersVertxTest.java"))
                + Files.readString(Path.of("src/it/host/src/main/java/example/OwnWatcher.java"))
                + Files.readString(Path.of("src/it/host/src/main/java/example/EmbeddedAgent.java"));
        Matcher blocks = Pattern.compile("(?s)```java\\R(.*?)```").matcher(Files.readString(page));

        assertThat(blocks.results())
                .isNotEmpty()
                .allSatisfy(block -> assertThat(source).containsIgnoringWhitespaces(block.group(1)));
    }

    private static String sourceOf(Class<?> type) throws IOException {
        return Files.readString(Path.of("src/test/java", type.getName().replace('.', '/') + ".java"));
    }
}
