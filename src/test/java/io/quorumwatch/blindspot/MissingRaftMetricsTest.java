package io.quorumwatch.blindspot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.EditedRecording;
import io.quorumwatch.state.ClusterState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("simulation")
class MissingRaftMetricsTest {

    /** The metrics of each server have one sample, and it lists this many peers. */
    @ParameterizedTest
    @CsvSource({
        "consul, consul.runtime.gc_pause_ns, 3, 3",
        "consul, consul.raft.rpc.processHeartbeat, 3, 0",
        "nomad, nomad.runtime.gc_pause_ns, 3, 3",
        "nomad, nomad.raft.replication.heartbeat, 3, 0"
    })
    void serversWithoutAnyRaftMetricAreBlindSpots(
            String system, String sample, int peers, int spots, @TempDir Path directory) throws IOException {
        JsonObject metrics = JsonObject.of(
                "Samples", JsonArray.of(JsonObject.of("Name", sample, "Mean", 1)), "Counters", JsonArray.of());
        JsonArray addresses = new JsonArray(Collections.nCopies(peers, "10.1.0.2:8300"));
        ClusterState state = new EditedRecording(system + "/idle")
                .freeze(5, 5)
                .edit(scrape -> scrape.getJsonObject("responses")
                        .put("metrics", JsonObject.of("status", 200, "json", metrics))
                        .put("peers", JsonObject.of("status", 200, "json", addresses)))
                .lastState(directory);

        assertThat(BlindSpots.missingRaftMetrics(state)).hasSize(spots);
    }
}
