package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.PrometheusServer;
import io.quorumwatch.testing.process.RunningAgent;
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

    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

    private final WorkDirectory files = WorkDirectory.create("generated");

    @AfterEach
    void removeFiles() {
        files.close();
    }

    private Path generate(String what, String file, String... more) {
        Path path = files.path().resolve(file);
        List<String> arguments = new ArrayList<>(List.of("generate", what, "--to", path.toString()));
        arguments.addAll(List.of(more));
        assertThat(CliHarness.ofProgram().run(arguments.toArray(String[]::new)))
                .isEqualTo(new CliHarness.Ended(0, "", ""));
        return path;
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
                List.<String>of(),
                List.of("--config", config, "--runbook-url", "https://wiki.example/quorum"),
                List.of("--compact"),
                List.of("--compact", "--config", config, "--runbook-url", "https://wiki.example/quorum"))) {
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
            try (ChildProcess other =
                    AgentProcess.command(files.path(), QUICK_START, List.of("generate", what, "--to", "other"))) {
                Path own = generate(what, "own");
                assertThat(other.awaitSuccess(Waiting.LIMIT)).isEmpty();
                assertThat(files.path().resolve("other")).hasSameBinaryContentAs(own);
            }
        }
    }

    @Test
    void aStoppedMemberIsToldOnceAndPanelsHaveTheirData() throws IOException {
        Path rules = generate("rules", "rules.yaml");
        Files.writeString(rules, Files.readString(rules).replaceAll("interval: \\w+", "interval: 1s"));
        String configuration =
                AlertmanagerServer.CONFIGURATION + Files.readString(generate("inhibitions", "inhibitions.yaml"));
        Path file = files.write("alertmanager.yml", configuration);
        assertThat(succeeds("amtool", "check-config", file.toString()))
                .anyMatch(line -> line.contains("4 inhibit rules"));

        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.start(configuration);
                RunningAgent agent = RunningAgent.run(
                        etcd.configuration("kv").replace("journal-directory: none", "journal-directory: journal")
                                + "notify: {alertmanagers: [{url: '" + alertmanager.address()
                                + "', absence-grace: 0s}]}\n",
                        QUICK_START);
                PrometheusServer prometheus = PrometheusServer.start(
                        Map.of("quorumwatch", agent.address().resolve("/metrics")), rules, alertmanager.address())) {
            Eventually.passes("the cluster is well, and no alert is even pending", Waiting.LIMIT, () -> {
                assertThat(prometheus.query("quorumwatch_member_up == 1")).hasSize(3);
                assertThat(prometheus.query("ALERTS")).isEmpty();
            });
            etcd.kill(etcd.follower());
            Eventually.passes("the agent's alert stands, and those of Prometheus are silent", Waiting.LIMIT, () -> {
                assertThat(alerts(alertmanager, "active")).containsExactly("QuorumwatchIncident");
                assertThat(alerts(alertmanager, "suppressed")).contains("QuorumwatchMemberDown");
            });

            String config = agent.files().path().resolve("quorumwatch.yaml").toString();
            JsonNode dashboard = new ObjectMapper()
                    .readTree(generate("dashboards", "etcd.json", "--config", config)
                            .toFile());
            Eventually.passes(
                    "every panel has data, except for backups, TLS, maintenance, the guard and write checks, which are not in use",
                    Waiting.LIMIT,
                    () -> assertThat(panelsWithoutData(dashboard, prometheus))
                            .containsExactlyInAnyOrder(
                                    "Age of the latest backup",
                                    "Time until TLS certificates expire",
                                    "Silenced by maintenance",
                                    "Guard decisions in the last hour",
                                    "Write check duration, 95th percentile"));
            Eventually.passes(
                    "the cluster has its profile",
                    Waiting.LIMIT,
                    () -> assertThat(prometheus.query("quorumwatch_cluster_info{watched='kv', profile='etcd'}"))
                            .hasSize(1));

            JsonNode allProfiles = new ObjectMapper()
                    .readTree(generate("dashboards", "all.json").toFile());
            assertThat(panelsWithoutData(allProfiles, prometheus))
                    .as("queries of other profiles and of the fleet are valid")
                    .contains("Rounds per minute", "Chain heads", "Fleet membership");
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
        for (JsonNode panel : dashboard.findParents("targets")) {
            for (JsonNode target : panel.path("targets")) {
                String expression = target.path("expr")
                        .asText()
                        .replaceAll("\\$watched\\d*", "kv")
                        .replace("$__rate_interval", "1m");
                if (prometheus.query(expression).isEmpty()) {
                    without.add(panel.path("title").asText());
                }
            }
        }
        return without;
    }
}
