package io.quorumwatch.blindspot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The blind spots at the end of recordings of real clusters. */
@Tag("simulation")
class MembershipBlindSpotsTest {

    @ParameterizedTest
    @CsvSource({
        "load-balancer, leads to several members",
        "unstarted-voter, 1 of 4 voters is not watched",
        "member-leaves-discovery, 1 of 3 voters is not watched",
        "member-listed-twice, 1 of 3 voters is not watched",
        "learner-counted-as-voter, a learner as a voter",
        "learner-role-advice, `role: learner` on each learner"
    })
    void explainsTheDifference(String recording, String expected) throws IOException {
        assertThat(spots("etcd/" + recording))
                .anyMatch(text -> text.contains(expected))
                .noneMatch(text -> text.contains("remove `role"));
    }

    @ParameterizedTest
    @CsvSource({
        "vault/rolling-restart, true",
        "vault/planned-removal, false",
        "vault/on-consul, false",
        "etcd/unstarted-voter, false",
        "netsy/healthy, false"
    })
    void theAddressesOfAnUnreadMemberListAreUnchecked(String recording, boolean expected) throws IOException {
        assertThat(spots(recording))
                .filteredOn(text -> text.contains("listed at a loopback address"))
                .hasSize(expected ? 1 : 0);
    }

    private static List<String> spots(String recording) throws IOException {
        Path directory = Path.of("src/test/resources/recordings", recording);
        ClusterConfig cluster =
                TestClusters.load(directory.resolve(RecordingFiles.CONFIG)).get(0);
        CaseFile file = new CaseFile(Profiles.load().profile(cluster).plan(cluster));
        Replay replay = new Replay(List.of(cluster), Profiles.load(), Replay.Sight.PAGES);
        replay.showReadings(reading -> {
            boolean unused = file.read(reading);
        });
        replay.play(directory, change -> {});

        return BlindSpots.of(file, file.state().reading().answeredAt()).stream()
                .map(spot -> spot.reason() + " " + spot.remedy())
                .toList();
    }
}
