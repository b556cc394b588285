package io.quorumwatch.integration.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.Agents;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.generate.AlertRules;
import io.quorumwatch.generate.Scope;
import io.quorumwatch.guard.Coverage;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the chart with helm, and loads the resulting configurations with the agent. */
class HelmChartIT {

    private static final String RECOMMENDED = "--set=guard.enabled=true,guard.failurePolicy=Fail,fleet.enabled=true";

    private final KubeTools tools;

    HelmChartIT() throws IOException {
        tools = new KubeTools();
    }

    @AfterEach
    void removeFiles() {
        tools.close();
    }

    @Test
    void passesStrictLint() {
        assertThat(tools.run("helm", "lint", "--strict", KubeTools.CHART, KubeTools.values("fleet")))
                .contains("0 chart(s) failed");
    }

    @Test
    void aSingleAgentHasAJournalVolumeAndProbesOnlyItself() throws Exception {
        String manifests = tools.template("single");
        AgentConfig config = load(manifests);
        JsonNode container = container(manifests);

        assertThat(config.fleet()).isNull();
        assertThat(manifests).contains("automountServiceAccountToken: false").doesNotContain("kind: Role", "Webhook");
        assertThat(config.http().externalUrl()).asString().startsWith("http://localhost:9745");
        assertThat(config.http().port())
                .isEqualTo(container.at("/ports/0/containerPort").asInt());
        assertThat(config.agent().journalDirectory())
                .hasParentRaw(Path.of(named(container.path("volumeMounts"), "journal")
                        .path("mountPath")
                        .asText()));
        assertThat(container.findValuesAsText("path")).containsExactly("/livez", "/livez", "/readyz");
    }

    @Test
    void theDashboardIsAConfigMapForGrafanasSidecar() throws Exception {
        JsonNode map = KubeTools.find(
                tools.template("single", "--set=dashboard.enabled=true", "--show-only=templates/dashboard.yaml"),
                "ConfigMap");

        assertThat(map.at("/metadata/labels/grafana_dashboard").textValue()).isEqualTo("1");
        assertThat(Path.of(KubeTools.CHART, "files/dashboard.json"))
                .hasContent(map.at("/data/quorumwatch.json").asText());
        assertThat(tools.template("single")).doesNotContain("grafana_dashboard");
    }

    @Test
    void theWebhookOptsOutOfTheAdmissionsEnforcerOfAks() throws Exception {
        String manifests = tools.template(
                "single", "--values=" + Path.of(KubeTools.CHART, "examples/etcd-statefulset.yaml"), RECOMMENDED);
        JsonNode annotations =
                KubeTools.find(manifests, "ValidatingWebhookConfiguration").at("/metadata/annotations");

        assertThat(annotations.path("admissions.enforcer/disabled").textValue()).isEqualTo("true");
    }

    @Test
    void theHealthPortTakesTheProbesDespiteAPasswordAndIsInNoService() throws Exception {
        String manifests = tools.template("fleet", "--set=healthPort.enabled=true");
        JsonNode container = container(manifests);

        assertThat(load(manifests).http().healthListen()).hasToString("0.0.0.0:9747");
        assertThat(named(container.path("ports"), "health")
                        .path("containerPort")
                        .asInt())
                .isEqualTo(9747);
        assertThat(container.findValues("httpGet"))
                .map(probe -> probe.path("port").asText())
                .containsExactly("health", "health", "health");
        assertThat(KubeTools.parse(manifests))
                .filteredOn(object -> object.path("kind").asText().equals("Service"))
                .isNotEmpty()
                .allSatisfy(service -> assertThat(service.toString()).doesNotContain("9747", "health"));
    }

