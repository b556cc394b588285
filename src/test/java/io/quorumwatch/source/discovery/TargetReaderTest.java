package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.testing.Pods;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TargetReaderTest {

    private static final String VAULT = "/v1/sys/metrics?format=prometheus";

    private static TargetReader reader(String profilePath) {
        return new TargetReader(new MemberTerms(Set.of("voter"), "voter", profilePath), Access.PLAIN);
    }

    /** DNS discovery has no labels. */
    @ParameterizedTest
    @ValueSource(strings = {"/metrics", VAULT, "/a%2Fb?name=x%26y&all"})
    void aTargetWithoutLabelsHasThePathOfTheProfileUnchanged(String path) throws UnusableException {
        assertThat(reader(path).read("node_1:8200", Map.of()).metrics()).hasToString("http://node_1:8200" + path);
    }

    @Test
    void parameterLabelsAddToTheQueryOfTheProfile() throws UnusableException {
        Map<String, String> labels = Map.of("__param_format", "prometheus", "__param_zone", "a&b");

        assertThat(reader(VAULT).read("a:1", labels).metrics()).hasToString("http://a:1" + VAULT + "&zone=a%26b");
    }

    @Test
    void aPathLabelReplacesPathAndQueryAndIsEscapedAsInPrometheus() throws UnusableException {
        assertThat(reader(VAULT).read("a:1", Map.of("__metrics_path__", "/a?b")).metrics())
                .hasToString("http://a:1/a%3Fb");
    }

    @Test
    void aTargetInAFileKeepsTheQueryOfTheProfile() throws UnusableException {
        Found found = new FileSdParser(reader(VAULT), false)
                .parse("targets.yml", "- targets: [a:1]".getBytes(StandardCharsets.UTF_8));

        assertThat(found.members())
                .map(member -> String.valueOf(member.metrics()))
                .containsExactly("http://a:1" + VAULT);
    }

    @Test
    void aPodKeepsTheQueryOfTheProfile() {
        PodTable table = new PodTable(
                new KubernetesConfig("storage", "app=vault", "8200", null, null, null, null, null), reader(VAULT));

        assertThat(table.update(Pods.running("vault-0", "10.0.0.1"), false)).isTrue();
        assertThat(table.found().members())
                .map(member -> String.valueOf(member.metrics()))
                .containsExactly("http://vault-0.peers.storage.svc.cluster.local:8200" + VAULT);
    }
}
