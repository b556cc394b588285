package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.cli.replay.Replayed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("simulation")
class EmptyLeaderAdviceTest {

    private static final Path RECORDING =
            Path.of("src/test/resources/recordings/zookeeper/empty-quorum-last-copy-stopped");

    @Test
    void theServerWithTheLastCopyMayNotJoinAnEmptyLeader() {
        Replayed run = Replayed.of(RECORDING);

        assertThat(run.adviceAt(27, "m3").safe()).as("before the election").isTrue();
        assertThat(run.adviceAt(50, "m3").reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
        assertThat(run.adviceAt(50, "m3").message()).contains("Copy the data", "without approval");
    }

    @Test
    void theEmptyServersStayStoppedUntilTheyHaveTheirData(@TempDir Path directory) throws IOException {
        Replayed run = stopAllAndRestore(directory);

        Incident down = run.incidentAt(85);
        assertThat(Situation.leading(down.situations(), down.conditions()).next())
                .startsWith("Copy the data of m1, and do not start it");
        assertThat(List.of("m1", "m2")).allSatisfy(empty -> {
            assertThat(run.adviceAt(85, empty).reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
            assertThat(run.adviceAt(85, empty).message()).contains("original data", "needs no approval");
        });
        assertThat(run.adviceAt(85, "m3").safe()).as("the last copy").isTrue();
        assertThat(run.incidentAt(Replayed.END).resolved()).isTrue();
        assertThat(run.adviceAt(Replayed.END, "m1").reason()).isNotEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
    }

    @Test
    void noStepStartsTheLastCopyWhileAnEmptyServerRuns(@TempDir Path directory) throws IOException {
        Replayed run = continueWith(
                directory,
                (recorded, member, second) -> member.equals("m1") ? withoutQuorum(recorded, member) : refused(member));

        assertThat(IntStream.range(56, 120)).allSatisfy(second -> {
            assertThat(run.incidentAt(second).situations())
                    .noneMatch(each -> each.next().matches("(?s)Start .*m3.*"));
            assertThat(run.adviceAt(second, "m3").safe()).isFalse();
        });
    }

    /** All servers stop at 55 s. From 90 s on, they respond as they did before the loss. */
    private static Replayed stopAllAndRestore(Path directory) throws IOException {
        return continueWith(
                directory,
                (recorded, member, second) -> second < 90
                        ? refused(member)
                        : restored(recorded, member, recorded.get(0).getLong("at") + 26_000));
    }

    private interface Scrapes {
        JsonObject of(List<JsonObject> recorded, String member, int second);
    }

    /** Replaces the recording from 55 s on. */
    private static Replayed continueWith(Path directory, Scrapes scrapes) throws IOException {
        for (String name : List.of("quorumwatch.yaml", "recording.json")) {
            Files.copy(RECORDING.resolve(name), directory.resolve(name));
        }
        List<JsonObject> recorded;
        try (InputStream in = new GZIPInputStream(Files.newInputStream(RECORDING.resolve("pages.jsonl.gz")))) {
            recorded = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(JsonObject::new)
                    .toList();
        }
        long start = recorded.get(0).getLong("at");
        StringBuilder lines = new StringBuilder();
        recorded.stream()
                .filter(row -> row.getLong("at") < start + 55_000)
                .forEach(row -> lines.append(row.encode()).append('\n'));
        for (int second = 55; second < 230; second++) {
            for (String member : List.of("m1", "m2", "m3")) {
                JsonObject row = scrapes.of(recorded, member, second);
                lines.append(at(row, start + second * 1000L).encode()).append('\n');
            }
        }
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("pages.jsonl.gz")))) {
            out.write(lines.toString().getBytes(StandardCharsets.UTF_8));
        }
        return Replayed.of(directory);
    }

    private static JsonObject refused(String member) {
        return JsonObject.of("member", member, "took", 2, "error", "refused");
    }

    private static JsonObject withoutQuorum(List<JsonObject> recorded, String member) {
        return recorded.stream()
                .filter(row -> row.containsKey("responses")
                        && !row.containsKey("checks")
                        && !row.containsKey("error")
                        && !row.encode().contains("server_stats"))
                .findFirst()
                .orElseThrow()
                .copy()
                .put("member", member);
    }

    /** The member's last scrape before the loss, in the new epoch that an election begins. */
    private static JsonObject restored(List<JsonObject> recorded, String member, long lossMillis) {
        JsonObject row = recorded.stream()
                .filter(each -> member.equals(each.getString("member")) && each.getLong("at") < lossMillis)
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .copy();
        row.getJsonObject("responses")
                .getJsonObject("state")
                .getJsonObject("json")
                .getJsonObject("server_stats")
                .put("last_processed_zxid", 2L << Integer.SIZE);
        return row;
    }

    /** Also dates the responses and checks within it. */
    private static JsonObject at(JsonObject row, long millis) {
        for (String group : List.of("responses", "checks")) {
            JsonObject parts = row.getJsonObject(group, new JsonObject());
            parts.fieldNames().stream()
                    .map(parts::getJsonObject)
                    .filter(part -> part.containsKey("at"))
                    .forEach(part -> part.put("at", millis));
        }
        return row.put("at", millis);
    }
}
