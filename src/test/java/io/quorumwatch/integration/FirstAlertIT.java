package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.Programs;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new user's path from the release archive to an alert and its links, with real etcd, Alertmanager and Chromium. */
class FirstAlertIT {

    private static final String RELEASE = "quorumwatch-" + System.getProperty("quorumwatch.version");
    private static final String PASSWORD = "correct horse";

    @TempDir
    private Path directory;

    @Test
    void aKilledMemberLeadsToAReadableAlertWhoseLinkOpensTheIncident() throws IOException {
        assertThat(output(start(List.of(
                        "tar",
                        "-xzf",
                        Programs.jar().resolveSibling(RELEASE + ".tar.gz").toString()))))
                .isEmpty();
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.withPassword("agent", PASSWORD)) {
            assertThat(new HttpProbe(alertmanager.address())
                            .get("/api/v2/alerts")
                            .status())
                    .isEqualTo(401);
            configure(etcd, alertmanager);
            try (ChildProcess agent = quorumwatch("run -c quorumwatch.yaml --listen 127.0.0.1:0 --log.format json")) {
                awaitHealthy(agent);
                int victim = etcd.follower(etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT)));
                String member = etcd.member(victim).clients().getAuthority();
                etcd.kill(victim);

                JsonNode alert = Eventually.found(
                        "an alert with the cause",
                        Waiting.LIMIT,
                        () -> alertmanager.alerts().stream()
                                .filter(each ->
                                        each.at("/annotations/cause").asText().startsWith("member-stopped"))
                                .findFirst()
                                .orElse(null));
                System.out.println(alert.toPrettyString());
                assertThat(alert.at("/annotations/summary").asText()).contains(member, "down or unreachable");
                assertThat(alert.at("/annotations/next").asText()).contains(member);
                assertLinksOpen(alert, member);
                assertThat(agent.output()).noneMatch(line -> line.contains(PASSWORD));
                assertThat(Files.readString(directory.resolve("classes.log")))
                        .as("classes loaded without a fleet")
                        .contains("io.vertx.core.Vertx")
                        .doesNotContain("hazelcast");
            }
        }
    }

    private void configure(EtcdCluster etcd, AlertmanagerServer alertmanager) throws IOException {
        String members = etcd.members().stream()
                .map(member -> member.clients().getAuthority())
                .collect(Collectors.joining(" "));
        Files.writeString(
                directory.resolve("quorumwatch.yaml"),
                output(quorumwatch("init " + members)) + """

        notify:
          alertmanagers:
            - url: %s
              basic_auth: {username: agent, password: "${ALERTMANAGER_PASSWORD}"}
        """.formatted(alertmanager.address()));
        assertThat(output(quorumwatch("notify test -c quorumwatch.yaml"))).endsWith(" ok");
    }

    private static void awaitHealthy(ChildProcess agent) {
        String started = agent.awaitLine("agent_started", Waiting.LIMIT, line -> line.contains("agent_started"));
        HttpProbe http = new HttpProbe(URI.create("http://" + new JsonObject(started).getString("listen")));
        Eventually.passes(
                "etcd is healthy",
                Waiting.LIMIT,
                () -> assertThat(http.get("/health").status()).isEqualTo(200));
    }

    private static void assertLinksOpen(JsonNode alert, String member) {
        try (Browser browser = Browser.start()) {
            browser.open(URI.create(alert.path("generatorURL").asText()));
            browser.awaitText(
                    "main", alert.at("/annotations/incident").asText(), "Member stopped: " + member, "Next step");
            URI runbook = URI.create(alert.at("/annotations/runbook_url").asText());
            browser.open(runbook);
            browser.awaitText(":target", runbook.getFragment());
        }
    }

    private ChildProcess quorumwatch(String arguments) {
        return start(List.of("sh", "-c", "exec " + RELEASE + "/bin/quorumwatch " + arguments));
    }

    private ChildProcess start(List<String> command) {
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "ALERTMANAGER_PASSWORD",
                PASSWORD,
                "QUORUMWATCH_JAVA_OPTIONS",
                "-Xlog:class+load:file=classes.log");
        return ChildProcess.start(String.join(" ", command), directory, environment, command);
    }

    private static String output(ChildProcess process) {
        try (process) {
            return String.join("\n", process.awaitSuccess(Waiting.LIMIT));
        }
    }
}
