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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Submits the chart and the kubeadm example to a real kube-apiserver on loopback. There is no kubelet, so no pod runs. */
class ApiServerIT {

    private static final String SIGNING_KEY = "src/test/resources/tls/rsa-pkcs1.key";

    private final KubeTools tools;

    ApiServerIT() throws IOException {
        tools = new KubeTools();
    }

    @AfterEach
    void removeFiles() {
        tools.close();
    }

    @Test
    void acceptsTheChartAndTheSidecar() throws IOException {
        List<Path> programs =
                List.of(Programs.require("kube-apiserver"), Programs.require("kubectl"), Programs.require("helm"));
        try (EtcdCluster etcd = EtcdCluster.start(1);
                ChildProcess server = startServer(programs.get(0), etcd)) {
            assertThat(server.awaitLine(
                            "its address", Waiting.LIMIT.multipliedBy(2), line -> line.contains("Serving securely")))
                    .contains("127.0.0.1");
            Eventually.passes(
                    "the API server is ready",
                    Waiting.LIMIT,
                    () -> assertThat(tools.run("kubectl", "get", "--raw=/readyz"))
                            .isEqualTo("ok"));
            tools.run("kubectl", "create", "--filename=" + KubeTools.FIXTURES + "cluster.yaml");
            tools.run("kubectl", "wait", "--for=condition=Established", "crd", "--all");

            installsAndUpgradesToAFleet();
            enforcesRestrictedPodSecurity();
            acceptsThePatchedEtcdPod();
            assertThat(dryRun(SidecarExample.manifests()))
                    .contains("statefulset.apps/etcd created")
                    .doesNotContain("Warning");
        }
    }

    private void installsAndUpgradesToAFleet() {
        for (String fixture : List.of("single", "fleet")) {
            assertThat(dryRun(tools.template(fixture))).doesNotContain("Warning");
        }
        String ingress = "--set=ingress.enabled=true,ingress.host=qw.example.org,ingress.tlsSecret=qw-tls";
        assertThat(dryRun(tools.template("single", KubeTools.example("etcd-statefulset"), ingress)))
                .contains("ingress")
                .doesNotContain("Warning");
        assertThat(dryRun(tools.template("single", KubeTools.example("kubeadm-etcd"))))
                .contains("statefulset");
        tools.run("helm", "install", "qw", KubeTools.CHART, KubeTools.values("single"));
        tools.run("helm", "upgrade", "qw", KubeTools.CHART, KubeTools.values("fleet"));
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

    private ChildProcess startServer(Path program, EtcdCluster etcd) throws IOException {
        int port = FreePorts.takeStable(1).get(0);
        String token = UUID.randomUUID().toString();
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
                        "--service-account-issuer=test",
                        "--service-account-key-file=" + SIGNING_KEY,
                        "--service-account-signing-key-file=" + SIGNING_KEY,
                        // No controller creates the default service accounts.
                        "--disable-admission-plugins=ServiceAccount"));
    }
}
