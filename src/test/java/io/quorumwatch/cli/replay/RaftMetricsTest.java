package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the metrics of HashiCorp's Raft prove, on recordings of idle clusters with modelled figures. */
@Tag("simulation")
class RaftMetricsTest {

    private static final String VAULT_LEADER = "m0";
    private static final String CONSUL_LEADER = "m1";

    @TempDir
    Path directory;

    /** Both standbys stop at second 20. The count stands still on a leader whose disk hangs, and rises once more before one steps down. */
    @ParameterizedTest
    @CsvSource({"1000, true", "20, false", "23, false"})
    void aVaultLeaderProvesItsQuorumOnlyWhileItChecksItsLease(int risesUntil, boolean serves) throws IOException {
        EditedRecording recording = new EditedRecording("vault/idle").freeze(15, 100);
        Replayed run = recording
                .edit(scrape -> {
                    double second = recording.secondOf(scrape);
                    if (scrape.getString("member").equals(VAULT_LEADER)) {
                        long checks = (long) (Math.min(second, risesUntil) / 2.4);
                        String body = scrape.getString("body");
                        String seen =
                                second > 22 ? body.replaceAll("(node_healthy\\{node_id=\"m[12]\"}) 1", "$1 0") : body;
                        scrape.put("body", seen + "vault_raft_leader_lastContact_count " + checks + "\n");
                    } else if (second > 20) {
                        scrape.getMap().keySet().retainAll(Set.of("at", "took", "member"));
                        scrape.put("error", "refused");
                    }
                })
                .replay(directory);

        assertThat(run.healthBetween(40, END).contains(HealthStatus.NOT_READY)).isEqualTo(!serves);
        assertThat(run.incidents().stream()
                        .anyMatch(incident -> incident.severity().pages()))
                .isEqualTo(!serves);
        assertThat(run.adviceAt(END, VAULT_LEADER).safe()).isFalse();
    }

    /** The mean of each 10 s on the leader, and on the followers. 0 is a period in which no write finished. */
    @ParameterizedTest
    @CsvSource({
        "1 6000 6000 6000 6000 6000 6000 6000, 1, true",
        "1 12000 0 12000 12000 0 12000 12000, 1, true",
        "1 9000 0 0 0 0 0 0, 1, false",
        "1 9000 9000 2 9000 9000 2 9000, 1, false",
        "1 4000 4000 4000 4000 4000 4000 4000, 1, false",
        "1 1 1 1 1 1 1 1, 9000, false"
    })
    void aConsulLeaderWhoseLogWritesKeepOutlastingClientsMayNotServe(String ofLeader, int ofFollowers, boolean pages)
            throws IOException {
        EditedRecording recording = new EditedRecording("consul/idle").freeze(5, 78);
        Replayed run = recording
                .edit(scrape -> {
                    int period = (int) (recording.secondOf(scrape) / 10);
                    int mean = scrape.getString("member").equals(CONSUL_LEADER)
                            ? Integer.parseInt(ofLeader.split(" ", -1)[period])
                            : ofFollowers;
                    JsonObject raft = (JsonObject)
                            JsonPointer.from("/responses/self/json/Stats/raft").queryJson(scrape);
                    raft.put("commit_index", "24").put("applied_index", "24").put("last_log_index", "24");
                    JsonArray samples = mean == 0
                            ? JsonArray.of()
                            : JsonArray.of(JsonObject.of("Name", "consul.raft.leader.dispatchLog", "Mean", mean));
                    String start =
                            Instant.ofEpochSecond(1_800_000_000L + 10L * period).toString();
                    JsonObject summary =
                            JsonObject.of("Timestamp", start, "Samples", samples, "Counters", JsonArray.of());
                    scrape.getJsonObject("responses").put("metrics", JsonObject.of("status", 200, "json", summary));
                })
                .replay(directory);

        assertThat(run.fired().contains("log-writes-late")).isEqualTo(pages);
        assertThat(run.healthAt(END) == HealthStatus.NOT_READY).isEqualTo(pages);
        assertThat(run.incidents().stream()
                        .anyMatch(incident -> incident.severity().pages()
                                && String.valueOf(incident.summary()).contains("may not be serving")))
                .isEqualTo(pages);
    }
}
