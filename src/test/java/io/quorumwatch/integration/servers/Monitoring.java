package io.quorumwatch.integration.servers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.testing.MockApi;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentView;
import io.quorumwatch.testing.process.BusSubscriber;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.MetricsPage;
import io.quorumwatch.testing.process.RunningAgent;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** Runs one agent that watches a node twice: as a static member, and as a pod that a mock Kubernetes API lists. */
final class Monitoring {

    private static final String STATIC = "static";
    private static final String DISCOVERED = "discovered";

    private final ManualPage page;
    private final Node node;
    private final int port;
    private final ObjectNode cluster;

    /** Uses the manual's cluster with the node's port. The names of files are relative to the node's directory. */
    Monitoring(ManualPage page, Node node, int port) {
        this.page = page;
        this.node = node;
        this.port = port;
        // The interval bounds the scrape timeout, which must allow for a TLS handshake on saturated CPUs.
        cluster = page.cluster().put("poll-every", "3s");
        // The node is on loopback, but a user's is not.
        cluster.put("enable-compression", true);
    }

    /** Adds the keys of a YAML mapping to the cluster. */
    Monitoring with(String yaml) {
        cluster.setAll(Pods.yaml(yaml));
        return this;
    }

    /** Asserts for both clusters that the scrape and exactly these kinds of checks pass, and that the agent lacks no privilege. */
    void assertPasses(String... checks) throws IOException, TimeoutException {
        Vertx vertx = Vertx.vertx();
        try (RunningAgent agent = RunningAgent.run(configuration(new MockApi(vertx)))) {
            for (String watched : List.of(STATIC, DISCOVERED)) {
                assertReading(agent, watched, checks);
                node.await(agent, "the " + watched + " node is a serving leader", view -> assertServes(view, watched));
            }
            // Without a log source, Nomad and Consul do not show restarts.
            node.await(
                    agent,
                    "the privileges leave no blind spot",
                    view -> assertThat(view.get("/api/v1/blind-spots").json().required("blind_spots"))
                            .filteredOn(spot -> !spot.path("condition").asText().equals("crash-loop"))
                            .isEmpty());
        } finally {
            Waiting.await(vertx.close());
        }
    }

    /** Asserts that the condition opens an incident, while the static cluster stays healthy. */
    void assertWarns(String condition) throws IOException, TimeoutException {
        Vertx vertx = Vertx.vertx();
        try (RunningAgent agent = RunningAgent.run(configuration(new MockApi(vertx)))) {
            node.await(agent, condition + " opens an incident", view -> {
                assertThat(view.get("/api/v1/incidents").body()).contains(condition);
                assertServes(view, STATIC);
            });
        } finally {
            Waiting.await(vertx.close());
        }
    }

    /** Asserts that the agent blames its own credentials. */
    void assertDenied() throws IOException, TimeoutException {
        Vertx vertx = Vertx.vertx();
        try (RunningAgent agent = RunningAgent.run(configuration(new MockApi(vertx)))) {
            node.await(
                    agent,
                    "the credentials are blamed",
                    view -> assertThat(view.get("/api/v1/incidents").body()).contains("credentials-rejected"));
        } finally {
            Waiting.await(vertx.close());
        }
    }

    private void assertReading(RunningAgent agent, String watched, String... checks) {
        try (BusSubscriber readings = agent.subscribe("quorumwatch.reading." + watched)) {
            node.await("the " + watched + " node passes its scrape and checks", () -> {
                List<JsonNode> received = readings.bodies();
                assertThat(received).as("readings").isNotEmpty();
                JsonNode reading = received.get(received.size() - 1);
                assertThat(reading.hasNonNull("failure"))
                        .as("failure in %s", reading)
                        .isFalse();
                assertThat(reading.at("/status/checks"))
                        .as("checks in %s", reading)
                        .filteredOn(check -> check.path("outcome").asText().equals("passed"))
                        .map(check -> check.path("kind").asText())
                        .containsExactlyInAnyOrder(checks);
            });
        }
    }

    private static void assertServes(AgentView view, String watched) {
        MetricsPage metrics = view.get("/metrics").metrics("quorumwatch_");
        for (String gauge : List.of("quorumwatch_member_up", "quorumwatch_member_serving", "quorumwatch_leaders")) {
            assertThat(metrics.value(gauge, Map.of("watched", watched)))
                    .as(gauge)
                    .isEqualTo(1);
        }
        HttpProbe.Answer health = view.get("/health/" + watched);
        assertThat(health.status()).as(health.body()).isEqualTo(200);
    }

    private String configuration(MockApi kubernetes) throws IOException {
        ObjectNode configured = cluster.deepCopy().put("name", STATIC);
        ObjectNode member = configured.withObject("/members/0");
        member.put("metrics", URI.create(member.path("metrics").asText()).getScheme() + "://127.0.0.1:" + port);
        configured.putArray("members").add(member);

        ObjectNode discovered = cluster.deepCopy().put("name", DISCOVERED).without("members");
        discovered.putObject("discover").set("kubernetes", discovery(kubernetes));

        ObjectNode root = Pods.yaml("{http: {listen: '127.0.0.1:0'}, agent: {journal-directory: none}}");
        root.putArray("clusters").add(configured).add(discovered);
        resolveFiles(root);
        return root.toPrettyString();
    }

    /** Lists one pod, and returns the settings that find it: those of the chart's example, if there is one. */
    private ObjectNode discovery(MockApi kubernetes) throws IOException {
        Path example = Path.of("conf/helm/quorumwatch/examples", page.name() + ".yaml");
        ObjectNode settings = Files.exists(example)
                ? Pods.yaml(Files.readString(example)).withObject("/config/clusters/0/discover/kubernetes")
                : Pods.yaml("{namespace: storage, selector: app=server}");
        String namespace = settings.path("namespace").asText();
        ObjectNode pod = Pods.with(Pods.running(page.name() + "-0", "127.0.0.1"), "/metadata/namespace", namespace);
        kubernetes.put(
                "/api/v1/namespaces/" + namespace + "/pods",
                200,
                "{\"metadata\": {\"resourceVersion\": \"7\"}, \"items\": [" + pod + "]}");
        Path kubeconfig = node.write("kubeconfig", """
                current-context: test
                contexts: [{name: test, context: {cluster: test}}]
                clusters: [{name: test, cluster: {server: "%s"}}]
                """.formatted(kubernetes.url()));
        return settings.put("port", port).put("kubeconfig", kubeconfig.toString());
    }

    private void resolveFiles(JsonNode settings) {
        for (Map.Entry<String, JsonNode> setting : settings.properties()) {
            if (setting.getKey().endsWith("-file")) {
                Path file = node.directory().resolve(setting.getValue().asText());
                ((ObjectNode) settings).put(setting.getKey(), file.toString());
            }
        }
        settings.forEach(this::resolveFiles);
    }
}
