package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesReaderTest {

    private static final String PODS = "kubernetes: {namespace: storage, selector: app=etcd, port: 2379}";
    private static final String FILES =
            "cert-file: ../tls/agent.pem, key-file: ../tls/agent.key, token-file: good.secret";

    private static AgentConfig load(String discover, String more) throws InvalidConfigException {
        return ConfigLoader.parse(
                "clusters: [{name: kv, profile: etcd, discover: {" + discover
                        + "}}, {name: vm, profile: etcd, members: [a:1]}]\n"
                        + more.replace("FILES", FILES).replace(';', '\n'),
                Path.of("src/test/resources/config/test.yaml"),
                TestClusters.VOCABULARY);
    }

    @Test
    void aSelectorMayBeAMappingInAnyOrder() throws Exception {
        assertThat(load("kubernetes: {namespace: storage, selector: {tier: 1, app: etcd}, port: client}", ""))
                .isEqualTo(load("kubernetes: {namespace: storage, selector: 'app=etcd,tier=1', port: client}", ""));
    }

    @Test
    void theGuardIsOffByDefaultAndCoversOnlyDiscoveredPods() throws Exception {
        AgentConfig guarded = load(PODS, "guard: {FILES}");

        assertThat(load(PODS, "").guard()).isNull();
        assertThat(guarded.guard().clusters()).containsOnlyKeys("kv");
        assertThat(guarded.guard().warnOnly()).isFalse();
        assertThat(guarded.guard().reserveFor()).isEqualTo(Duration.ofMinutes(10));
        assertThat(guarded.withClusters(guarded.clusters())).isEqualTo(guarded);
        assertThat(load(PODS, "").needingRestart(guarded)).containsExactly("guard.listen");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                        | ''                     | kv
            ''                        | ', clusters: [remote]' | remote
            ', kubeconfig: good.secret' | ''                   | kv,remote
            """)
    void aKubeconfigBesideTheServiceAccountIsGuardedOnlyByName(String own, String chosen, String guarded)
            throws Exception {
        AgentConfig config = ConfigLoader.parse(
                """
                clusters:
                  - {name: kv, profile: etcd, discover: {kubernetes: {namespace: a, selector: a, port: 1%s}}}
                  - {name: remote, profile: etcd, discover: {kubernetes: {namespace: a, selector: b, port: 1, kubeconfig: good.secret}}}
                guard: {%s%s}
                """.formatted(own, FILES, chosen),
                Path.of("src/test/resources/config/test.yaml"),
                TestClusters.VOCABULARY);

        assertThat(config.guard().clusters()).containsOnlyKeys(guarded.split(","));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kubernetes: {selector: a, port: 1}                                  | ''                   | kubernetes.namespace
            kubernetes: {namespace: ../x, selector: a, port: 1}                 | ''                   | a namespace
            kubernetes: {namespace: a, selector: {}, port: 1}                   | ''                   | no labels
            'kubernetes: {namespace: a, selector: "app: etcd", port: 1}'        | ''                   | such as app=kv
            kubernetes: {namespace: a, selector: a, port: 70000}                | ''                   | kubernetes.port
            kubernetes: {namespace: a, selector: a, port: 1, host: etcd.test}   | ''                   | a host name with {pod}
            kubernetes: {namespace: a, selector: a, port: 1, context: b}        | ''                   | kubernetes.kubeconfig
            PODS, dns: {name: a.test}                                           | ''                   | kubernetes alone
            dns: {name: a.test}                                                 | guard: {FILES}       | nothing to guard
            PODS                                                                | guard: {mode: warn}  | guard.token-file
            PODS                                                                | 'guard: {FILES, clusters: [vm]}' | guard.clusters
            PODS                                                                | guard: {FILES};agent: {journal-directory: none} | without a journal
            """)
    void rejectsAMistakeByName(String discover, String more, String error) {
        assertThatThrownBy(() -> load(discover.replace("PODS", PODS), more))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(error);
    }
}
