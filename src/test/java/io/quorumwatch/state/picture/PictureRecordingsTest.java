package io.quorumwatch.state.picture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulation")
class PictureRecordingsTest {

    private static final Path RESOURCES = Path.of("src/test/resources");

    /** Both followers restarted behind a firewall that rejects new inbound connections. Every write through etcd-2 succeeded. */
    @Test
    void followersThatOnlyDialOutAreNotGoneWhileTheLeaderCommits() throws IOException {
        List<Picture> pictures = pictures("recordings/etcd/firewalld");
        Picture last = pictures.get(pictures.size() - 1);

        assertThat(last.leadership().leader()).isEqualTo("etcd-2");
        assertThat(last.quorum().commits()).isTrue();
        assertThat(last.members()).noneMatch(Presence::isGone);
        assertThat(pictures).noneMatch(picture -> picture.quorum().isLost());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"recordings/patroni/kill-leader", "recordings/nomad/kill-leader", "recordings/vault/kill-leader"
            })
    void aKilledLeaderDepartsIsReplacedAndReturns(String recording) throws IOException {
        JsonNode truth = new ObjectMapper()
                .readTree(RESOURCES.resolve(recording).resolve("truth.json").toFile());
        String killed = truth.at("/faults/0/members/0").asText();
        List<Picture> pictures = pictures(recording);

        assertThat(pictures.get(pictures.size() - 1).changes())
                .filteredOn(change -> !(change instanceof Change.Restarted))
                .satisfiesExactly(
                        change -> assertThat(change).isEqualTo(new Change.Departed(killed, change.at())),
                        change -> assertThat(((Change.LeaderChanged) change).from())
                                .isEqualTo(killed),
                        change ->
                                assertThat(((Change.Returned) change).member()).isEqualTo(killed));
    }

    /** Also checks that no picture, reused or not, differs from one that is derived again. */
    private static List<Picture> pictures(String resource) throws IOException {
        Path recording = RESOURCES.resolve(resource);
        Replay replay = new Replay(
                TestClusters.loadAll(recording.resolve(RecordingFiles.CONFIG)).clusters(),
                Profiles.load(),
                Replay.Sight.ALL);
        List<Picture> pictures = new ArrayList<>();
        replay.showStates(state -> {
            Instant now = state.reading().answeredAt();
            Picture picture = state.picture(now);
            Picture derived = state.picture(now, new Restored(false, Set.of("no-such-member")));
            assertThat(picture.members()).isEqualTo(derived.members());
            assertThat(picture.links().missing()).isEqualTo(derived.links().missing());
            assertThat(picture.quorum()).isEqualTo(derived.quorum());
            assertThat(picture.leadership()).isEqualTo(derived.leadership());
            pictures.add(picture);
        });
        replay.play(recording, message -> {});
        return pictures;
    }
}
