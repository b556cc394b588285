package io.quorumwatch;

import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static io.quorumwatch.bus.HealthStatus.READY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.VirtualVertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault of the state directory against every store of a whole agent. The members and Slack are mocks. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class StateFaultsVertxTest {

    private static final String TOKEN = "0123456789abcdef";
    private static final String INCIDENTS = "/api/v1/incidents";
    private static final FileTime LONG_AGO = FileTime.from(Instant.EPOCH);

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private VirtualHost host;
    private Path state;
    private Agent agent;
    private String incident;
    private List<Path> files;

    /** Leaves a file of every store, with an acknowledged page for an overdue backup. */
    @BeforeEach
    void runAnAgent() throws Exception {

        host = new VirtualHost(time);
        state = directory.resolve("state");
        Files.writeString(directory.resolve("token"), TOKEN);
        Files.copy(
                Path.of("src/test/resources/released/8b6ed980/reservations.jsonl"),
                Files.createDirectory(state).resolve("reservations.jsonl"));
        start("2s");
        host.awaitMessage("Firing (page)", "no backup has been reported");
        incident = agent.openIncidents().stream()
                .filter(each -> each.watched().equals("kv"))
                .findFirst()
                .orElseThrow()
                .id();
        assertThat(post(INCIDENTS + "/kv/acknowledge", "{\"note\": \"new disk\"}"))
                .isEqualTo(200);
        assertThat(addWindow()).isEqualTo(201);
        host.eventually(() -> assertThat(state.resolve("cursors.json")).exists());
        host.eventually(() -> assertThat(state.resolve("rosters")).isDirectoryContaining("glob:**.json"));
        stop();
        files = list().stream()
                .filter(file -> file.toString().matches(".*\\.jsonl?"))
                .toList();
        assertThat(files)
                .extracting(file -> state.relativize(file).getName(0).toString())
                .containsOnly(
                        "backups",
                        "checkpoints",
                        "cursors.json",
                        "deliveries.jsonl",
                        "history",
                        "incidents",
                        "journal-00000001.jsonl",
                        "maintenance.jsonl",
                        "reservations.jsonl",
                        "rosters");
    }

    @Test
    void aSecondAgentChangesNoFileAndRestoresNoIncident() throws Exception {
        Map<Path, String> before = contents();
        try (StateDirectory first = new StateDirectory(state)) {
            first.lock();
            start("2s");
            host.eventually(() -> assertThat(agent.openIncidents())
                    .extracting(Incident::watched)
                    .contains("kv"));

            assertThat(problem("journal", "journal-unwritable")).contains("another agent has locked");
            assertThat(host.get(agent, INCIDENTS)).doesNotContain(incident, "new disk");
            assertThat(post(INCIDENTS + "/kv/acknowledge", "{}")).isNotEqualTo(200);
            assertThat(post("/api/v1/clusters/kv/backup", "")).isNotEqualTo(200);
            assertThat(addWindow()).isEqualTo(503);
            stop();
        }

        assertThat(contents()).isEqualTo(before);
    }

    /** Permissions do not stop root, so a lock file that cannot be opened stands in for a read-only disk. */
    @Test
    void anUnwritableDirectoryIsReadAndThenWrittenOnceItRecovers() throws Exception {
        Path lock = state.resolve("journal.lock");
        Files.delete(lock);
        Files.createDirectory(lock);
        Map<Path, String> before = contents();
        start("2s");

        assertThat(problem("journal", "journal-unwritable")).contains("journal.lock");
        assertThat(host.get(agent, INCIDENTS)).contains(incident, "new disk");
        assertThat(host.get(agent, "/api/v1/maintenance")).contains("found");
        assertThat(contents()).isEqualTo(before);

        Files.delete(lock);
        host.awaitStatus(agent, "agent/journal", READY, null);
        stop();
        assertThat(Files.readString(state.resolve("history/status.json")))
                .isNotEqualTo(before.get(state.resolve("history/status.json")));
        start("2s");
        assertThat(agent.openIncidents()).extracting(Incident::id).contains(incident);
    }

    @Test
    void failedWritesAreRetriedWithoutAnotherChange() throws Exception {
        // Windows and reservations are refused instead, the journal only appends, and the history is not due.
        List<Path> retried = files.stream()
                .filter(file -> !file.getFileName().toString().matches("(maintenance|reservations|journal|status).*"))
                .toList();
        for (Path file : retried) {
            Files.createDirectory(Path.of(file + ".new"));
            Files.setLastModifiedTime(file, LONG_AGO);
        }
        start("2s");
        assertThat(post("/api/v1/clusters/kv/backup", "")).isNotEqualTo(200);
        assertThat(problem("journal", "journal-unwritable")).contains(".new");

        for (Path file : retried) {
            Files.delete(Path.of(file + ".new"));
        }

        host.awaitStatus(agent, "agent/journal", READY, null);
        host.eventually(() -> assertThat(retried).allMatch(file -> file.toFile().lastModified() > 0));
        assertThat(state.resolve("backups/reports.json")).content().contains("\"reported\":true");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void everyDamagedFileIsKeptAndReported(int bytesLeft) throws Exception {
        for (Path file : files) {
            Files.writeString(file, Files.readString(file).substring(0, bytesLeft));
        }
        Map<Path, String> damaged = contents();
        start("1h");

        host.eventually(() -> assertThat(problem("state", "state-damaged"))
                .contains(files.stream().map(file -> file + ".damaged-").toList()));
        host.awaitMessage("found a damaged state file");
        host.eventually(() -> assertThat(
                        host.send(HttpRequest.newBuilder(URI.create("http://" + agent.listen() + "/health/agent")))
                                .statusCode())
                .isEqualTo(200));
        for (Path copy : list()) {
            String[] original = copy.toString().split("\\.damaged-", -1);
            if (original.length > 1) {
                assertThat(copy).hasContent(damaged.get(Path.of(original[0])));
                Files.delete(copy);
            }
        }
        host.awaitStatus(agent, "agent/state", READY, null);
    }

    @Test
    void lostBackupReportsLeaveTheAlertOpenUntilAReportArrives() throws Exception {
        Files.writeString(state.resolve("backups/reports.json"), "");
        start("1h");
        assertThat(problem("state", "state-damaged")).contains("reports.json");
        host.awaitMessage("found a damaged state file");

        assertThat(agent.openIncidents()).extracting(Incident::id).contains(incident);
        assertThat(agent.health().components().get("kv/backup").status()).isNotEqualTo(READY);
        assertThat(state.resolve("backups/reports.json")).content().contains("\"lost\":true");
        assertThat(post("/api/v1/clusters/kv/backup", "")).isEqualTo(200);
        assertThat(state.resolve("backups/reports.json")).content().doesNotContain("lost");
    }

    /** A later start has a new log line and another discovered address, so that cursors and rosters change. */
    private void start(String maxAge) throws Exception {
        Path log = Files.writeString(
                directory.resolve("etcd.log"), "started\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        JsonObject kv = host.cluster("kv").put("backup", JsonObject.of("max-age", maxAge, "severity", "page"));
        JsonObject member = kv.getJsonArray("members").getJsonObject(0);
        member.put("logs", JsonObject.of("file", log.toString()));
        String address = URI.create(member.getString("metrics")).getAuthority();
        Path targets = Files.writeString(
                directory.resolve("targets.json"),
                JsonArray.of(JsonObject.of(
                                "targets",
                                JsonArray.of(files == null ? address : address.replace("127.0.0.1", "localhost"))))
                        .encode());
        JsonObject found = JsonObject.of(
                "name",
                "found",
                "profile",
                "etcd",
                "discover",
                JsonObject.of("file-sd", JsonArray.of(targets.toString())));
        JsonObject chains = JsonObject.of(
                "name",
                "chains",
                "profile",
                "interop",
                "parameters",
                JsonObject.of("chains", JsonArray.of(10)),
                "members",
                JsonArray.of(JsonObject.of("name", "op", "metrics", "http://" + address)));
        JsonObject settings = host.options()
                .addCluster(kv)
                .addCluster(found)
                .addCluster(chains)
                .setJournalDirectory(state)
                .toJson();
        settings.getJsonObject("http")
                .put("write-token-file", directory.resolve("token").toString());
        agent = host.deploy(new AgentOptions(settings));
    }

    private void stop() {
        host.undeploy(agent);
    }

    private String problem(String part, String reason) {
        return host.awaitStatus(agent, "agent/" + part, AFFECTED, reason)
                .details()
                .toString();
    }

    private int post(String path, String json) {
        return host.post(agent, path, TOKEN, json).statusCode();
    }

    private int addWindow() {
        return post("/api/v1/maintenance", "{\"clusters\": [\"found\"], \"for\": \"1h\"}");
    }

    private List<Path> list() throws IOException {
        try (Stream<Path> all = Files.walk(state)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        for (Path file : list()) {
            contents.put(file, Files.readString(file));
        }
        return contents;
    }
}
