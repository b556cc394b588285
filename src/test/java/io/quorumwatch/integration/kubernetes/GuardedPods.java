package io.quorumwatch.integration.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.Agent;
import io.quorumwatch.Agents;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.testing.TestAgents;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Pod objects that stand for the members of a real etcd, and an agent that guards them with the chart's own RBAC and webhook. The test
 * writes their status, as a kubelet would. Their host names resolve nowhere.
 */
final class GuardedPods implements AutoCloseable {

    static final String TOKEN = "0123456789abcdefghij";
    static final String PODS = "/api/v1/namespaces/storage/pods/";
    static final String NODE = "/api/v1/nodes/node";

    private static final Path TLS = Path.of("src/test/resources/tls").toAbsolutePath();

    record Response(int status, String text) {}

    private final KubeTools tools;
    private final EtcdCluster etcd;
    private final String server;
    private final String adminToken;
    private final String controllerToken;
    private final int guardPort = FreePorts.takeStable(1).get(0);
    private final Vertx vertx = Vertx.vertx();
    private final HttpClientAgent client =
            vertx.createHttpClient(new HttpClientOptions().setTrustAll(true).setVerifyHost(false));
    private final Agent agent;

    GuardedPods(KubeTools tools, EtcdCluster etcd, String server, String adminToken) throws Exception {
        this.tools = tools;
        this.etcd = etcd;
        this.server = server;
        this.adminToken = adminToken;
        tools.run("kubectl", "create", "namespace", "storage");
        install();
        // The API server's default roles give this account the controller's rights.
        tools.run("kubectl", "create", "serviceaccount", "statefulset-controller", "--namespace=kube-system");
        controllerToken = tools.run("kubectl", "create", "token", "statefulset-controller", "--namespace=kube-system");
        assertThat(send(HttpMethod.POST, "/api/v1/nodes", "{\"metadata\": {\"name\": \"node\"}}")
                        .status())
                .isEqualTo(201);
        String set = send(HttpMethod.POST, "/apis/apps/v1/namespaces/storage/statefulsets", """
                {"metadata": {"name": "etcd"}, "spec": {"replicas": 3, "selector": {"matchLabels": {"app": "etcd"}},
                 "template": {"metadata": {"labels": {"app": "etcd"}}, "spec": {"containers": [{"name": "etcd", "image": "etcd"}]}}}}
                """)
                .text();
        for (int i = 0; i < etcd.members().size(); i++) {
            create(i, new JsonObject(set).getJsonObject("metadata").getString("uid"));
        }
        Files.writeString(tools.files().path().resolve("token"), TOKEN);
        Files.writeString(
                tools.files().path().resolve("agent.conf"),
                Files.readString(tools.kubeconfig())
                        .replace(adminToken, tools.run("kubectl", "create", "token", "guard-quorumwatch")));
        agent = TestAgents.of(config("enforce"), VertxMetrics.newRegistry());
        Waiting.await(vertx.deployVerticle(agent));
    }

    /** The webhook is pointed at a local port, because no Service is routed here. Its path leaves the mode to the agent. */
    private void install() throws Exception {
        String manifests = tools.run(
                "helm",
                "template",
                "guard",
                KubeTools.CHART,
                "--kube-version=1.34.0",
                KubeTools.example("etcd-statefulset"),
                "--set=image.repository=none,fleet.enabled=false,guard.enabled=true,guard.token=" + TOKEN);
        String bundle = Base64.getEncoder().encodeToString(Files.readAllBytes(TLS.resolve("agent.pem")));
        String objects = KubeTools.parse(manifests).stream()
                .filter(JsonNode::isObject)
                .map(object -> {
                    object.path("webhooks").forEach(webhook -> {
                        String path = webhook.at("/clientConfig/service/path")
                                .asText()
                                .replace("/enforce", "");
                        ((ObjectNode) webhook)
                                .putObject("clientConfig")
                                .put("url", "https://127.0.0.1:" + guardPort + path)
                                .put("caBundle", bundle);
                    });
                    return object.toString();
                })
                .collect(Collectors.joining("\n"));
        tools.run(
                "kubectl",
                "create",
                "--validate=strict",
                "--filename=" + tools.files().write("guard.json", objects));
    }

    void reinstall() {
        tools.run("kubectl", "apply", "--filename=" + tools.files().path().resolve("guard.json"));
    }

