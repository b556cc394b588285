package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptionalSettingsTest {

    private static final String CLUSTERS = "clusters: [{name: a, profile: etcd, members: [{metrics: 'http://a:1'}]}]\n";

    @TempDir
    private Path directory;

    @Test
    void clustersInheritTheReadinessSettingAndKeepTheirOptionsThroughDiscovery() throws Exception {
        AgentConfig config = parse("""
                agent: {not-ready-on-page: TRUE, max-members: 7}
                clusters:
                  - {name: a, profile: etcd, probe-every: off, reconnect-every: 5m, members: [{metrics: 'http://a:1'}]}
                  - {name: b, profile: etcd, probe-every: 2s, not-ready-on-page: false, members: [{metrics: 'http://b:1'}]}
                """);

        assertThat(config.agent().maxMembers()).isEqualTo(7);
        assertThat(config.clusters())
                .extracting(cluster -> cluster.withMembers(List.of()).options())
                .containsExactly(
                        new ClusterOptions(null, Duration.ofMinutes(5), true, Map.of(), List.of(), null, null),
                        ClusterOptions.DEFAULTS.withProbeEvery(Duration.ofSeconds(2)));
    }

    @Test
    void disablingTheHttpServerRequiresARestart() throws Exception {
        AgentConfig disabled = parse(CLUSTERS + "http: {listen: none}");

        assertThat(disabled.http().enabled()).isFalse();
        assertThat(parse(CLUSTERS).needingRestart(disabled)).containsExactly("http.listen");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void everyUrlCanComeFromAFile(String encoding) throws Exception {
        String url = "https://a.example/v2/hunter2?key=hunter2";
        Files.writeString(directory.resolve("u"), "\uFEFF" + url + "\r\n", Charset.forName(encoding));
        String text = """
                notify: {alertmanagers: [{url-file: u}], webhooks: [{url-file: u}]}
                clusters: [{name: a, profile: etcd, members: [{url-file: u, logs: {gateway: {url-file: u, unit: x}}}]}]
                """;
        String inline = text.replace("members: [{url-file: u", "members: [{metrics: '" + url + "'")
                .replace("url-file: u", "url: '" + url + "'");

        assertThat(parse(text))
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*urlFile")
                .isEqualTo(parse(inline));
        assertThat(parse(text).toString()).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{url-file: u}",
                "{url: 'http://a', url-file: u}",
                "hunter2",
                "{url: 'a/hunter2'}",
                "{url: 'ftp://a/x?k=hunter2'}",
                "{url: 'http://a/x hunter2'}",
                "{url-file: 'https://a/hunter2'}",
                "{url: http://a/hunter2?k=hunter2}"
            })
    void errorsDoNotQuoteSecrets(String webhook) throws Exception {
        Files.writeString(directory.resolve("u"), "hunter2");

        assertThatThrownBy(() -> parse(CLUSTERS + "notify: {webhooks: [" + webhook + "]}"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageNotContaining("hunter2");
    }

    private AgentConfig parse(String text) throws InvalidConfigException {
        return ConfigLoader.parse(text, directory.resolve("quorumwatch.yaml"), new TestVocabulary());
    }
}
