package io.quorumwatch.integration.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.Agents;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.generate.AlertRules;
import io.quorumwatch.generate.Dashboard;
import io.quorumwatch.generate.Scope;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Keeps the Kubernetes files in {@code conf} consistent with the agent. Needs no external program. */
class ShippedFilesTest {

    static final Path RULES = Path.of(KubeTools.CHART, "files/rules.yaml");

    @Test
    void theChartContainsTheGeneratedRules() throws IOException {
        Scope scope = Scope.builtIn().withoutSeverityLabels();

        assertCurrent(RULES, AlertRules.yaml(scope, null));
        assertCurrent(RULES.resolveSibling("compact-rules.yaml"), AlertRules.yaml(scope.compact(), null));
    }

    @Test
    void theChartKnowsTheConditionsOfEachProfile() throws IOException {
        assertCurrent(
                RULES.resolveSibling("conditions.yaml"),
                "# Generated: the conditions of each built-in profile, by which the chart selects its rules.\n"
                        + new Yaml().dump(Scope.builtIn().conditionsByName()));
    }

    @Test
    void theChartContainsTheGeneratedDashboard() throws IOException {
        String compact = new JsonObject(Dashboard.json(Scope.builtIn())).encode();

        assertCurrent(RULES.resolveSibling("dashboard.json"), compact + "\n");
        assertThat(Json.encode(compact).length())
                .as("kubectl apply copies it into an annotation of at most 256 KiB")
                .isLessThan(250_000);
    }

    private static void assertCurrent(Path file, String content) throws IOException {
        if (System.getenv("UPDATE_DOCS") != null) {
            Files.writeString(file, content);
        }
        assertThat(file)
                .as("regenerate with: UPDATE_DOCS=1 ./mvnw test -Dtest=ShippedFilesTest")
                .hasContent(content);
    }

    @Test
    void theChartDeploysThisVersion() throws IOException {
        JsonNode chart = KubeTools.parse(Files.readString(Path.of(KubeTools.CHART, "Chart.yaml")))
                .get(0);
        assertThat(Path.of("pom.xml"))
                .content()
                .containsIgnoringWhitespaces("<artifactId>quorumwatch</artifactId><version>"
                        + chart.path("appVersion").asText() + "</version>");
    }

    @Test
    void theSidecarListensWhereItIsProbed(@TempDir Path directory) throws Exception {
        copyCertificates(directory, "healthcheck-client");
        AgentConfig config = Agents.loadConfig(
                Files.copy(Path.of("conf/kubeadm/quorumwatch.yaml"), directory.resolve("config.yaml")));
        JsonNode probe = KubeTools.parse(Files.readString(Path.of("conf/kubeadm/patches/etcd+json.yaml")))
                .get(0)
                .findPath("httpGet");

        assertThat(config.http().host()).isEqualTo(probe.path("host").asText());
        assertThat(config.http().port()).isEqualTo(probe.path("port").asInt());
    }

    @Test
    void theSidecarExampleWatchesEveryPodUnderThePodsName(@TempDir Path directory) throws Exception {
        String manifests = SidecarExample.manifests();
        AgentConfig config = Agents.loadConfig(Files.writeString(
                directory.resolve("config.yaml"),
                KubeTools.find(manifests, "ConfigMap")
                        .at("/data/quorumwatch.yaml")
                        .asText()));
        JsonNode set = KubeTools.find(manifests, "StatefulSet");
        JsonNode peers = KubeTools.find(manifests, "Service");
        String service = set.at("/spec/serviceName").asText();
        List<String> pods = IntStream.range(0, set.at("/spec/replicas").asInt())
                .mapToObj(index -> set.at("/metadata/name").asText() + "-" + index)
                .toList();

        assertThat(config.clusters().get(0).members()).map(MemberConfig::name).isEqualTo(pods);
        assertThat(config.clusters().get(0).members())
                .allSatisfy(member -> assertThat(member.metrics()).hasHost(member.name() + "." + service));
        assertThat(peers.at("/metadata/name").asText()).isEqualTo(service);
        assertThat(peers.at("/spec/publishNotReadyAddresses").asBoolean()).isTrue();
        assertThat(set.findPath("readinessProbe").toString())
                .contains(
                        "/dev/tcp/" + config.http().host() + "/",
                        "get " + config.http().port() + " ",
                        "/health/" + config.clusters().get(0).name() + "/members/");
    }

    static void copyCertificates(Path directory, String name) throws IOException {
        Path source = Path.of("src/test/resources/tls");
        Files.copy(source.resolve("agent.pem"), directory.resolve("ca.crt"));
        Files.copy(source.resolve("agent.pem"), directory.resolve(name + ".crt"));
        Files.copy(source.resolve("agent.key"), directory.resolve(name + ".key"));
    }
}
