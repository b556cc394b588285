package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.incident.diagnosis.Procedures;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recordings of several real clusters on three hosts: the etcd kv, its Patroni clusters orders and billing, and the Vault secrets. */
@Tag("slow")
class StackReplayTest {

    private static final Path STACKS = Path.of("src/test/resources/stacks");

    @Test
    void aStalledStorePagesForItsDependentsAndDoesNotBlameTheAgentsNetwork() {
        List<JsonObject> lines = replay(STACKS.resolve("etcd-stall"));

        assertThat(ofKind(lines, "message"))
                .extracting(line -> line.getString("watched"))
                .containsExactly("kv", "kv", "kv");
        assertThat(ofKind(lines, "message").get(1).getString("text"))
                .startsWith("Updated (page): kv may not be serving")
                .contains("billing and orders depend on kv. No member of billing can reach it.")
                .doesNotContain("agent's network");
        assertThat(folded(lines)).containsExactlyInAnyOrder("billing into kv", "orders into kv");
    }

    /** The store's own recording ends before its stall. The agent then misses it for 6 s, while orders still cannot use it. */
    @Test
    void aStoreThatIsBrieflyUnseenDoesNotPageForItsWitness(@TempDir Path directory) throws IOException {
        Path orders = Files.createDirectory(directory.resolve("orders"));
        new EditedRecording("../stacks/etcd-stall/orders").freeze(110, 110).write(orders);
        Files.copy(STACKS.resolve("etcd-stall/orders/recording.json"), orders.resolve("recording.json"));
        new EditedRecording("../stacks/etcd-stall/kv")
                .freeze(20, 110)
                .configure(text -> text.replace(
                        "thresholds: {}", "thresholds: {member-hung: off, partition: off, quorum-lost: off}"))
                .fail(second -> second > 90 && second < 96, "timeout")
                .write(Files.createDirectory(directory.resolve("kv")));

        assertThat(ofKind(replay(directory), "message"))
                .filteredOn(line -> line.getString("reason").equals("page"))
                .extracting(line -> line.getString("watched"))
                .containsExactly("orders");
    }

    /** Vault's nodes look healthy throughout, and Consul loses its majority at second 10. */
    @Test
    void aVaultIsNotReadyWhileItsStoreIsDown(@TempDir Path directory) throws IOException {
        writeStart("consul/kill-majority", 25, directory.resolve("store"));
        writeStart("vault/on-consul", 8, directory.resolve("vault"));
        Files.writeString(
                directory.resolve("vault/recording.json"),
                "{\"format_version\": 1, \"references\": {\"storage\": \"005-kill-majority\"}}");

        assertThat(CliHarness.ofProgram()
                        .run("replay", "--health", directory.toString())
                        .outLines())
                .anyMatch(line -> line.endsWith("vault health: not_ready {vault/service=store-down}"));
    }

    @Test
    void aLostHostIsNamedFirstAndOnePageNamesEachPrimary() {
        List<JsonObject> lines = replay(STACKS.resolve("host-loss"));

        List<JsonObject> messages = ofKind(lines, "message");
        assertThat(messages.get(0).getString("text"))
                .contains("The host 10.78.0.1 has fallen silent, with members of billing, kv, orders and secrets.");
        assertThat(messages)
                .filteredOn(line -> line.getString("reason").equals("page"))
                .singleElement()
                .satisfies(page -> assertThat(page.getString("text"))
                        .contains("orders is serving again", "may still accept writes: db-1 of billing."));
        assertThat(messages).extracting(line -> line.getString("watched")).doesNotContain("kv", "secrets");
        assertThat(messages)
                .filteredOn(line -> line.getString("reason").equals("resolved"))
                .hasSize(1);
        assertThat(folded(lines)).contains("kv into 10.78.0.1", "secrets into 10.78.0.1");
    }

    /** The store has no incident here, as if another agent of a fleet had seen it serve throughout. */
    @Test
    void aDependentThatCannotUseAStoreThatServesIsSentToItsLogAndThenToAnApprovedRestart() throws IOException {
        Path recording = STACKS.resolve("etcd-restore/orders");
        List<Situation> steps = new ArrayList<>();

        withStore(recording).play(recording, message -> {
            if (message instanceof Incident incident) {
                incident.situations().stream()
                        .filter(each -> each.cause().equals("dcs-unreachable"))
                        .forEach(steps::add);
            }
        });

        Situation last = steps.get(steps.size() - 1);
        assertThat(last.firstStep().text())
                .startsWith("kv is serving, but Patroni still cannot use it. Read the Patroni log");
        assertThat(last.next())
                .contains("credentials, certificates", "restart Patroni")
                .doesNotContain(Procedures.REFUSAL);
        assertThat(last.restarts()).isNotEmpty();
    }

    @Test
    void aReplicaThatIsBehindIsNotTheFirstToReachARestoredStore(@TempDir Path directory) throws IOException {
        new EditedRecording("../stacks/etcd-restore/orders")
                .edit(scrape -> {
                    JsonObject wal = scrape.getJsonObject("responses", JsonObject.of())
                            .getJsonObject("status", JsonObject.of())
                            .getJsonObject("json", JsonObject.of())
                            .getJsonObject("xlog");
                    if (wal != null && scrape.getString("member").equals("db-2")) {
                        List.of("received_location", "replayed_location")
                                .forEach(key -> wal.put(key, wal.getLong(key) - 4096));
                    }
                })
                .write(directory);

        List<Incident> incidents = Replayed.of(directory, withStore(directory)).incidents();

        assertThat(incidents.get(incidents.size() - 1).situations())
                .filteredOn(each -> each.cause().equals("dcs-unreachable"))
                .singleElement()
                .satisfies(each -> assertThat(each.next()).contains(Procedures.REFUSAL + "db-2 now."))
                .satisfies(each -> assertThat(each.firstStep().text()).contains("Read the Patroni log of db-1"));
    }

    /** Writes 25 s that begin at a common time, and repeat the scrapes of the given second. */
    private static void writeStart(String name, int until, Path directory) throws IOException {
        EditedRecording recording = new EditedRecording(name).freeze(until, 25);
        recording
                .edit(scrape -> {
                    scrape.put("at", 1_800_000_000_000L + (long) (1000 * recording.secondOf(scrape)));
                    scrape.fieldNames().removeAll(List.of("checks", "probe"));
                })
                .write(Files.createDirectory(directory));
    }

    private static Replay withStore(Path recording) {
        ClusterConfig recorded =
                TestClusters.load(recording.resolve("quorumwatch.yaml")).get(0);
        Map<String, Object> parameters = new HashMap<>(recorded.parameters().values());
        parameters.put("dcs", "kv");
        return new Replay(
                List.of(recorded.withParameters(new Parameters(parameters))), Profiles.load(), Replay.Sight.ALL);
    }

    private static List<JsonObject> replay(Path stack) {
        var ended = CliHarness.ofProgram().run("replay", "--messages", "--format", "json", stack.toString());
        assertThat(ended.code()).isZero();
        return ended.outLines().stream().map(JsonObject::new).toList();
    }

    private static List<JsonObject> ofKind(List<JsonObject> lines, String kind) {
        return lines.stream()
                .filter(line -> kind.equals(line.getString("kind")))
                .toList();
    }

    private static List<String> folded(List<JsonObject> lines) {
        return ofKind(lines, "fold").stream()
                .filter(line -> line.getBoolean("folded"))
                .map(line -> line.getString("watched") + " into " + line.getString("caused_by"))
                .toList();
    }
}
