package io.quorumwatch.integration.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.Programs;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the chart, discovery and the guard against a real kube-apiserver on loopback. There is no kubelet, so no pod runs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApiServerIT {

    private static final String RUNNING = "{\"running\": {}}";
    private static final String SIGNING_KEY = "src/test/resources/tls/rsa-pkcs1.key";

    private final int port = FreePorts.takeStable(1).get(0);
    private final String token = UUID.randomUUID().toString();
    private KubeTools tools;
    private EtcdCluster etcd;
    private ChildProcess server;
    private int evicted;

    @BeforeAll
    void start() throws IOException {
        List<Path> programs =
                List.of(Programs.require("kube-apiserver"), Programs.require("kubectl"), Programs.require("helm"));
        tools = new KubeTools();
        etcd = EtcdCluster.start(3);
        server = startServer(programs.get(0));
        assertThat(server.awaitLine(
                        "its address", Waiting.LIMIT.multipliedBy(2), line -> line.contains("Serving securely")))
                .contains("127.0.0.1");
        Eventually.passes(
                "the API server is ready",
                Waiting.LIMIT,
                () -> assertThat(tools.run("kubectl", "get", "--raw=/readyz")).isEqualTo("ok"));
        tools.run("kubectl", "create", "--filename=" + KubeTools.FIXTURES + "cluster.yaml");
        tools.run("kubectl", "wait", "--for=condition=Established", "crd", "--all");
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable started :
                Stream.of(server, etcd, tools).filter(Objects::nonNull).toList()) {
            started.close();
        }
    }

    @Test
    void acceptsTheChartAndTheSidecar() throws IOException {
        installsAndUpgradesToAFleet();
        enforcesRestrictedPodSecurity();
        acceptsThePatchedEtcdPod();
        assertThat(dryRun(SidecarExample.manifests()))
                .contains("statefulset.apps/etcd created")
                .doesNotContain("Warning");
    }

    /** The guarded etcd is the API server's own. */
    @Test
    void theGuardAdmitsOnlyWhatIsSafeAndTrapsNobody() throws Exception {
        try (GuardedPods pods = new GuardedPods(tools, etcd, "https://127.0.0.1:" + port, token)) {
            awaitAdvice(pods, "tolerated");
            Eventually.passes(
                    "the guard has listed the pods",
                    Waiting.LIMIT,
                    () -> assertThat(pods.deleteDryRun("etcd-0").status()).isEqualTo(200));
            neitherDryRunsNorStrangersReserve(pods);
            anEvictionThatABudgetRefusesReservesNothing(pods);
            anUnusedReservationIsReleased(pods);
            ofTwoEvictionsOneIsAdmitted(pods);
            neitherATerminatingPeerNorACrashedContainerLetsAServingPodGo(pods);
            aBrokenMemberHoldsTheOthersAndIsDiagnosed(pods);
            eachCallerMeetsOneWebhook(pods);
            thePodOfALostNodeGoesAtOnce(pods);
            thereIsAlwaysAWayOut(pods);
            aDeletionThatPassesTheGuardByIsReported(pods);
            orphansStayProtected(pods);
            aDeadAgentHoldsOnlyTheStatefulSetController(pods);
        }
    }

    private static void awaitAdvice(GuardedPods pods, String reason) {
        Eventually.passes(
                "the advice is " + reason,
                Waiting.LIMIT,
                () -> assertThat(pods.advice("etcd-0").path("reason").asText()).isEqualTo(reason));
    }

    private static String review(String pod) {
        return """
                {"request": {"uid": "1", "operation": "CREATE", "resource": {"resource": "pods"}, "subResource": "eviction",
                 "namespace": "storage", "name": "%s"}}
                """.formatted(pod);
    }

    private static void neitherDryRunsNorStrangersReserve(GuardedPods pods) throws Exception {
        assertThat(pods.deleteDryRun("etcd-1").status()).isEqualTo(200);
        assertThat(Waiting.await(pods.evict("etcd-2", "{\"dryRun\": [\"All\"]}"))
                        .status())
                .isEqualTo(201);
        assertThat(pods.callGuard("guessed", review("etcd-1")).status()).isEqualTo(403);
        awaitBypass(pods, "wrong token");
        assertThat(pods.callGuard(GuardedPods.TOKEN, "not JSON").status()).isEqualTo(400);
        assertThat(pods.callGuard(GuardedPods.TOKEN + "?timeout=%zz", review("etcd-1")))
                .as("the router's own handling would log the token")
                .isEqualTo(new GuardedPods.Response(400, "the request cannot be decoded"));
        assertThat(pods.callGuard(GuardedPods.TOKEN, review("unrelated")).text())
                .contains("\"allowed\":true");

        assertThat(pods.advice("etcd-0").has("reservation")).isFalse();
    }

    private void anEvictionThatABudgetRefusesReservesNothing(GuardedPods pods) throws Exception {
        String status = GuardedPods.PODS + "etcd-1/status";
        tools.run("kubectl", "create", "pdb", "all", "--namespace=storage", "--selector=app=etcd", "--min-available=3");
        pods.patch(status, "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"True\"}]}}");
        Eventually.passes(
                "the guard names the budget",
                Waiting.LIMIT,
                () -> assertThat(pods.callGuard(
                                        GuardedPods.TOKEN,
                                        review("etcd-1").replace("\"uid\"", "\"dryRun\": true, \"uid\""))
                                .text())
                        .contains("(disruption-budget)"));

        assertThat(Waiting.await(pods.evict("etcd-1", "{}")).text()).contains("The disruption budget all");
        assertThat(pods.advice("etcd-0").has("reservation")).isFalse();
        pods.patch(status, "{\"status\": {\"conditions\": null}}");
        tools.run("kubectl", "delete", "pdb", "all", "--namespace=storage");
    }

    private static void anUnusedReservationIsReleased(GuardedPods pods) throws Exception {
        Eventually.passes(
                "the guard approves",
                Waiting.LIMIT,
                () -> assertThat(pods.callGuard(GuardedPods.TOKEN, review("etcd-0"))
                                .text())
                        .contains("\"allowed\":true"));
        assertThat(pods.advice("etcd-1").at("/reservation/member").asText()).isEqualTo("etcd-0");
        Eventually.passes(
                "the reservation has ended",
                Waiting.LIMIT,
                () -> assertThat(pods.advice("etcd-1").path("reason").asText()).isEqualTo("tolerated"));
        assertThat(pods.callGuard(GuardedPods.TOKEN, review("etcd-0")).text()).contains("(approval-unused)");
    }

    /** The admitted member then restarts, which ends its reservation. Its pod object stays, terminating. */
    private void ofTwoEvictionsOneIsAdmitted(GuardedPods pods) throws Exception {
        List<GuardedPods.Response> responses = Waiting.await(
                        Future.all(pods.evict("etcd-1", "{}"), pods.evict("etcd-2", "{}")))
                .list();

        assertThat(responses).map(GuardedPods.Response::status).containsExactlyInAnyOrder(201, 429);
        assertThat(responses).anySatisfy(response -> assertThat(response.text()).contains("has reserved the restart"));
        assertThat(pods.agent().get("/metrics").body())
                .contains(
                        "quorumwatch_guard_decisions_total{decision=\"refused\",reason=\"reserved\",watched=\"kv\"} 1")
                .doesNotContain(GuardedPods.TOKEN);
        assertThat(pods.send(HttpMethod.DELETE, GuardedPods.PODS + "etcd-0", "{}")
                        .text())
                .as("the API server passes the delay on")
                .containsPattern("\"retryAfterSeconds\": ?10");
        evicted = responses.get(0).status() == 201 ? 1 : 2;
        etcd.kill(evicted);
        etcd.restart(evicted);
        awaitAdvice(pods, "tolerated");
    }

    private static void neitherATerminatingPeerNorACrashedContainerLetsAServingPodGo(GuardedPods pods)
            throws Exception {
        assertThat(pods.deleteDryRun("etcd-0").status()).isEqualTo(429);

        pods.report(0, "{\"waiting\": {\"reason\": \"CrashLoopBackOff\"}}");
        assertThat(pods.deleteDryRun("etcd-0").status()).isEqualTo(429);
        pods.report(0, RUNNING);
    }

    /** The API server calls all matching webhooks at once, and counts each refusal under its webhook's name. */
    private static void eachCallerMeetsOneWebhook(GuardedPods pods) throws Exception {
        assertThat(pods.deleteDryRun("etcd-0").text()).contains("delete-0.guard", "denied the request");
        assertThat(refusalsOf(pods, "rollout-0")).isEmpty();

        List<String> before = refusalsOf(pods, "delete-0");
        assertThat(pods.deleteDryRunAsController("etcd-0").text()).contains("rollout-0.guard", "denied the request");
        assertThat(refusalsOf(pods, "delete-0")).isNotEmpty().isEqualTo(before);
    }

    private static List<String> refusalsOf(GuardedPods pods, String webhook) throws Exception {
        return pods.send(HttpMethod.GET, "/metrics", "")
                .text()
                .lines()
                .filter(line ->
                        line.startsWith("apiserver_admission_webhook_rejection_count") && line.contains(webhook))
                .toList();
    }

    /** The kubelet's last report still says that the container runs. */
    private void thePodOfALostNodeGoesAtOnce(GuardedPods pods) throws Exception {
        pods.report(3 - evicted, RUNNING);
        pods.patch(GuardedPods.NODE, """
                {"spec": {"taints": [{"key": "node.kubernetes.io/out-of-service", "effect": "NoExecute"}]}}""");

        Eventually.passes("the node is lost", Waiting.LIMIT, () -> {
            assertThat(pods.callGuard(GuardedPods.TOKEN, review("etcd-" + (3 - evicted)))
                            .text())
                    .contains("\"allowed\":true");
            assertThat(pods.agent().get("/metrics").body()).contains("decision=\"allowed\",reason=\"node-lost\"");
        });
        assertThat(pods.deleteDryRun("etcd-0").status())
                .as("a member that serves")
                .isEqualTo(429);
        pods.patch(GuardedPods.NODE, "{\"spec\": {\"taints\": null}}");
    }

    private void aDeletionThatPassesTheGuardByIsReported(GuardedPods pods) throws Exception {
        etcd.restart(3 - evicted);
        awaitAdvice(pods, "tolerated");
        tools.run("kubectl", "delete", "validatingwebhookconfiguration", "--all");
        Eventually.passes(
                "the webhook is gone",
                Waiting.LIMIT,
                () -> assertThat(pods.send(HttpMethod.DELETE, GuardedPods.PODS + "etcd-0", "{}")
                                .status())
                        .isEqualTo(200));

        awaitBypass(pods, "etcd-0 of kv was deleted without");
        pods.reinstall();
    }

    private void aDeadAgentHoldsOnlyTheStatefulSetController(GuardedPods pods) throws Exception {
        String last = "etcd-" + (3 - evicted);
        Eventually.passes(
                "the webhook is back",
                Waiting.LIMIT,
                () -> assertThat(pods.deleteDryRun(last).status()).isEqualTo(429));

        pods.stopAgent();
        GuardedPods.Response held = pods.deleteDryRunAsController(last);
        assertThat(held.status()).isEqualTo(500);
        assertThat(held.text()).contains("failed calling webhook", "rollout-0.guard");
        assertThat(pods.deleteDryRun(last).status()).isEqualTo(200);
        assertThat(Waiting.await(pods.evict(last, "{\"dryRun\": [\"All\"]}")).status())
                .isEqualTo(201);
        assertThat(pods.deleteDryRunAsController("etcd-" + evicted).status())
                .as("a terminating pod")
                .isEqualTo(200);
        pods.patch(
                GuardedPods.PODS + last,
                "{\"metadata\": {\"annotations\": {\"quorumwatch.io/allow-deletion\": \"true\"}}}");
        assertThat(pods.deleteDryRunAsController(last).status()).isEqualTo(200);
    }

    private static void awaitBypass(GuardedPods pods, String description) {
        Eventually.passes("the bypass is reported", Waiting.LIMIT, () -> {
            assertThat(pods.agent().get("/health/agent/guard").body()).contains(description);
            assertThat(pods.agent()
                            .get("/metrics")
                            .metrics()
                            .series("quorumwatch_condition_firing", Map.of("condition", "guard-bypassed")))
                    .anyMatch(series -> series.value() == 1);
        });
    }

    private void aBrokenMemberHoldsTheOthersAndIsDiagnosed(GuardedPods pods) throws Exception {
        int broken = 3 - evicted;
        // The status is written first, because the API server cannot write while its own etcd elects a leader.
        pods.report(
                broken,
                "{\"terminated\": {\"reason\": \"OOMKilled\", \"exitCode\": 137, \"finishedAt\": \"" + Instant.now()
                        + "\"}}");
        etcd.kill(broken);

        Eventually.passes("the refusal names the broken pod", Waiting.LIMIT, () -> {
            GuardedPods.Response refused = pods.deleteDryRun("etcd-0");
            assertThat(refused.status()).isEqualTo(429);
            assertThat(refused.text()).contains("kubectl delete pod -n storage etcd-" + broken);
        });
        assertThat(pods.deleteDryRun("etcd-" + broken).status()).isEqualTo(200);
        Eventually.passes(
                "the cause is known",
                Waiting.LIMIT,
                () -> assertThat(pods.agent().get("/api/v1/incidents").body())
                        .contains("pod-oom-killed", "kubectl describe pod -n storage etcd-" + broken));
    }

    private static void thereIsAlwaysAWayOut(GuardedPods pods) throws Exception {
        String override = "{\"metadata\": {\"annotations\": {\"quorumwatch.io/allow-deletion\": %s}}}";
        pods.patch(GuardedPods.PODS + "etcd-0", override.formatted("\"true\""));
        assertThat(pods.deleteDryRun("etcd-0").status()).isEqualTo(200);
        // An eviction carries only the pod's name, so the guard learns of the annotation from its watch.
        Eventually.passes(
                "the eviction is admitted",
                Waiting.LIMIT,
                () -> assertThat(Waiting.await(pods.evict("etcd-0", "{\"dryRun\": [\"All\"]}"))
                                .status())
                        .isEqualTo(201));
        pods.patch(GuardedPods.PODS + "etcd-0", override.formatted("null"));

        String set = "/apis/apps/v1/namespaces/storage/statefulsets/etcd";
        pods.patch(set, "{\"spec\": {\"replicas\": 0}}");
        assertThat(pods.deleteDryRun("etcd-0").status()).isEqualTo(200);
        pods.patch(set, "{\"spec\": {\"replicas\": 3}}");

        pods.reload("warn");
        GuardedPods.Response warned = pods.deleteDryRun("etcd-0");
        assertThat(warned.status()).isEqualTo(200);
        assertThat(warned.text()).contains("Removing etcd-0 is not safe");
        pods.reload("enforce");
        assertThat(pods.deleteDryRun("etcd-0").status()).isEqualTo(429);
    }

    private void orphansStayProtected(GuardedPods pods) throws Exception {
        tools.run("kubectl", "delete", "statefulset/etcd", "--namespace=storage", "--cascade=orphan", "--wait=false");

        Eventually.passes("deleting an orphan is refused", Waiting.LIMIT, () -> {
            GuardedPods.Response response = pods.deleteDryRun("etcd-" + (3 - evicted));
            assertThat(response.status()).isEqualTo(429);
            assertThat(response.text()).contains("Its StatefulSet is gone", "quorumwatch.io/allow-deletion");
        });
    }

    private void installsAndUpgradesToAFleet() {
        for (String fixture : List.of("single", "fleet")) {
            assertThat(dryRun(tools.template(fixture))).doesNotContain("Warning");
        }
        String ingress = "--set=ingress.enabled=true,ingress.host=qw.example.org,ingress.tlsSecret=qw-tls";
        assertThat(dryRun(tools.template(
                        "single",
                        KubeTools.example("etcd-statefulset"),
                        ingress,
                        "--set=guard.enabled=true,rbac.create=false")))
                .contains("ingress")
                .doesNotContain("Warning");
        assertThat(dryRun(tools.template("single", KubeTools.example("kubeadm-etcd"))))
                .contains("statefulset");
        tools.run("helm", "install", "qw", KubeTools.CHART, KubeTools.values("single"));
        tools.run("helm", "upgrade", "qw", KubeTools.CHART, KubeTools.values("fleet"));
        assertThat(tools.run("helm", "get", "manifest", "qw"))
                .as("an upgrade keeps the namespace label")
                .contains("QUORUMWATCH_NAMESPACE");
        assertThat(tools.run("kubectl", "get", "statefulset/qw-quorumwatch", "--output=jsonpath={.spec.replicas}"))
                .isEqualTo("3");
    }

    private void enforcesRestrictedPodSecurity() {
        assertThat(dryRun(pod(tools.template("single", "--set=persistence.enabled=false"))))
                .contains("created");
        assertThat(dryRun(pod(tools.template("fleet")))).contains("created");
        String root = pod(tools.template("single", "--set=podSecurityContext.runAsUser=0"));
        assertThatThrownBy(() -> dryRun(root)).hasMessageContaining("violates PodSecurity");
    }

    private void acceptsThePatchedEtcdPod() {
        String patched = tools.run(
                "kubectl",
                "patch",
                "--local",
                "--filename=" + KubeTools.FIXTURES + "etcd-pod.yaml",
                "--type=json",
                "--patch-file=conf/kubeadm/patches/etcd+json.yaml",
                "--output=yaml");
        assertThat(KubeTools.find(patched, "Pod").at("/spec/containers"))
                .extracting(each -> each.path("name").asText())
                .containsExactly("etcd", "quorumwatch");
        assertThat(dryRun(patched)).contains("pod/etcd created");
    }

    private String dryRun(String manifests) {
        return tools.run(
                "kubectl",
                "create",
                "--dry-run=server",
                "--validate=strict",
                "--filename=" + tools.files().write("manifests.yaml", manifests));
    }

    /** Pod Security is enforced only on pods, so this builds one as the StatefulSet controller would. */
    private static String pod(String manifests) {
        JsonNode spec = KubeTools.find(manifests, "StatefulSet").path("spec");
        ObjectNode pod = spec.withObject("/template").put("apiVersion", "v1").put("kind", "Pod");
        pod.withObject("/metadata").put("name", "agent");
        for (JsonNode claim : spec.path("volumeClaimTemplates")) {
            String name = claim.at("/metadata/name").asText();
            pod.withArray("/spec/volumes")
                    .addObject()
                    .put("name", name)
                    .putObject("persistentVolumeClaim")
                    .put("claimName", name);
        }
        return pod.toString();
    }

    private ChildProcess startServer(Path program) throws IOException {
        Files.writeString(tools.kubeconfig(), """
                apiVersion: v1
                kind: Config
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test, namespace: restricted}}]
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}}]
                users: [{name: test, user: {token: "%s"}}]
                """.formatted(port, token));
        return ChildProcess.start(
                "kube-apiserver",
                Path.of("."),
                Map.of(),
                List.of(
                        program.toString(),
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--secure-port=" + port,
                        "--endpoint-reconciler-type=none",
                        "--etcd-servers=" + etcd.member(0).clients(),
                        "--cert-dir=" + tools.files().path(),
                        "--token-auth-file=" + tools.files().write("tokens.csv", token + ",test,test,system:masters\n"),
                        "--authorization-mode=RBAC",
                        "--service-account-issuer=test",
                        "--service-account-key-file=" + SIGNING_KEY,
                        "--service-account-signing-key-file=" + SIGNING_KEY,
                        // No controller creates the default service accounts.
                        "--disable-admission-plugins=ServiceAccount"));
    }
}
