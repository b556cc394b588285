package io.quorumwatch.guard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.Agents;
import io.quorumwatch.config.server.GuardConfig;
import io.quorumwatch.metrics.GuardCollector;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.testing.ManualBlocks;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Calls the webhook over TLS as an API server would, and serves a {@link SimulatedCluster}'s objects to it. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class GuardServerVertxTest {

    private static final String TOKEN = "0123456789abcdefghij";

    private final int port = FreePorts.takeStable(1).get(0);
    private final List<String> bypasses = new CopyOnWriteArrayList<>();
    private final List<String> deletions = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private SimulatedCluster cluster;
    private GuardServer server;
    private HttpClientAgent client;
    private String path;
    private volatile boolean apiHangs;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        cluster = new SimulatedCluster(vertx, directory, 3, 0);
        HttpServer api = Waiting.await(vertx.createHttpServer()
                .requestHandler(request -> {
                    if (request.getParam("watch") == null && !apiHangs) {
                        Future<JsonNode> object = request.path().endsWith("/pods")
                                ? cluster.kubernetes.pods()
                                : cluster.kubernetes.find(request.path());
                        var unused = request.response().end(object.result().toString());
                    }
                })
                .listen(0, "127.0.0.1"));
        Files.writeString(directory.resolve("token"), TOKEN);
        Files.writeString(directory.resolve("kubeconfig"), """
                {current-context: a, contexts: [{name: a, context: {cluster: a}}], clusters: [{name: a, cluster: {server: "http://127.0.0.1:%d"}}]}
                """.formatted(api.actualPort()));
        server = new GuardServer(
                config("other", "enforce"),
                owner -> cluster,
                new GuardCollector(),
                bypasses::add,
                deletions::add,
                stalled -> {},
                cluster.clock);
        Waiting.await(vertx.deployVerticle(server));
        client = vertx.createHttpClient(
                new HttpClientOptions().setSsl(true).setTrustAll(true).setVerifyHost(false));
        path = TOKEN + "/elsewhere.0123/"
                + Coverage.key(config("storage", "enforce").clusters().get("kv"));
    }

    private GuardConfig config(String namespace, String mode) throws Exception {
        return Agents.loadConfig(Files.writeString(directory.resolve("guard.yaml"), """
                agent: {journal-directory: journal}
                guard: {listen: "127.0.0.1:%d", cert-file: "%2$s/agent.pem", key-file: "%2$s/agent.key", token-file: token, mode: %3$s}
                clusters: [{name: kv, profile: etcd, discover: {kubernetes: {namespace: %4$s, selector: app=etcd, port: 2379, kubeconfig: kubeconfig}}}]
                """.formatted(
                                port, Path.of("src/test/resources/tls").toAbsolutePath(), mode, namespace)))
                .guard();
    }

    private void load(String mode) throws Exception {
        Waiting.await(server.reload(config("storage", mode)));
        Eventually.passes(
                "the pods are listed",
                Waiting.LIMIT,
                () -> assertThat(evict(path, "web")).contains("\"allowed\":true,\"warnings\":[]"));
    }

    private String post(String target, String fields) throws Exception {
        return Waiting.await(send(target, fields));
    }

    private Future<String> send(String target, String fields) {
        String review = Pods.yaml("request: {uid: a, resource: {resource: pods}, namespace: storage, " + fields + "}")
                .toString();
        return client.request(HttpMethod.POST, port, "127.0.0.1", "/admit/" + target)
                .compose(request -> request.send(review).compose(response -> response.body()))
                .map(Object::toString);
    }

    private String evict(String target, String pod) throws Exception {
        return post(target, "operation: CREATE, subResource: eviction, name: " + pod);
    }

    private String delete(int pod) throws Exception {
        return delete(pod, false);
    }

    /** It is refused without waiting. */
    private String dryRun(int pod) throws Exception {
        return delete(pod, true);
    }

    private String delete(int pod, boolean dryRun) throws Exception {
        return post(path, deletion(pod) + ", dryRun: " + dryRun);
    }

    private String deletion(int pod) {
        return "operation: DELETE, oldObject: " + cluster.kubernetes.pod(pod);
    }

    @Test
    void aCoveredPodIsRefusedUntilItsClusterIsLoaded() throws Exception {
        assertThat(evict(path, "etcd-0")).contains("\"code\":429", "(not-loaded)");
        assertThat(dryRun(0)).contains("\"code\":429", "(not-loaded)");

        load("enforce");
        assertThat(delete(0)).contains("\"allowed\":true");
        assertThat(dryRun(1)).contains("\"code\":429", "(reserved)");
        assertThat(evict(path + "/storage.0123", "second-0")).contains("(not-loaded)");
    }

    @Test
    void theOverrideWorksBeforeTheClusterIsLoaded() throws Exception {
        cluster.kubernetes.patch(0, "/metadata/annotations", "{quorumwatch.io/allow-deletion: 'true'}");

        assertThat(delete(0)).contains("\"allowed\":true");
    }

    @Test
    void aPathWithoutCoverageAllowsUnknownPods() throws Exception {
        assertThat(evict(TOKEN, "web")).contains("\"allowed\":true");
    }

    @Test
    void warnModeReturnsARefusalAsAWarning() throws Exception {
        load("warn");

        assertThat(delete(0))
                .contains("\"warnings\":[\"The links between the followers")
                .doesNotContain("not safe");
        assertThat(delete(1)).contains("\"allowed\":true", "Removing etcd-1 is not safe");
    }

    @Test
    void theWebhooksPathEnforcesBeforeTheConfigurationDoes() throws Exception {
        load("warn");
        path += "/enforce";

        assertThat(delete(0)).contains("\"allowed\":true");
        assertThat(dryRun(1)).contains("\"code\":429", "(reserved)");
    }

    @Test
    void aDeletionWaitsUntilItIsSafe() throws Exception {
        load("enforce");
        Reservation held = new Reservation(
                "kv",
                "etcd-0",
                GuardRules.HOLDER,
                cluster.clock.wall(),
                cluster.clock.wall().plusSeconds(600),
                null);
        Waiting.await(cluster.reservations().reserve(held, false));

        Future<String> response = send(path + "?timeout=30s", deletion(1));
        Eventually.passes(
                "the review is repeated",
                Waiting.LIMIT,
                () -> assertThat(cluster.reviews).hasValueGreaterThan(1));
        Waiting.await(cluster.reservations().release("kv", "etcd-0", null));
        assertThat(Waiting.await(response)).contains("\"allowed\":true");
    }

    @Test
    void onlyACallerThatWouldGiveUpIsAskedToRetry() throws Exception {
        load("enforce");
        assertThat(delete(0)).contains("\"allowed\":true");
        String hurried = path + "?timeout=500ms";
        String controller = ", userInfo: {username: 'system:serviceaccount:kube-system:statefulset-controller'}";

        assertThat(post(hurried, deletion(1))).contains("\"details\":{\"retryAfterSeconds\":10}");
        assertThat(List.of(post(hurried, deletion(1) + controller), evict(path, "etcd-1"), dryRun(1)))
                .allSatisfy(
                        refusal -> assertThat(refusal).contains("\"code\":429").doesNotContain("retryAfter"));
    }

    @Test
    void theSchedulerIsRefusedWithoutAWait() throws Exception {
        load("enforce");
        assertThat(delete(0)).contains("\"allowed\":true");
        int earlier = cluster.reviews.get();

        String refusal = post(path + "?timeout=30s", deletion(1) + ", userInfo: {username: 'system:kube-scheduler'}");

        assertThat(refusal).contains("\"code\":429").doesNotContain("retryAfter");
        assertThat(cluster.reviews).hasValue(earlier + 1);
    }

    @Test
    void aReviewThatTimesOutIsRefused() throws Exception {
        load("enforce");
        apiHangs = true;

        assertThat(evict(path + "?timeout=100ms", "etcd-0")).contains("\"code\":429", "the review timed out");
    }

    @Test
    void anAgentThatCannotDecideClosesTheConnectionSoThatTheRetryCanReachAnother() throws Exception {
        load("enforce");
        apiHangs = true;
        String review = Pods.yaml("request: {uid: a, resource: {resource: pods}, namespace: storage,"
                        + " operation: CREATE, subResource: eviction, name: etcd-0}")
                .toString();
        Promise<Void> closed = Promise.promise();

        String refusal = Waiting.await(client.request(
                        HttpMethod.POST, port, "127.0.0.1", "/admit/" + path + "?timeout=100ms")
                .compose(request -> {
                    request.connection().closeHandler(closed::complete);
                    return request.send(review)
                            .compose(response -> response.body().map(body -> response.getHeader("connection") + body));
                }));

        assertThat(refusal).startsWith("close").contains("(unavailable)");
        Waiting.await(closed.future());
    }

    @Test
    void aWrongTokenIsReportedAndReservesNothing() throws Exception {
        load("enforce");

        assertThat(evict("outdated", "etcd-0")).contains("guard.token-file");
        assertThat(bypasses).containsExactly("the webhook was called with a wrong token");
        assertThat(deletions).isEmpty();
        assertThat(cluster.reservations().recent("kv")).isEmpty();
    }

    /** The prefix is that of kubectl and the API server, which the Kubernetes lab checks. */
    @Test
    void theManualShowsARefusal() throws Exception {
        cluster.kubernetes.revision = SimulatedKubernetes.Revision.CRASHES;
        cluster.evict(2);
        cluster.pass(30);
        load("enforce");

        ManualBlocks.assertCurrentCode(
                "guide/kubernetes.md",
                "refusal",
                "text",
                "Error from server (TooManyRequests): admission webhook \"delete-0.guard.quorumwatch.io\" denied the request:\n"
                        + Pods.yaml(delete(0))
                                .at("/response/status/message")
                                .asText()
                                .replace(". ", ".\n"));
    }
}
