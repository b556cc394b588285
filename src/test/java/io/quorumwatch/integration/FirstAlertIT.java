package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.integration.kubernetes.SidecarExample;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.etcd.EtcdLeader;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial from the release archive to an alert and its links, with real etcd, Alertmanager and Chromium. */
@Tag("packages")
class FirstAlertIT {

    private static final String PASSWORD = "correct horse";
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "ALERTMANAGER_PASSWORD",
            PASSWORD,
            // With the default, saturated CPUs cause elections.
            "ETCD_ELECTION_TIMEOUT",
            "3000",
            "QUORUMWATCH_JAVA_OPTIONS",
            "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=classes.log");

    @TempDir
    private Path directory;

    @Test
    void theTutorialLeadsToAReadableAlertWhoseLinksOpen() throws IOException {
        try (Tutorial tutorial = new Tutorial(directory, ENVIRONMENT);
                AlertmanagerServer open = AlertmanagerServer.start();
                AlertmanagerServer guarded = AlertmanagerServer.withPassword("agent", PASSWORD)) {
            assertThat(tutorial.run("quorumwatch --version", 0)).contains(System.getProperty("quorumwatch.version"));
            tutorial.run("start_member", 0);
            List<URI> members = List.of(tutorial.server(12379), tutorial.server(22379), tutorial.server(32379));
            members.forEach(member -> awaitOk(member, "/health"));
            // The tutorial kills etcd-2, and prints the message about a follower.
            EtcdLeader.moveTo(members.get(0), members);

            assertThat(tutorial.run("quorumwatch init", 0)).contains("using ./quorumwatch.yaml", "The check passed");
            addReceivers(tutorial, open, guarded);

            tutorial.run("quorumwatch run", 0);
            awaitOk(tutorial.server(9745), "/health");
            assertThat(Files.readString(directory.resolve("classes.log")))
                    .as("classes loaded without a fleet")
                    .contains("io.vertx.core.Vertx")
                    .doesNotContain("hazelcast");
            Eventually.passes(
                    "status is healthy",
                    Waiting.LIMIT,
                    () -> assertThat(tutorial.run("quorumwatch status", 0)).contains("kv"));

            URI agent = tutorial.server(9745);
            awaitReadiness("etcd-2", agent, true);

            assertThat(tutorial.run("curl -i 127", 0)).contains("200 OK");
            Eventually.passes(
                    "one failure is tolerated",
                    Waiting.LIMIT,
                    () -> assertThat(tutorial.run("curl -s", 0)).endsWith(" 1.0"));

            tutorial.run("rm etcd-2.pid", 0);
            JsonNode alert = awaitAlertAsPrinted(tutorial, open);
            Eventually.passes(
                    "explain prints what the tutorial shows",
                    Waiting.LIMIT,
                    () -> assertThat(tutorial.run("quorumwatch explain", 0))
                            .contains(tutorial.blocks("text").get(0)));
            assertReadmeUsesWork(agent);
            assertLinksOpen(alert);
            awaitReadiness("etcd-2", agent, false);
            awaitReadiness("etcd-1", agent, true);
            assertThat(SidecarExample.passes("readinessProbe", "misspelt", agent))
                    .isFalse();
            assertThat(SidecarExample.passes("livenessProbe", "etcd-2", agent)).isTrue();
            assertThat(tutorial.run("quorumwatch safe-to-restart", 1)).contains("etcd-1");
            Eventually.passes(
                    "the second receiver has the alert",
                    Waiting.LIMIT,
                    () -> assertThat(guarded.alerts()).asString().contains("etcd-2"));
            assertThat(directory.resolve("agent.log"))
                    .content()
                    .contains("agent_started")
                    .doesNotContain(PASSWORD);

            tutorial.run("rm etcd-3.pid", 0);
            Eventually.passes(
                    "the probe fails",
                    Waiting.LIMIT,
                    () -> assertThat(tutorial.run("/health/kv?pretty", 0)).contains("503 Service", "no-leader"));

            tutorial.run("start_member", 0);
            awaitOk(agent, "/health/kv");

            tutorial.run("kill $(cat", 0);
            assertThat(tutorial.blocksNotRun()).isEmpty();
            Eventually.passes(
                    "the agent has stopped",
                    Waiting.LIMIT,
                    () -> assertThat(SidecarExample.passes("livenessProbe", "etcd-1", agent))
                            .isFalse());
            assertThat(SidecarExample.passes("readinessProbe", "etcd-1", agent)).isFalse();
        }
    }

    /** The sidecar example's probe is checked here, because it needs the same cluster and fault. */
    private static void awaitReadiness(String pod, URI agent, boolean ready) {
        Eventually.passes(
                "readiness of " + pod,
                Waiting.LIMIT,
                () -> assertThat(SidecarExample.passes("readinessProbe", pod, agent))
                        .isEqualTo(ready));
    }

    /** The README's probe and scrape name routes and a metric that the agent has. */
    private static void assertReadmeUsesWork(URI agent) {
        assertThat(Path.of("README.md")).content().contains("path: /health/kv,", "quorumwatch_failure_tolerance == 0");
        awaitOk(agent, "/health/kv");
        Eventually.passes(
                "no further failure is tolerated",
                Waiting.LIMIT,
                () -> assertThat(new HttpProbe(agent).get("/metrics").body())
                        .containsPattern("quorumwatch_failure_tolerance\\{.*} 0"));
    }

    private void addReceivers(Tutorial tutorial, AlertmanagerServer open, AlertmanagerServer guarded)
            throws IOException {
        assertThat(new HttpProbe(guarded.address()).get("/api/v2/alerts").status())
                .isEqualTo(401);
        Files.writeString(
                directory.resolve("quorumwatch.yaml"),
                "notify:\n  alertmanagers:\n    - {url: '%s', absence-grace: 0s}\n    - {url: '%s', absence-grace: 0s, basic_auth: {username: agent, password: '${ALERTMANAGER_PASSWORD}'}}\n"
                        .formatted(open.address(), guarded.address()),
                StandardOpenOption.APPEND);
        assertThat(tutorial.shell("quorumwatch notify test -c quorumwatch.yaml", 0))
                .contains(" ok, routed to ");
    }

    private static void awaitOk(URI server, String path) {
        Eventually.passes(
                server + path,
                Waiting.LIMIT,
                () -> assertThat(new HttpProbe(server).get(path).status()).isEqualTo(200));
    }

    private static JsonNode awaitAlertAsPrinted(Tutorial tutorial, AlertmanagerServer server) {
        HttpProbe alertmanager = new HttpProbe(server.address());
        String path = "/api/v2/alerts?filter=watched%3Dkv";
        Eventually.passes("the alert reads as in the tutorial", Waiting.LIMIT, () -> {
            JsonNode annotations = alertmanager.get(path).json().at("/0/annotations");
            List<String> printed = tutorial.blocks("text").get(0).lines().toList();
            assertThat(annotations.path("summary").asText()).startsWith(printed.get(0));
            assertThat(annotations.path("cause").asText()).startsWith("member-stopped on etcd-2 (proven)");
            assertThat(annotations.path("next").asText())
                    .startsWith(printed.get(3).replaceFirst(" *next +", ""));
        });
        return alertmanager.get(path).json().get(0);
    }

    private static void assertLinksOpen(JsonNode alert) {
        try (Browser browser = Browser.start()) {
            browser.open(URI.create(alert.path("generatorURL").asText()));
            browser.awaitText("main", alert.at("/annotations/incident").asText(), "etcd-2 has stopped", "Next step");
            URI runbook = URI.create(alert.at("/annotations/runbook_url").asText());
            browser.open(runbook);
            browser.awaitText(":target", "Cause: member-stopped");
            browser.awaitText(":target + ul", "Next step", "is not running");
        }
    }
}
