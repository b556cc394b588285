package io.quorumwatch;

import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static io.quorumwatch.bus.HealthStatus.READY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.generate.AlertRules;
import io.quorumwatch.generate.Scope;
import io.quorumwatch.internal.time.VirtualVertx;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Whole agents with the setting {@code backup}. The member, Slack and the fleet's network are mocks. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class BackupOverdueVertxTest {

    private static final String TOKEN = "0123456789abcdef";
    private static final String ROUTE = "/api/v1/clusters/kv/backup";

    private final InMemoryFleet network = new InMemoryFleet();

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private VirtualHost host;

    @BeforeEach
    void startMocks() throws Exception {
        host = new VirtualHost(time);
    }

    private JsonObject settings(String agent, JsonObject backup) throws Exception {
        JsonObject settings = host.options()
                .addCluster(host.cluster("kv").put("backup", backup))
                .setJournalDirectory(directory.resolve(agent))
                .toJson();
        settings.getJsonObject("http")
                .put(
                        "write-token-file",
                        Files.writeString(directory.resolve("token"), TOKEN).toString());
        return settings;
    }

    @Test
    void aMissingFilePagesUntilAReloadRemovesTheSetting() throws Exception {
        String pattern = directory.resolve("*.db").toString();
        AgentOptions options =
                new AgentOptions(settings("a", JsonObject.of("max-age", "5s", "files", pattern, "severity", "page")));
        Agent agent = host.deploy(options);

        host.awaitMessage(
                "Firing (page)",
                "its latest backup is missing, too small or older than 5s",
                "Check the backup job of kv (no file matches ");
        assertThat(host.messages()).noneMatch(message -> message.contains("restart"));
        assertThat(host.post(agent, ROUTE, TOKEN, "").statusCode()).isEqualTo(404);
        assertThat(host.get(agent, "/runbook/kv")).contains("Check the backup job of kv, then run it.");
        assertThat(AlertRules.yaml(Scope.of(options.load()), "runbook")).contains("backup-overdue");

        time.await(agent.reload(host.options("kv").load()));

        host.eventually(() -> assertThat(agent.health().components()).doesNotContainKey("kv/backup"));
    }

    @Test
    void aReportNeedsTheTokenAndSurvivesARestart() throws Exception {
        Agent first = host.deploy(new AgentOptions(settings("a", JsonObject.of("max-age", "2s"))));
        assertThat(host.post(first, ROUTE, "wrong", "").statusCode()).isEqualTo(401);
        assertThat(host.awaitStatus(first, "kv/backup", AFFECTED, "backup-overdue")
                        .details())
                .containsKey("expected_since");

        assertThat(host.post(first, ROUTE, TOKEN, "").statusCode()).isEqualTo(200);
        host.undeploy(first);
        Agent second = host.deploy(new AgentOptions(settings("a", JsonObject.of("max-age", "1h"))));

        assertThat(host.awaitStatus(second, "kv/backup", READY, null).details()).containsKey("last_backup_at");
        host.eventually(() ->
                assertThat(host.get(second, "/metrics")).contains("quorumwatch_backup_age_seconds{watched=\"kv\"}"));
    }

    @Test
    void aFleetSharesReportsAndTheConditionOfAWatcherThatOneAgentLacks() throws Exception {
        Agent called = deployInFleet(time.vertx(), "a");
        Agent peer = deployInFleet(time.newVertx(), "b");
        host.awaitStatus(peer, "agent/fleet", READY, null);

        assertThat(host.post(called, ROUTE, TOKEN, "").statusCode()).isEqualTo(200);

        host.eventually(() -> assertThat(directory.resolve("b/backups/reports.json"))
                .content()
                .contains("\"reported\":true"));

        WatcherOptions options = new WatcherOptions("upload-failed")
                .setSummary("an upload failed")
                .setStep("Upload it.");
        peer.register("kv", options, cluster -> Future.succeededFuture(true));

        host.awaitStatus(called, "agent/fleet", AFFECTED, "config-differs");
        host.awaitMessage("kv is serving, but an upload failed", "Upload it.");
        host.eventually(() -> assertThat(called.openIncidents())
                .anyMatch(incident -> incident.firstCause().cause().equals("upload-failed")));

        called.register("kv", options, cluster -> Future.succeededFuture(true));

        host.awaitStatus(called, "agent/fleet", READY, null);
    }

    private Agent deployInFleet(Vertx vertx, String name) throws Exception {
        JsonObject fleet =
                JsonObject.of("listen", "127.0.0.1:5701", "peers", JsonArray.of("127.0.0.1:5701"), "replicas", 2);
        AgentConfig config =
                new AgentOptions(settings(name, JsonObject.of("max-age", "1h")).put("fleet", fleet)).load();
        return VirtualHost.deploy(time, vertx, config, network.join(name));
    }
}