    private void create(int index, String owner) throws Exception {
        String pod = """
                {"metadata": {"name": "etcd-%1$d", "labels": {"app": "etcd"},
                  "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "etcd", "uid": "%2$s", "controller": true}]},
                 "spec": {"nodeName": "node", "hostname": "etcd-%1$d", "subdomain": "peers",
                  "containers": [{"name": "etcd", "image": "etcd", "ports": [{"name": "client", "containerPort": %3$d}]}]}}
                """.formatted(index, owner, etcd.member(index).clients().getPort());
        assertThat(send(HttpMethod.POST, PODS, pod).status()).isEqualTo(201);
        report(index, "{\"running\": {}}");
    }

    void report(int index, String state) throws Exception {
        patch(PODS + "etcd-" + index + "/status", """
                {"status": {"phase": "Running", "podIP": "127.0.0.1",
                 "containerStatuses": [{"name": "etcd", "image": "etcd", "imageID": "", "ready": true, "restartCount": 0, "state": %s}]}}
                """.formatted(state));
    }

    private AgentConfig config(String mode) throws Exception {
        return Agents.loadConfig(tools.files().write("guard.yaml", """
                agent: {journal-directory: "%s"}
                http: {listen: "127.0.0.1:0"}
                guard: {listen: "127.0.0.1:%d", cert-file: "%3$s/agent.pem", key-file: "%3$s/agent.key", token-file: token, mode: %4$s}
                clusters:
                  - name: kv
                    profile: etcd
                    thresholds: {member-down: {warning: 1s}}
                    discover:
                      kubernetes: {namespace: storage, selector: app=etcd, port: client, host: "{pod}.invalid", kubeconfig: agent.conf}
                """.formatted(
                        tools.files().path().resolve("journal").toAbsolutePath(), guardPort, TLS, mode)));
    }

    void reload(String mode) throws Exception {
        Waiting.await(agent.reload(config(mode)));
    }

    void stopAgent() throws Exception {
        Waiting.await(agent.shutDown());
    }

    HttpProbe agent() {
        return new HttpProbe(URI.create("http://" + agent.listen()));
    }

    JsonNode advice(String pod) {
        return agent().get("/api/v1/clusters/kv/safe-to-restart?member=" + pod).json();
    }

    Future<Response> evict(String pod, String options) {
        return request(
                HttpMethod.POST,
                server + PODS + pod + "/eviction",
                "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"" + pod
                        + "\"}, \"deleteOptions\": " + options + "}");
    }

    /** The text has the warnings too. */
    Response deleteDryRun(String pod) throws Exception {
        return send(HttpMethod.DELETE, PODS + pod, "{\"dryRun\": [\"All\"]}");
    }

    Response deleteDryRunAsController(String pod) throws Exception {
        return Waiting.await(
                request(HttpMethod.DELETE, server + PODS + pod, "{\"dryRun\": [\"All\"]}", controllerToken));
    }

    void patch(String path, String json) throws Exception {
        assertThat(send(HttpMethod.PATCH, path, json))
                .satisfies(response -> assertThat(response.status()).isEqualTo(200));
    }

    /** Calls the webhook as the API server would, without removing anything. */
    Response callGuard(String token, String body) throws Exception {
        return Waiting.await(request(HttpMethod.POST, "https://127.0.0.1:" + guardPort + "/admit/" + token, body));
    }

    Response send(HttpMethod method, String path, String body) throws Exception {
        return Waiting.await(request(method, server + path, body));
    }

    private Future<Response> request(HttpMethod method, String url, String body) {
        return request(method, url, body, adminToken);
    }

    private Future<Response> request(HttpMethod method, String url, String body, String token) {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setAbsoluteURI(url)
                .putHeader("Authorization", "Bearer " + token)
                .putHeader(
                        "Content-Type",
                        method.equals(HttpMethod.PATCH) ? "application/merge-patch+json" : "application/json");
        return client.request(options)
                .compose(request -> request.send(Buffer.buffer(body))
                        .compose(response -> response.body()
                                .map(text -> new Response(
                                        response.statusCode(),
                                        text
                                                + String.join(
                                                        " ", response.headers().getAll("Warning"))))));
    }

    @Override
    public void close() throws TimeoutException {
        Waiting.await(vertx.close());
    }
}