    @Test
    void aFleetFindsItsPeersAndSecrets() throws Exception {
        String manifests = tools.template("fleet");
        FleetConfig fleet = Objects.requireNonNull(load(manifests).fleet());
        assertThat(fleet.size()).isEqualTo(3);
        JsonNode agents = KubeTools.find(manifests, "StatefulSet").path("spec");
        JsonNode ingress = KubeTools.find(manifests, "NetworkPolicy").at("/spec/ingress/1");

        assertThat(fleet.tls()).isNotNull();
        assertThat(fleet.peers().get(0).host())
                .isEqualTo(agents.path("serviceName").asText() + ".restricted.svc.cluster.local");
        assertThat(ingress.findValues("port"))
                .map(JsonNode::asInt)
                .containsExactly(
                        fleet.membership().listen().port(),
                        fleet.eventBus().listen().port());
        assertThat(ingress.findValues("podSelector")).containsExactly(agents.path("selector"));
        assertThat(container(manifests).findValues("tcpSocket"))
                .as("probes with a web configuration")
                .hasSize(3);
    }

    @Test
    void shipsTheRulesOfTheConfiguredProfiles() throws Exception {
        String manifests = tools.template("single", "--set=prometheusRule.enabled=true");
        JsonNode generated = KubeTools.parse(AlertRules.yaml(Scope.of(load(manifests)), null))
                .get(0);
        JsonNode shipped = KubeTools.find(manifests, "PrometheusRule");

        assertThat(shipped.findValuesAsText("expr"))
                .containsAll(generated.findValuesAsText("expr"))
                .hasSizeLessThanOrEqualTo(75);
        assertThat(shipped.findValuesAsText("alert"))
                .contains("QuorumwatchDatabaseFull")
                .doesNotContain("QuorumwatchRoundStall");
    }

    @ParameterizedTest
    @ValueSource(strings = {"prometheusRule.compact=true", "config.notify.alertmanagers={http://alertmanager:9093}"})
    void hasTheCompactRulesOnRequestOrWithAnAlertmanager(String value) {
        String manifests = tools.template("single", "--set=prometheusRule.enabled=true", "--set=" + value);

        assertThat(KubeTools.find(manifests, "PrometheusRule").findValuesAsText("alert"))
                .contains("QuorumwatchConditionFiring", "QuorumwatchClusterNotReady", "QuorumwatchAgentAbsent")
                .hasSize(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"severity-labels.page=page", "severity-labels.page=P1", "severity_labels.warning=3"})
    void mapsTheSeveritiesOfItsRulesAsTheAgentDoes(String value) throws Exception {
        String manifests = tools.template(
                "single",
                "--set=prometheusRule.enabled=true,config.notify." + value,
                "--set=config.notify." + value.replaceFirst("\\..*", ".info=low"));
        JsonNode generated = KubeTools.parse(AlertRules.yaml(Scope.of(load(manifests)), null))
                .get(0);

        assertThat(KubeTools.find(manifests, "PrometheusRule").path("spec").findValuesAsText("severity"))
                .hasSameElementsAs(generated.findValuesAsText("severity"))
                .anyMatch(severity -> severity.contains("}}low{{"));
    }

