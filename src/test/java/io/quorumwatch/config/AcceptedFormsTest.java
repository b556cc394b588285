package io.quorumwatch.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.ConfigSchemas;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alternative spellings give the same configuration as the canonical ones, and ambiguous ones get a message that names the cause. */
class AcceptedFormsTest {

    private static final ConfigVocabulary VOCABULARY =
            new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges());
    private static final String INJECTION = "x\"}, http: {listen: none} # ${HOST} $1 \\";
    private static final Environment ENVIRONMENT = new Environment(Map.of(
            "HOME",
            "/home/op",
            "HOST",
            "db",
            "PORT",
            "2379\n",
            "EMPTY",
            "",
            "SECRET",
            "hunter2 //" + "x".repeat(100),
            "TOKEN",
            "hunter2",
            "INJECTION",
            INJECTION));

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            members: [{metrics: "a:1"}]                   | members: [{metrics: "http://a:1/metrics"}]
            members: ["http://a:1", "[::1]:2/x"]          | members: [{metrics: "http://a:1"}, {metrics: "http://[::1]:2/x"}]
            members: a:443                                | members: [{metrics: "https://a:443"}]
            members: ["http://db_2:1"]                    | members: [{name: "db_2:1", metrics: "http://db_2:1/metrics"}]
            members: ["a:1"], tls: {server_name: b}       | members: ["https://a:1"], tls: {server-name: b}
            members: [{metrics: "a:1", tls: {}}]          | members: ["https://a:1"]
            members: ["http://${HOST}:${PORT}"]           | members: ["http://db:2379"]
            members: ["${EMPTY:-a}:${UNSET:-1}"]          | members: ["http://a:1"]
            poll_every: 1.5s                              | poll-every: 1500ms
            scrape_interval: 10s, scrape_timeout: 10s     | poll-every: 10s, scrape-timeout: 10s
            thresholds: {leader_absent: 1w}               | thresholds: {leader-absent: 7d}
            critical: no, not-ready-on-page: TRUE         | critical: false, not-ready-on-page: true
            thresholds: {leader-churn: false}             | thresholds: {leader-churn: off}
            x-note: "${UNSET}"                            | critical: true
            discover: {file_sd: ~/a.json}                 | discover: {file-sd: [/home/op/a.json]}
            """)
    void clusterSettings(String written, String canonical) throws Exception {
        assertThat(parse("", written))
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*schemeAssumed")
                .isEqualTo(parse("", canonical));
        assertThat(ConfigSchemas.errors(yaml("", written))).isEmpty();
    }

    @Test
    void anAddedSchemeIsAChangeThatAReloadApplies() throws Exception {
        assertThat(parse("", "members: ['a:1']")).isNotEqualTo(parse("", "members: ['http://a:1']"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http: {listen: ":1234"}                       | http: {listen: "0.0.0.0:1234"}
            http: {listen: "127.0.0.1:${PORT}"}           | http: {listen: "127.0.0.1:2379"}
            http: {external-url: "https://a/b/"}          | http: {external-url: "https://a/b"}
            agent: {id: "${HOST}"}                        | agent: {id: db}
            agent: {journal-directory: ~/journal}         | agent: {journal-directory: /home/op/journal}
            agent: {journal-directory: "${HOME}/journal"} | agent: {journal-directory: /home/op/journal}
            """)
    void topLevelSettings(String written, String canonical) throws Exception {
        assertThat(parse(written, "")).isEqualTo(parse(canonical, "")).isNotEqualTo(parse("", ""));
        assertThat(ConfigSchemas.errors(yaml(written, ""))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scrape-timeout: 1                             | did you mean "1s"
            thresholds: {member-down: 0}                  | did you mean "0s"
            thresholds: {quorum-lost: 5 min}              | did you mean "5m"
            poll-every: 1s, scrape_interval: 2s           | same setting as poll-every
            poll-every: 1s, scrape-timeout: 2s            | at most poll-every
            members: [db]                                 | the port is missing
            members: ["http://db_2:70000"]                | a port from 1 to 65535
            static_configs: [{targets: ["a:1"]}]          | expected members: [HOST:PORT]
            metrics_path: /metrics                        | the path in each URL
            scheme: https                                 | https:// in each URL
            kubernetes_sd_configs: []                     | headless Service
            members: ["http://${UNSET}:1"]                | environment variable UNSET is not set
            probe-every: "off${UNSET}"                    | environment variable UNSET is not set
            poll-every: "${EMPTY}"                        | empty value from ${EMPTY}
            poll-every: ${HOST}                           | quote a value that contains ${NAME}
            """)
    void errorsNameTheCause(String written, String message) {
        assertThatThrownBy(() -> parse("", written))
                .hasMessageContaining(message)
                .hasMessageNotContaining("\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "poll-every", "critical", "bearer-token-file", "tls", "discover", "thresholds"})
    void errorsNameTheVariableAndNotItsValue(String key) {
        for (String variable : new String[] {"${SECRET}", "${TOKEN}"}) {
            assertThatThrownBy(() -> parse("", key + ": '" + variable + "'"))
                    .hasMessageContaining(variable)
                    .hasMessageNotContaining("hunter2");
        }
    }

    @Test
    void aVariableIsNeitherParsedNorExpandedAgain() throws Exception {
        AgentConfig config = parse("agent: {journal-directory: \"${INJECTION}\"}", "");

        assertThat(config.agent().journalDirectory()).hasToString(INJECTION);
        assertThat(config.http().enabled()).isTrue();
    }

    @Test
    void escapedAndOtherDollarSignsStayLiteral() throws Exception {
        assertThat(parse("agent: {journal-directory: '$${HOST}/$HOST/$$/~/${1}'}", "")
                        .agent()
                        .journalDirectory())
                .hasToString("${HOST}/$HOST/$$/~/${1}");
    }

    @Test
    void aLiteralLoadDoesNotReadTheEnvironment() throws Exception {
        Path file = Files.writeString(
                directory.resolve("recorded.yaml"), yaml("agent: {journal-directory: '~/${PATH}'}", ""));

        assertThat(ConfigLoader.loadLiteral(file, VOCABULARY).agent().journalDirectory())
                .hasToString("~/${PATH}");
    }

    @Test
    void anEmptyWebConfigMeansNoTlsAndNoUsers() throws Exception {
        Path file = Files.createFile(directory.resolve("web.yml"));

        assertThat(parse("http: {web-config-file: web.yml}", "").http().webConfigFile())
                .isEqualTo(file);
        assertThat(WebConfigLoader.load(file)).isEqualTo(WebConfig.OPEN);
    }

    @Test
    void aClusterCanBePinned() throws Exception {
        assertThat(parse("", "agents: [a, b]").clusters().get(0).options().agents())
                .containsExactly("a", "b");
    }

    private AgentConfig parse(String topLevel, String cluster) throws InvalidConfigException {
        return ConfigLoader.parse(
                yaml(topLevel, cluster), directory.resolve("quorumwatch.yaml"), VOCABULARY, ENVIRONMENT, path -> {});
    }

    private static String yaml(String topLevel, String cluster) {
        return topLevel
                + "\nx-defaults: &defaults {name: kv, profile: etcd, members: ['m:1']}\nclusters: [{<<: *defaults, "
                + cluster + "}]";
    }
}
