package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.PrometheusServer;
import io.quorumwatch.testing.process.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What {@code generate} writes, read by the programs that it is written for. */
class GeneratedFilesIT {

    private final WorkDirectory files = WorkDirectory.create("generated");

    @AfterEach
    void removeFiles() {
        files.close();
    }

    private Path generate(String what, String file, String... more) {
        List<String> arguments = new ArrayList<>(List.of("generate", what, "--to", file));
        arguments.addAll(List.of(more));
        try (ChildProcess agent = AgentProcess.command(files.path(), arguments)) {
            assertThat(agent.awaitSuccess(Waiting.LIMIT)).isEmpty();
        }
        return files.path().resolve(file);
    }

    private List<String> succeeds(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Programs.require(program).toString()));
        command.addAll(List.of(arguments));
        try (ChildProcess process = ChildProcess.start(program, files.path(), Map.of(), command)) {
            return process.awaitSuccess(Waiting.LIMIT);
        }
    }

    @Test
    void promtoolFindsTheRulesRightAndTheirTestsPass() {
        String config = Path.of("src/test/resources/generate/quorumwatch.yaml")
                .toAbsolutePath()
                .toString();
        for (List<String> more : List.of(
                List.<String>of(), List.of("--config", config, "--runbook-url", "https://wiki.example/quorum"))) {
            Path rules = generate("rules", "quorumwatch-rules.yaml", more.toArray(String[]::new));
            Path tests = generate("tests", "tests.yaml", more.toArray(String[]::new));
            assertThat(succeeds("promtool", "check", "rules", rules.toString()))
                    .anyMatch(line -> line.contains("SUCCESS"));
            assertThat(succeeds("promtool", "test", "rules", tests.toString()))
                    .anyMatch(line -> line.contains("SUCCESS"));
        }
    }

    @Test
    void everyProcessWritesTheSameBytes() {
        for (String what : List.of("tests", "dashboards")) {
            assertThat(generate(what, "one")).hasSameBinaryContentAs(generate(what, "other"));
        }
    }

    @Test
    void aStoppedMemberIsToldOnceAndPanelsHaveTheirData() throws IOException {
        Path rules = generate("rules", "rules.yaml");
        String configuration =
                AlertmanagerServer.CONFIGURATION + Files.readString(generate("inhibitions", "inhibitions.yaml"));
        Path file = files.write("alertmanager.yml", configuration);
        assertThat(succeeds("amtool", "check-config", file.toString()))
                .anyMatch(line -> line.contains("3 inhibit rules"));

        JsonNode dashboard = new ObjectMapper()
                .readTree(generate("dashboards", "dashboard.json").toFile());
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.start(configuration);
                AgentProcess agent = AgentProcess.run(
                        etcd.configuration("kv") + "notify: {alertmanagers: [\"" + alertmanager.address() + "\"]}\n");
                PrometheusServer prometheus = PrometheusServer.start(
                        Map.of("quorumwatch", agent.http().base().resolve("/metrics")),
                        rules,
                        alertmanager.address())) {
            Eventually.passes("the cluster is well, and no alert is even pending", Waiting.LIMIT, () -> {
                assertThat(prometheus.query("quorumwatch_member_up == 1")).hasSize(3);
                assertThat(prometheus.query("ALERTS")).isEmpty();
            });
            etcd.kill(0);
            Eventually.passes("the agent's alert stands, and those of Prometheus are silent", Waiting.LIMIT, () -> {
                assertThat(alerts(alertmanager, "active")).containsExactly("QuorumwatchIncident");
                assertThat(alerts(alertmanager, "suppressed")).contains("QuorumwatchMemberDown");
            });

            Eventually.passes(
                    "only what etcd has not is without data, the journal, which is switched off, and declared work",
                    Waiting.LIMIT,
                    () -> assertThat(panelsWithoutData(dashboard, prometheus))
                            .containsExactlyInAnyOrder(
                                    "Age of a chain's newest block",
                                    "Journal and configuration in the last hour",
                                    "Messages between chains",
                                    "Participants of the last round",
                                    "Rounds per minute",
                                    "Node components that are not ready",
                                    "Node component cursors",
                                    "Chain heads",
                                    "Message scan lag",
                                    "Scan backlog",
                                    "Checked blocks",
                                    "Messages per second by chain pair",
                                    "Time until TLS certificates expire",
                                    "Time between rounds",
                                    "Time until tickets expire",
                                    "Silenced by maintenance"));
        }
    }

    /** The names of those in this state. */
    private static List<String> alerts(AlertmanagerServer alertmanager, String state) {
        return alertmanager.alerts().stream()
                .filter(each -> each.at("/status/state").asText().equals(state))
                .map(each -> each.at("/labels/alertname").asText())
                .toList();
    }

    /** The titles of those with a query that gives nothing. */
    private static Set<String> panelsWithoutData(JsonNode dashboard, PrometheusServer prometheus) {
        Set<String> without = new TreeSet<>();
        for (JsonNode panel : dashboard.path("panels")) {
            for (JsonNode target : panel.path("targets")) {
                String expression =
                        target.path("expr").asText().replace("$watched", "kv").replace("$__rate_interval", "1m");
                if (prometheus.query(expression).isEmpty()) {
                    without.add(panel.path("title").asText());
                }
            }
        }
        return without;
    }
}
