package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.config.access.ClientOptions.Login;
import io.quorumwatch.config.access.ClientOptions.Proxy;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotifyReaderTest {

    private static AgentConfig parse(String notify, String cluster, String member) throws InvalidConfigException {
        return ConfigLoader.parse(
                "notify: {" + notify
                        + "}\nclusters: [{name: kv, profile: etcd, members: [{metrics: 'http://127.0.0.1:1', " + member
                        + "}], " + cluster + "}]",
                Path.of("test.yaml"),
                new TestVocabulary());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            slack: {}                                                             | the URL of a Slack incoming webhook
            slack: T000/B000/s3cr3t                                               | expected a URL
            slack: s3cr3t                                                         | expected a URL
            slack: {url: 'http://h', min-severity: error}                         | one of critical, info, page, warning
            slack: {url: 'http://h', repeat-every: 30s}                           | at least 1m
            slack: {url: 'http://h', absence-grace: 3}                            | a duration
            pagerduty: {routing-key: s3cr3t, repeat-every: 1h}                    | unknown key
            pagerduty: s3cr3t                                                     | an integration key of 32 characters
            pagerduty: {url: 'http://h'}                                          | routing-key-file: required key is missing
            webhooks: 'http://u:s3cr3t%@h'                                        | percent-encoded
            webhooks: 'http://u:a/s3cr3t@h'                                       | may contain a password
            webhooks: {url: 'http://h', basic_auth: 'u:s3cr3t'}                   | a mapping
            webhooks: {url: 'http://h', authorization: Bearer s3cr3t}             | a mapping
            webhooks: {url: 'http://h', headers: 'A: s3cr3t'}                     | a mapping
            webhooks: {url: 'http://h', headers: {A:s3cr3t}}                      | header names
            webhooks: {url: 'http://h', headers: {Content-Length: 1}}             | reserved header
            webhooks: {url: 'http://u:p@h', headers: {authorization: s3cr3t}}     | both an Authorization header and credentials
            webhooks: {url: 'http://h', proxy-url: 'https://u:s3cr3t@proxy'}      | an http or socks5 URL
            webhooks: {url: 'http://h', tls_config: {server_name: a}}             | an https:// URL
            """)
    void namesMistakesWithoutQuotingSecrets(String notify, String message) {
        assertThatThrownBy(() -> parse(notify, "", ""))
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cr3t");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            slack: 'http://h'                                               | PT3M |      | info
            slack: {url: 'http://h'}                                        | PT3M |      | info
            slack: {url: 'http://h', absence-grace: 0s, repeat-every: 4h}   | PT0S | PT4H | info
            webhooks: {url: 'http://h', min-severity: page}                 | PT0S |      | page
            alertmanagers: 'http://h'                                       | PT3M |      | info
            alertmanagers: {url: 'http://h'}                                | PT3M |      | info
            alertmanagers: {url: 'http://h', absence-grace: 0s}             | PT0S |      | info
            """)
    void onlyReceiversThatPeopleReadHaveAGrace(String notify, Duration grace, Duration repeat, String severity)
            throws InvalidConfigException {
        assertThat(parse(notify, "", "").notification().receivers())
                .singleElement()
                .extracting(ReceiverConfig::absenceGrace, ReceiverConfig::repeatEvery, ReceiverConfig::minSeverity)
                .containsExactly(grace, repeat, severity);
    }

    @Test
    void theNamespaceVariableIsOnlyTheDefaultOfItsLabel() throws InvalidConfigException {
        AlertLabels labels = ConfigLoader.parse(
                        "notify: {labels: {site: 1}, severity_labels: {page: critical, info: info}}\n"
                                + "clusters: [{name: kv, profile: etcd, members: 'a:1'}]",
                        Path.of("test.yaml"),
                        new TestVocabulary(),
                        new Environment(Map.of("QUORUMWATCH_NAMESPACE", "monitoring")),
                        path -> {})
                .notification()
                .labels();

        assertThat(labels).isEqualTo(new AlertLabels(Map.of("site", "1"), "monitoring", Map.of("page", "critical")));
        assertThat(labels.with(Map.of("namespace", "storage"))).isEqualTo(Map.of("site", "1", "namespace", "storage"));
    }

    @Test
    void rejectsALineBreakInsideASecretButNotAfterIt() throws InvalidConfigException {
        assertThatThrownBy(() -> parse("", "bearer_token: \"s3cr3t\\nB: c\"", ""))
                .hasMessageContaining("a single line")
                .hasMessageNotContaining("s3cr3t");
        assertThat(parse("", "bearer_token: \"s3cr3t\\n\"", "")).isEqualTo(parse("", "bearer_token: s3cr3t", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "severity: high, reserved label",
        "cost-center: a, cost_center",
        "__name__: a, invalid label name",
        "team: [a], a label value"
    })
    void rejectsInvalidLabels(String label, String message) {
        assertThatThrownBy(() -> parse("", "labels: {" + label + "}", "")).hasMessageContaining(message);
    }

    @Test
    void onlyALabelValueMayHoldJoiners() throws InvalidConfigException {
        assertThat(parse("", "labels: {team: \"a\\u200Cb\\u200Dc\"}", "")
                        .clusters()
                        .get(0)
                        .options()
                        .labels())
                .containsEntry("team", "a\u200Cb\u200Dc");
        assertThatThrownBy(() -> parse("", "labels: {team: \"a\\u202Eb\"}", "")).hasMessageContaining("printable");
        assertThatThrownBy(() -> parse("", "labels: {\"a\\u200Db\": c}", ""))
                .hasMessageContaining("invalid label name");
        assertThatThrownBy(() -> parse("", "", "logs: {gateway: {url: 'http://h', unit: \"a\\u200Db\"}}"))
                .hasMessageContaining("printable");
    }

    @Test
    void aPlainPagerDutyEntryIsARoutingKey() throws InvalidConfigException {
        AgentConfig config = parse("pagerduty: [" + MockReceiver.ROUTING_KEY + "]", "", "");

        assertThat(config.notification().receivers())
                .containsExactly(ReceiverConfig.of(
                        Kind.PAGERDUTY,
                        "https://events.pagerduty.com/v2/enqueue",
                        new Secret.Inline(MockReceiver.ROUTING_KEY)));
        assertThat(config.toString()).doesNotContain(MockReceiver.ROUTING_KEY);
    }

    @Test
    void membersInheritClientSettingsButGatewaysDoNot() throws InvalidConfigException {
        String cluster = "bearer_token: s3cr3t, headers: {A: s3cr3t}, proxy_url: 'http://u:s3cr3t@my_proxy:3128'";
        MemberConfig member = parse("", cluster, "logs: {gateway: {url: 'http://logs:s3cr3t@h', unit: etcd}}")
                .clusters()
                .get(0)
                .members()
                .get(0);
        ClientOptions direct = parse("", cluster, "proxy-url: none")
                .clusters()
                .get(0)
                .members()
                .get(0)
                .access()
                .client();
        Secret secret = new Secret.Inline("s3cr3t");

        assertThat(member.access().client().proxy())
                .isEqualTo(new Proxy(false, "my_proxy", 3128, new Login("u", secret)));
        assertThat(member.logs().access()).isEqualTo(AccessReader.of(new Login("logs", secret)));
        assertThat(member + " " + member.logs().settings()).doesNotContain("s3cr3t");
        assertThat(direct.proxy()).isNull();
        assertThat(direct.headers()).hasSize(1);
    }

    @Test
    void theExternalUrlDefaultsToTheServersOwnAddress() {
        HttpSettings loopback = Records.httpSettings("::1", 0, null);
        HttpSettings wildcard = Records.httpSettings("0.0.0.0", 0, null);
        ExternalUrl disabled = new ExternalUrl(HttpSettings.DISABLED, false);

        assertThat(new ExternalUrl(loopback, true).resolve(loopback, () -> 9745))
                .isEqualTo("https://[::1]:9745");
        assertThat(new ExternalUrl(wildcard, false).resolve(wildcard, () -> 9745))
                .isEqualTo("http://" + HostName.find() + ":9745");
        assertThat(disabled.resolve(HttpSettings.DISABLED, () -> 0)).isNull();
        assertThat(disabled.resolve(loopback.withExternalUrl(URI.create("https://watch.test/a")), () -> 0))
                .isEqualTo("https://watch.test/a");
    }

    @ParameterizedTest
    @CsvSource({"'', critical", "'warning: low', critical", "'page: page', page", "'page: P1', P1"})
    void aPageIsLabelledCriticalUnlessThatIsChanged(String labels, String expected) throws InvalidConfigException {
        AgentConfig config = ConfigLoader.parse(
                "clusters: [{name: kv, profile: etcd, members: ['a:1']}]\nnotify: {severity-labels: {" + labels + "}}",
                Path.of("test.yaml"),
                TestClusters.VOCABULARY);

        assertThat(config.notification().labels().severity("page")).isEqualTo(expected);
    }
}
