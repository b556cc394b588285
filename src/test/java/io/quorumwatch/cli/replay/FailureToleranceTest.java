package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters that tolerate fewer failures than the count of their voters suggests. */
@Tag("simulation")
class FailureToleranceTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"20, 1", "80, 0"})
    void aPrimaryInFailsafeModeNeedsEveryNode(int second, int tolerance) throws IOException {
        assertThat(toleranceAtEnd(new EditedRecording("patroni/failsafe").freeze(second, second)))
                .isEqualTo(tolerance);
    }

    /** The leader m2 is made to list only itself and m0, as in a static change from two servers to three. */
    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void anEnsembleFollowsItsLeastFavourableList(boolean differ, int tolerance) throws IOException {
        EditedRecording recording = new EditedRecording("zookeeper/idle")
                .freeze(20, 20)
                .edit(scrape -> {
                    JsonObject voters =
                            scrape.getJsonObject("responses", JsonObject.of()).getJsonObject("voters");
                    if (differ && voters != null && scrape.getString("member").equals("m2")) {
                        voters.getJsonObject("json")
                                .getJsonObject("current_config")
                                .remove("2");
                    }
                });

        assertThat(toleranceAtEnd(recording)).isEqualTo(tolerance);
    }

    private int toleranceAtEnd(EditedRecording recording) throws IOException {
        recording.write(directory);
        Replay replay = new Replay(
                TestClusters.load(directory.resolve("quorumwatch.yaml")), Profiles.load(), Replay.Sight.PAGES);
        List<ClusterSnapshot> snapshots = new ArrayList<>();
        replay.showSnapshots(snapshots::add);
        replay.play(directory, message -> {});
        ClusterSnapshot last = snapshots.get(snapshots.size() - 1);
        return ((Number) last.figure(Condition.QUORUM_MARGIN, Figures.FAILURE_TOLERANCE)).intValue();
    }
}
