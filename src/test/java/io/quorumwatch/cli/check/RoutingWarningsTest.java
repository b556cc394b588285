package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.Agents;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.InvalidConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads {@code match} and {@code heartbeat}, and checks the routing. */
class RoutingWarningsTest {

    @TempDir
    private Path directory;

    private AgentConfig load(String notify) throws Exception {
        return Agents.loadConfig(Files.writeString(
                directory.resolve("config.yaml"),
                """
                clusters:
                  - {name: kv, profile: etcd, members: ["m0.invalid:2379"], labels: {team: storage}}
                  - {name: lab, profile: etcd, members: ["m1.invalid:2379"]}
                notify:\s""" + notify.replace("URL", "\"https://hooks.example.org/s3cret-path\"")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                                      |
            {slack: URL}                                                            |
            {alertmanagers: URL, slack: {url: URL, match: {cluster: kv}}}           |
            {slack: {url: URL, match: {cluster: [kv, lab]}}}                        |
            {slack: {url: URL, match: {labels: {team: [storage, network]}}}}        | lab pages_reach_no_receiver
            {webhooks: {url: URL, match: {cluster: lab, audience: on-call}}}        | kv pages_reach_no_receiver
            {slack: {url: URL, match: {audience: security}}}                        | kv pages_reach_no_receiver, lab pages_reach_no_receiver
            {slack: {url: URL, min-severity: critical}}                             | kv pages_reach_no_receiver, lab pages_reach_no_receiver
            {webhooks: URL, pagerduty: {routing-key: key, match: {cluster: vk}}}    | notify.pagerduty matches_nothing, notify.pagerduty no_pager_matches
            {slack: URL, pagerduty: {routing-key: key}}                             |
            {slack: URL, pagerduty: {routing-key: key, min-severity: critical}}     | notify.pagerduty no_pager_takes_pages
            {slack: URL, pagerduty: {routing-key: key, match: {audience: security}}} | notify.pagerduty no_pager_matches
            {alertmanagers: URL, pagerduty: {routing-key: key, min-severity: critical}} |
            {pagerduty: [{routing-key: key, min-severity: critical}, {routing-key: other}]} |
            {labels: {site: eu}, slack: {url: URL, match: {labels: {site: eu}}}}    |
            {labels: {team: a}, slack: {url: URL, match: {labels: {team: a}}}}      | kv pages_reach_no_receiver
            {severity-labels: {page: critical, info: warning}}                      |
            {severity-labels: {page: warning}}                                      | notify.severity-labels page_has_label_of_warning
            """)
    void warnsOfPagesThatReachNoReceiver(String notify, String expected) throws Exception {
        assertThat(ConfigWarning.of(load(notify), Instant.EPOCH).stream()
                        .map(each -> each.key() + " " + each.reason())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected == null ? "" : expected);
    }

    @ParameterizedTest
    @CsvSource({"storage, alertmanagers, false", "payments, alertmanagers, true", "payments, slack, false"})
    void warnsOfADependentWhoseLabelsPreventEveryFold(String team, String receiver, boolean warns) throws Exception {
        AgentConfig config =
                Agents.loadConfig(Files.writeString(directory.resolve("config.yaml"), """
                clusters:
                  - {name: kv, profile: etcd, members: ["m0.invalid:2379"], labels: {team: storage}}
                  - {name: db, profile: patroni, parameters: {dcs: kv}, members: ["m1.invalid:8008"], labels: {team: %s}}
                notify: {%s: "https://hooks.example.org/path"}
                """.formatted(team, receiver)));

        assertThat(ConfigWarning.of(config, Instant.EPOCH).stream()
                        .anyMatch(
                                each -> each.key().equals("db") && each.reason().equals("labels_prevent_fold")))
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {slack: {url: URL, match: {audience: oncall}}}        | on-call
            {slack: {url: URL, match: {cluster: []}}}             | at least one value
            {slack: {url: URL, match: {team: storage}}}           | unknown key
            {slack: {url: URL, match: kv}}                        | a mapping
            {alertmanagers: {url: URL, match: {cluster: kv}}}     | unknown key
            {heartbeat: {interval: 1m}}                           | dead man's switch
            {heartbeat: {url: URL, interval: 10ms}}               | 1s
            """)
    void namesTheMistake(String notify, String advice) {
        assertThatThrownBy(() -> load(notify))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(advice)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void eachReasonNamesItsClustersAndWhoGetsTheirOutages() throws Exception {
        AgentConfig config = load("{slack: {url: URL, match: {cluster: kv}},"
                + " pagerduty: {routing-key: key, min-severity: critical, match: {labels: {team: storage}}}}");

        assertThat(ConfigWarning.of(config, Instant.EPOCH))
                .map(ConfigWarning::text)
                .containsExactly(
                        "no receiver gets its pages for on-call; check match and min-severity under notify",
                        "because of match, outages of lab reach no receiver",
                        "because of min-severity, outages of kv reach no pager, only "
                                + config.notification().receivers().get(0));
    }

    @Test
    void theHeartbeatHasADefaultIntervalAndHidesItsUrl() throws Exception {
        assertThat(load("{heartbeat: URL}").notification().heartbeat().toString())
                .endsWith("every 1m")
                .doesNotContain("s3cret");
        assertThat(load("{heartbeat: {url: URL, interval: 20s}}")
                        .notification()
                        .heartbeat()
                        .interval())
                .hasSeconds(20);
    }
}