    @ParameterizedTest
    @CsvSource({
        "--is-upgrade=false, , restricted",
        "--is-upgrade=false, false, ",
        "--is-upgrade, , ",
        "--is-upgrade, true, restricted"
    })
    void onlyANewReleaseGetsTheNamespaceLabelUnasked(String mode, String value, String namespace) {
        String manifests = tools.template(
                "single",
                mode,
                "--set=prometheusRule.enabled=true,env[0].name=A,env[0].value=a"
                        + (value == null ? "" : ",namespaceLabel=" + value));
        JsonNode env = container(manifests).path("env");

        assertThat(env.valueStream()
                        .map(each -> each.path("name").asText() + "="
                                + each.path("value").asText()))
                .isEqualTo(namespace == null ? List.of("A=a") : List.of("QUORUMWATCH_NAMESPACE=" + namespace, "A=a"));
        assertThat(KubeTools.find(manifests, "PrometheusRule").path("spec").findParents("alert"))
                .filteredOn(rule -> rule.path("alert").asText().equals("QuorumwatchAgentAbsent"))
                .extracting(rule -> rule.at("/labels/namespace").textValue())
                .containsExactly(namespace);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "prometheusRule.extraProfiles={zipnet}",
                "config.clusters[0].thresholds.round_stall=on",
                "config.clusters[0].profile=custom",
                "config.profile-files=etcd.yaml"
            })
    void keepsARuleThatMayBeNeeded(String value) {
        assertThat(tools.template("single", "--set=prometheusRule.enabled=true," + value))
                .contains("QuorumwatchRoundStall");
    }

    @ParameterizedTest
    @CsvSource({"etcd-statefulset, storage", "vault, vault", "zookeeper, zookeeper", "patroni, databases"})
    void anExampleDiscoversAndGuardsThePodsOfOneNamespace(String example, String namespace) throws Exception {
        String manifests = tools.template("single", KubeTools.example(example), "--set=guard.enabled=true");
        KubernetesConfig pods =
                load(manifests).guard().clusters().values().iterator().next();
        JsonNode webhook =
                KubeTools.find(manifests, "ValidatingWebhookConfiguration").at("/webhooks/0");

        assertThat(pods.namespace())
                .isEqualTo(namespace)
                .isEqualTo(KubeTools.find(manifests, "Role")
                        .at("/metadata/namespace")
                        .asText());
        assertThat(KubeTools.find(manifests, "Role").path("rules"))
                .map(rule -> rule.path("resources") + " " + rule.path("verbs"))
                .containsExactly(
                        "[\"pods\"] [\"list\",\"watch\"]",
                        "[\"statefulsets\"] [\"get\"]",
                        "[\"poddisruptionbudgets\"] [\"list\"]",
                        "[\"persistentvolumeclaims\"] [\"get\"]");
        assertThat(webhook.path("failurePolicy").asText()).isEqualTo("Ignore");
        assertThat(expressions(webhook))
                .containsAll(Stream.of(pods.selector().split(","))
                        .map(term -> term.replace("=", " In [\"") + "\"]")
                        .toList());
    }

    @Test
    void aFixedGuardTokenIsRefusedBesideAGeneratedSecretForTheFleet() {
        assertThatThrownBy(() -> tools.template(
                        "single",
                        "--values=" + KubeTools.CHART + "/examples/etcd-statefulset.yaml",
                        "--set=fleet.enabled=true,guard.enabled=true,guard.token=" + GuardedPods.TOKEN))
                .hasMessageContaining("set fleet.tlsSecret, or fleet.enabled=false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app=etcd", "'a==1, b in (x, y),!c'", "{z.io/Name: A_b, day: 20260101, a: true}"})
    void theWebhooksPathNamesWhatItCovers(String selector) throws Exception {
        String values = "--values=" + tools.files().write("coverage.yaml", """
                config: {clusters: [{name: kv, profile: etcd, discover: {kubernetes: {namespace: a, selector: %s, port: 1}}}]}
                guard: {enabled: true, token: %s}
                fleet: {tlsSecret: fleet-tls}
                """.formatted(selector, GuardedPods.TOKEN));
        String manifests = tools.template("single", values);
        String path = "/admit/" + GuardedPods.TOKEN;

        assertThat(KubeTools.find(manifests, "ValidatingWebhookConfiguration").findValuesAsText("path"))
                .containsOnly(path + "/"
                        + Coverage.key(load(manifests).guard().clusters().get("kv")) + "/enforce");
        assertThat(tools.template("single", values, "--set=guard.mode=warn")).doesNotContain("/enforce");
    }

    @Test
    void theWebhookSelectsWhatTheSelectorDoesButNeverAnAgent() {
        Path values = tools.files().write("selector.yaml", """
                config: {clusters: [{name: kv, discover: {kubernetes: {namespace: a, selector: "a==1, b in (x, y),!c,d,e!=2,f notin (z)"}}}]}
                guard: {enabled: true, certManager: {enabled: true}}
                """);
        String manifests = tools.template("single", "--values=" + values);
        JsonNode webhooks = KubeTools.find(manifests, "ValidatingWebhookConfiguration");

        assertThat(expressions(webhooks.at("/webhooks/0")))
                .containsExactly(
                        "app.kubernetes.io/name NotIn [\"quorumwatch\"]",
                        "a In [\"1\"]",
                        "b In [\"x\",\"y\"]",
                        "c DoesNotExist ",
                        "d Exists ",
                        "e NotIn [\"2\"]",
                        "f NotIn [\"z\"]");
        assertThat(webhooks.findValues("caBundle"))
                .as("cert-manager injects it")
                .isEmpty();
        assertThat(KubeTools.find(manifests, "Certificate")
                        .at("/spec/dnsNames/0")
                        .asText())
                .isEqualTo("qw-quorumwatch-guard.restricted.svc");
        assertThat(KubeTools.find(manifests, "Certificate").at("/spec/duration").asText())
                .as("renewing a self-signed certificate interrupts the webhook")
                .isEqualTo("87600h");
    }

    @Test
    void theGuardTakesAPortAndAnExistingCertificate() throws Exception {
        Path ca = Path.of("src/test/resources/tls/agent.pem");
        String manifests = recommended("--set=guard.port=10250,guard.tlsSecret=own", "--set-file=guard.caBundle=" + ca);

        assertThat(manifests)
                .contains("listen: 0.0.0.0:10250", "containerPort: 10250", "{port: 10250}")
                .doesNotContain("9746");
        assertThat(KubeTools.find(manifests, "ValidatingWebhookConfiguration").findValuesAsText("caBundle"))
                .containsOnly(Base64.getEncoder().encodeToString(Files.readAllBytes(ca)));
        assertThat(KubeTools.find(manifests, "StatefulSet")
                        .findPath("projected")
                        .findValuesAsText("name"))
                .containsExactly("qw-quorumwatch-guard", "own");
        assertThat(KubeTools.parse(manifests))
                .filteredOn(object -> object.path("data").has("token"))
                .singleElement()
                .satisfies(secret -> assertThat(secret.path("data")).hasSize(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            guard.tlsSecret=own                                | needs its CA in PEM format
            guard.tlsSecret=own,guard.caBundle=LS0tLS1CRUdJTg  | needs its CA in PEM format
            guard.caBundle=pem                                 | needs guard.tlsSecret
            guard.tlsSecret=own,guard.certManager.enabled=true | set only one of
            guard.port=9745                                    | must not be 9745
            """)
    void rejectsAGuardThatCouldNotBeCalled(String values, String message) {
        assertThat(Programs.require("helm")).isExecutable();
        assertThatThrownBy(() -> recommended("--set=" + values)).hasMessageContaining(message);
    }

    @Test
    void numericLabelsAndTheClusterDomainReachTheAgentAndTheWebhook() throws Exception {
        Path values = tools.files().write("domain.yaml", """
                config: {clusters: [{name: kv, profile: etcd, discover: {kubernetes: {namespace: a, selector: {day: 20260101}, port: 1}}}]}
                guard: {enabled: true}
                clusterDomain: example.org
                """);
        String manifests = tools.template("single", "--values=" + values);
        KubernetesConfig pods = load(manifests).guard().clusters().get("kv");

        assertThat(pods.host()).isEqualTo("{svc}.example.org");
        assertThat(pods.selector()).isEqualTo("day=20260101");
        assertThat(expressions(KubeTools.find(manifests, "ValidatingWebhookConfiguration")
                        .at("/webhooks/0")))
                .contains("day In [\"20260101\"]");
    }

    @Test
    void theRecommendedGuardGeneratesTheCertificateOfItsFleet() throws Exception {
        String manifests = recommended();
        AgentConfig config = load(manifests);
        FleetConfig.Tls tls = config.fleet().tls();
        X509Certificate[] chain = {certificate(tls.certFile())};
        X509TrustManager trust = trusting(tls.caFile());

        trust.checkClientTrusted(chain, "RSA");
        trust.checkServerTrusted(chain, "UNKNOWN");
        assertThat(config.guard().clusters()).hasSize(1);
        X509Certificate[] guard = {certificate(tls.caFile().resolveSibling("../guard/tls.crt"))};
        assertThatThrownBy(() -> trust.checkClientTrusted(guard, "RSA")).isInstanceOf(CertificateException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fleet.tlsSecret=own", "fleet.insecurePlaintext=true", "fleet.enabled=false"})
    void generatesNoFleetCertificateThatIsNotNeeded(String value) {
        assertThat(recommended("--set=" + value)).doesNotContain("qw-quorumwatch-fleet-tls");
    }

    @Test
    void agentsSpreadOverNodesAndStopOneAtATime() {
        String manifests = recommended();
        JsonNode pod = KubeTools.find(manifests, "StatefulSet").at("/spec/template/spec");

        assertThat(pod.at("/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution")
                        .findValuesAsText("topologyKey"))
                .containsExactly("kubernetes.io/hostname");
        assertThat(container(manifests).at("/lifecycle/preStop/exec/command"))
                .map(JsonNode::asText)
                .containsExactly("sleep", "10");
        assertThat(pod.path("terminationGracePeriodSeconds").asInt()).isEqualTo(50);
        assertThat(KubeTools.find(manifests, "PodDisruptionBudget")
                        .at("/spec/maxUnavailable")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void someDeletionsNeedNoAgent() {
        String manifests = recommended();
        JsonNode webhooks = KubeTools.find(manifests, "ValidatingWebhookConfiguration");
        JsonNode conditions = webhooks.at("/webhooks/0/matchConditions");

        assertThat(webhooks.findValuesAsText("failurePolicy")).containsExactly("Fail", "Fail");
        assertThat(conditions.findValuesAsText("name"))
                .containsExactly("not-terminating", "not-ended", "not-namespace-deletion", "no-override");
        assertThat(named(conditions, "not-ended").path("expression").asText())
                .endsWith("!(oldObject.status.phase in ['Failed', 'Succeeded'])");
        assertThat(KubeTools.find(manifests, "ClusterRole").path("rules"))
                .map(rule -> rule.path("verbs") + " " + rule.path("resources"))
                .containsExactly("[\"get\"] [\"namespaces\"]", "[\"get\"] [\"nodes\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.28.0 | guard.mode=enforce         | delete-0 Ignore, rollout-0 Fail, evict Ignore
            1.28.0 | guard.failurePolicy=null   | delete-0 Ignore, rollout-0 Fail, evict Ignore
            1.27.9 | guard.mode=enforce         | delete-0 Ignore, evict Ignore
            1.28.0 | guard.mode=warn            | delete-0 Ignore, evict Ignore
            1.28.0 | guard.failurePolicy=Ignore | delete-0 Ignore, evict Ignore
            1.28.0 | guard.failurePolicy=Fail   | delete-0 Fail, evict Fail
            """)
    void byDefaultOnlyTheStatefulSetControllersWebhookFailsClosed(String version, String value, String policies) {
        String manifests = tools.template(
                "single",
                KubeTools.example("etcd-statefulset"),
                "--kube-version=" + version,
                "--set=guard.enabled=true," + value);

        assertThat(KubeTools.find(manifests, "ValidatingWebhookConfiguration").path("webhooks"))
                .map(each -> each.path("name").asText().replace(".guard.quorumwatch.io", " ")
                        + each.path("failurePolicy").asText())
                .containsExactly(policies.split(", "));
    }

    @ParameterizedTest
    @CsvSource({"guard.mode=enforce, 3", "guard.mode=warn, 1", "fleet.enabled=false, 1"})
    void aGuardThatEnforcesGetsAFleetByDefault(String value, int agents) {
        String manifests =
                tools.template("single", KubeTools.example("etcd-statefulset"), "--set=guard.enabled=true," + value);

        assertThat(KubeTools.find(manifests, "StatefulSet").at("/spec/replicas").asInt())
                .isEqualTo(agents);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            guard.mode=enforce    | 7,kv | a,b
            guard.clusters={kv}   | kv   | a
            """)
    void theAgentGuardsExactlyWhatTheWebhookCovers(String value, String clusters, String namespaces) {
        String manifests = localAndRemote(value);
        String config = KubeTools.find(manifests, "ConfigMap")
                .at("/data/quorumwatch.yaml")
                .asText();

        assertThat(KubeTools.parse(config).get(0).at("/guard/clusters"))
                .map(JsonNode::asText)
                .containsExactly(clusters.split(","));
        assertThat(KubeTools.find(manifests, "ValidatingWebhookConfiguration")
                        .findValuesAsText("kubernetes.io/metadata.name"))
                .containsExactlyInAnyOrder(namespaces.split(","));
    }

    @ParameterizedTest
    @CsvSource({"remote, has a kubeconfig", "vm, is not a cluster with", "misspelled, is not a cluster with"})
    void refusesToGuardWhatTheWebhookCannotCover(String cluster, String message) {
        assertThat(Programs.require("helm")).isExecutable();
        assertThatThrownBy(() -> localAndRemote("guard.clusters={kv," + cluster + "}"))
                .hasMessageContaining("guard.clusters names " + cluster + ", which " + message);
    }

    /** Helm prints the notes only when it installs, so a copy of the chart renders them into an object. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            guard.mode=enforce                           | 1 | a drain or an operator's rollout is still released
            guard.failurePolicy=Ignore,fleet.enabled=false | 1 | allows everything while its single agent is down
            guard.failurePolicy=Ignore,fleet.enabled=true | 1 | any request that no agent answers is allowed
            guard.failurePolicy=Fail,fleet.enabled=false | 1 | a single agent is down during each upgrade
            guard.failurePolicy=Fail,fleet.enabled=true   | 0 | kubectl delete validatingwebhookconfiguration qw-quorumwatch-ops
            guard.mode=warn                              | 0 | port-forward
            """)
    void theNotesSayWhatASetupRisks(String values, int warnings, String text) throws IOException {
        Path chart = tools.files().path().resolve("chart");
        try (Stream<Path> files = Files.walk(Path.of(KubeTools.CHART))) {
            for (Path file : files.toList()) {
                Files.copy(file, chart.resolve(Path.of(KubeTools.CHART).relativize(file)));
            }
        }
        Files.writeString(
                chart.resolve("templates/notes.yaml"),
                "{kind: Notes, text: {{ include (print .Template.BasePath \"/NOTES.txt\") . | toJson }} }");
        String manifests = tools.run(
                "helm",
                "template",
                "qw",
                chart.toString(),
                "--namespace=ops",
                "--kube-version=1.34.0",
                KubeTools.example("etcd-statefulset"),
                "--set=image.repository=none,guard.enabled=true," + values);
        String notes = KubeTools.find(manifests, "Notes").path("text").asText();

        assertThat(notes).contains(text);
        assertThat(notes.lines().filter(line -> line.startsWith("WARNING"))).hasSize(warnings);
    }

    private String recommended(String... options) {
        Stream<String> common = Stream.of(KubeTools.example("etcd-statefulset"), "--kube-version=1.34.0", RECOMMENDED);
        return tools.template(
                "single", Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    }

    private String localAndRemote(String value) {
        Path values = tools.files().write("clusters.yaml", """
                config:
                  clusters:
                    - {name: kv, discover: {kubernetes: {namespace: a, selector: app=kv}}}
                    - {name: 7, discover: {kubernetes: {namespace: b, selector: app=kv}}}
                    - {name: remote, discover: {kubernetes: {namespace: a, selector: app=kv, kubeconfig: remote.conf}}}
                    - {name: vm, members: ["127.0.0.1:2379"]}
                """);
        return tools.template("single", "--values=" + values, "--set=guard.enabled=true," + value);
    }

    private static X509Certificate certificate(Path file) throws Exception {
        try (InputStream pem = Files.newInputStream(file)) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
        }
    }

    private static X509TrustManager trusting(Path ca) throws Exception {
        KeyStore anchors = KeyStore.getInstance("PKCS12");
        anchors.load(null, null);
        anchors.setCertificateEntry("ca", certificate(ca));
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(anchors);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    private static List<String> expressions(JsonNode webhook) {
        return webhook.at("/objectSelector/matchExpressions")
                .valueStream()
                .map(each ->
                        each.path("key").asText() + " " + each.path("operator").asText() + " " + each.path("values"))
                .toList();
    }

    @Test
    void theKubeadmExampleRunsOnTheControlPlaneNetwork() throws Exception {
        String manifests = tools.template("single", KubeTools.example("kubeadm-etcd"));

        assertThat(load(manifests).clusters().get(0).members()).hasSize(3);
        assertThat(KubeTools.find(manifests, "StatefulSet")
                        .at("/spec/template/spec/hostNetwork")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void onTheHostNetworkOnlyTheProbesTheGuardAndTheFleetAreOpen() throws Exception {
        String manifests =
                tools.template("single", KubeTools.example("etcd-statefulset"), RECOMMENDED, "--set=hostNetwork=true");
        AgentConfig config = load(manifests);

        assertThat(config.http().host()).isEqualTo("127.0.0.1");
        assertThat(config.http().healthListen()).hasToString("0.0.0.0:9747");
        assertThat(container(manifests).findValues("httpGet"))
                .map(probe -> probe.path("port").asText())
                .containsExactly("health", "health", "health");
        assertThat(Objects.requireNonNull(config.guard()).listen()).hasToString("0.0.0.0:9746");
        assertThat(Objects.requireNonNull(config.fleet()).membership().listen()).hasToString("0.0.0.0:5701");
    }

    @Test
    void onTheHostNetworkAConfiguredPortForProbesKeepsItsNumber() throws Exception {
        String manifests = tools.template("single", "--set=hostNetwork=true,config.http.health-listen=:9800");

        assertThat(load(manifests).http().healthListen()).hasToString("0.0.0.0:9800");
        assertThat(named(container(manifests).path("ports"), "health")
                        .path("containerPort")
                        .asInt())
                .isEqualTo(9800);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exposeHttpOnHost=true",
                "serviceMonitor.enabled=true",
                "ingress.enabled=true,ingress.host=quorumwatch.example.org",
                "service.type=NodePort",
                "config.http.web-config-file=web.yaml",
                "hostNetwork=false,config.http.listen=127.0.0.1:9745"
            })
    void theHttpPortIsOpenWhereSomethingNeedsIt(String values) throws Exception {
        String manifests = tools.template("single", "--set=hostNetwork=true", "--set=" + values);

        assertThat(manifests).contains("listen: 0.0.0.0:9745").doesNotContain("health-listen");
    }

    @Test
    void appliesIngressDigestAndExtraArguments() throws Exception {
        String digest = "sha256:" + "0".repeat(64);
        String manifests = tools.template(
                "single",
                "--set=ingress.enabled=true,ingress.host=qw.example.org,ingress.tlsSecret=qw-tls",
                "--set=image.digest=" + digest + ",extraArgs={--log.level=debug}");

        assertThat(KubeTools.find(manifests, "Ingress").at("/spec/rules/0/host").asText())
                .isEqualTo("qw.example.org");
        assertThat(load(manifests).http().externalUrl()).asString().startsWith("https://qw.example.org");
        assertThat(container(manifests).path("image").asText()).endsWith("@" + digest);
        assertThat(container(manifests).path("args")).map(JsonNode::asText).endsWith("--log.level=debug");
    }

    @Test
    void acceptsExistingConfigurationAndRuleFiles() throws Exception {
        String rules = AlertRules.yaml(Scope.builtIn(), "https://wiki.example/runbook");
        String manifests = tools.template(
                "single",
                "--set-file=config=conf/quorumwatch.yaml",
                "--set-file=prometheusRule.rules=" + tools.files().write("rules.yaml", rules),
                "--set=prometheusRule.enabled=true,fleet.enabled=true,fleet.insecurePlaintext=true");

        assertThat(load(manifests).clusters())
                .isEqualTo(Agents.loadConfig(Path.of("conf/quorumwatch.yaml")).clusters());
        JsonNode expected = KubeTools.parse(rules).get(0);
        expected.findParents("alert").stream()
                .filter(rule -> rule.path("alert").asText().equals("QuorumwatchAgentAbsent"))
                .forEach(rule -> rule.withObject("/labels").put("namespace", "restricted"));
        assertThat(KubeTools.find(manifests, "PrometheusRule").path("spec")).isEqualTo(expected);
    }

    @Test
    void replacesPodsOnlyWhenAReloadCannotApplyTheChange() {
        JsonNode before = podTemplate("reloadOnChange=true");

        assertThat(podTemplate("config.clusters[0].name=other,fleet.agents=5")).isEqualTo(before);
        assertThat(podTemplate("fleet.replicas=3")).isNotEqualTo(before);
        assertThat(podTemplate("reloadOnChange=false,config.clusters[0].name=other"))
                .isNotEqualTo(podTemplate("reloadOnChange=false"));
    }

    @ParameterizedTest
    @CsvSource({
        "fleet.agnets=3, agnets",
        "config.clusters[0].pol-every=1s, pol-every",
        "config.clusters[0].poll-every=5, poll-every",
        "config.notify.slack.min-severity=loud, min-severity",
        "fleet.replicas=4, must not exceed fleet.agents",
        "fleet.insecurePlaintext=true, only one of",
        "config.agent.id=a, named after its pod",
        "config.clusters=, config.clusters is required",
        "config=quorumwatch.yaml, not a YAML mapping",
        "ingress.enabled=true, ingress.host is required",
        "image.digest=latest, digest",
        "guard.enabled=true, needs a cluster with discover.kubernetes",
        "image.repository=, image.repository is required"
    })
    void rejectsInvalidValues(String value, String message) {
        assertThat(Programs.require("helm")).isExecutable(); // Skips here, where the abort is not caught.
        assertThatThrownBy(() -> tools.template("fleet", "--set=" + value)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "agent: {journal_directory: null}, http: {listen: null, external-url: ''}, fleet: null, guard: null",
                "agent: '', http: [], maintenance: null, notify: {webhooks: {url: 'http://a'}, slack: 'http://b'}"
            })
    void acceptsEveryFormThatTheAgentOrTheTemplatesAccept(String settings) throws Exception {
        Path values = tools.files().write("forms.yaml", """
                config: {%s,
                  x-defaults: &defaults {profile: etcd, scrape_interval: "${UNSET:-2s}", critical: "No", probe-every: off},
                  clusters: [{<<: *defaults, name: 1, members: "a:1", labels: {tier: 1}, parameters: null,
                    thresholds: {leader_churn: off, failed-scrapes: "5", x-note: [a]}}]}
                """.formatted(settings));

        assertThat(load(tools.template("single", "--values=" + values))
                        .clusters()
                        .get(0)
                        .pollEvery())
                .hasSeconds(2);
    }

    private JsonNode podTemplate(String values) {
        return KubeTools.find(tools.template("fleet", "--set=" + values), "StatefulSet")
                .at("/spec/template");
    }

    /** Recreates the container's mounts in a directory, and loads the file that its arguments name. */
    private AgentConfig load(String manifests) throws IOException, InvalidConfigException {
        String root = tools.files().path().toString();
        JsonNode volumes = KubeTools.find(manifests, "StatefulSet").at("/spec/template/spec/volumes");
        JsonNode container = container(manifests);
        Map<String, JsonNode> secrets = KubeTools.parse(manifests).stream()
                .filter(each -> each.path("kind").asText().equals("Secret"))
                .collect(Collectors.toMap(each -> each.at("/metadata/name").asText(), each -> each.path("data")));
        for (JsonNode volume : volumes) {
            JsonNode mount =
                    named(container.path("volumeMounts"), volume.path("name").asText());
            Path directory = Files.createDirectories(
                    Path.of(root, mount.path("mountPath").asText()));
            JsonNode rendered = secrets.get(
                    volume.at(volume.has("projected") ? "/projected/sources/0/secret/name" : "/secret/secretName")
                            .asText());
            if (volume.has("configMap")) {
                for (Map.Entry<String, JsonNode> file :
                        KubeTools.find(manifests, "ConfigMap").path("data").properties()) {
                    Files.writeString(
                            directory.resolve(file.getKey()),
                            file.getValue().asText().replace("/etc/", root + "/etc/"));
                }
            } else if (rendered != null) {
                for (Map.Entry<String, JsonNode> file : rendered.properties()) {
                    Files.write(
                            directory.resolve(file.getKey()), file.getValue().binaryValue());
                }
            } else if (volume.has("secret")) {
                ShippedFilesTest.copyCertificates(directory, "tls");
                Files.writeString(
                        directory.resolve("web.yaml"), "tls_server_config: {cert_file: tls.crt, key_file: tls.key}");
            }
        }
        return Agents.loadConfig(Path.of(container.at("/args/1").asText().replace("--config=", root)));
    }

    private static JsonNode container(String manifests) {
        return KubeTools.find(manifests, "StatefulSet").at("/spec/template/spec/containers/0");
    }

    private static JsonNode named(JsonNode list, String name) {
        return list.findParents("name").stream()
                .filter(each -> each.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
