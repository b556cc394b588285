package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.testing.Recording;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RecordedConfigTest {

    @TempDir
    private Path directory;

    static Stream<String> recordings() {
        return Stream.concat(Recording.names("mosaik").stream(), Recording.names("etcd").stream());
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void itMeansTheSame(String recording) throws IOException {
        Path original = Recording.of(recording).directory().resolve("quorumwatch.yaml");
        for (ClusterConfig cluster : TestClusters.load(Files.copy(original, directory.resolve("original.yaml")))) {
            assertThat(written(cluster)).isEqualTo(cluster);
        }
    }

    @Test
    void whatTheOperatorHasChangedIsChangedThereToo() throws IOException {
        ClusterConfig cluster = configured("""
                clusters:
                  - name: "on"
                    profile: zipnet
                    poll-every: 1m30s
                    scrape-timeout: 250ms
                    critical: false
                    parameters: {round-period: 4s, expected-clients: 12, group: "0123"}
                    thresholds:
                      raft-lag-entries: 10
                      leader-absent: {warning: 1s, page: 2m, clear-after: 3s}
                      leader-multiple: 7s
                      leader-churn: off
                      round-slow: on
                    members:
                      - {name: "1", role: aggregator, metrics: "http://[::1]:9100/metrics"}
                      - {name: b, metrics: "https://b.example:9100/metrics", logs: {journal: {unit: zipnet@b}}}
                """);
        assertThat(written(cluster)).isEqualTo(cluster);
    }

    @Test
    void secretsAndFilesOfThisMachineStayHere() throws IOException {
        for (String secret : List.of("bearer", "password", "push")) {
            assertThat(Files.writeString(directory.resolve(secret + ".secret"), "hush\n"))
                    .exists();
        }
        ClusterConfig cluster = configured("""
                clusters:
                  - name: acme
                    profile: zipnet
                    members:
                      - name: a
                        metrics: "https://gateway.example/metrics?token=hush&of=a"
                        bearer-token-file: bearer.secret
                        tls: {server-name: hidden.example, insecure-skip-verify: true}
                        logs: {file: /var/log/hidden/a.log}
                      - name: b
                        metrics: "https://gateway.example/metrics?token=hush&of=b"
                        basic-auth: {username: hidden, password-file: password.secret}
                        logs: {push: {token-file: push.secret}}
                """);
        String text = RecordedConfig.of(cluster, List.of());
        assertThat(text).doesNotContain("hush", "hidden", "secret", "/var", "token", directory.toString());
        ClusterConfig written = written(cluster);
        assertThat(written.members()).extracting(MemberConfig::access).containsOnly(MemberConfig.Access.PLAIN);
        assertThat(written.members())
                .extracting(member ->
                        member.logs() == null ? "" : member.logs().settings().get("path"))
                .containsExactly(
                        directory.resolve("a.log").toString(),
                        directory.resolve("b.log").toString());
    }

    @Test
    void workThatWasDeclaredOnItIsDeclaredThereToo() throws IOException {
        ClusterConfig kv = configured(
                "clusters: [{name: kv, profile: etcd, members: [{name: m0, metrics: \"http://127.0.0.1:2379\"}]}]");
        Instant until = Instant.parse("2027-01-15T23:00:00Z");
        Maintenance everywhere = new Maintenance(Set.of(), Set.of("m0"), until.minusSeconds(60), until, true, "disk");
        Maintenance elsewhere = new Maintenance(Set.of("lab"), Set.of(), null, until, false, null);
        String text = RecordedConfig.of(kv, List.of(everywhere, elsewhere));
        assertThat(TestClusters.loadAll(Files.writeString(directory.resolve("q.yaml"), text))
                        .maintenance())
                .containsExactly(
                        new Maintenance(Set.of("kv"), Set.of("m0"), until.minusSeconds(60), until, true, "disk"));
    }

    private ClusterConfig written(ClusterConfig cluster) throws IOException {
        return configured(RecordedConfig.of(cluster, List.of()));
    }

    private ClusterConfig configured(String yaml) throws IOException {
        List<ClusterConfig> clusters = TestClusters.load(Files.writeString(directory.resolve("q.yaml"), yaml));
        assertThat(clusters).hasSize(1);
        return clusters.get(0);
    }
}
