package io.quorumwatch.blindspot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class PeerCertificateBlindSpotsTest {

    @Test
    void anUncheckedPeerCertificateIsABlindSpot() {
        assertThat(spots("peer-certificate-expiry"))
                .extracting(BlindSpot::reason)
                .hasSize(3)
                .contains("the peer certificate at https://10.77.1.1:2380 is not checked");
    }

    @Test
    void aCheckedOneIsNot() {
        assertThat(spots("peer-certificates-checked")).isEmpty();
    }

    private static List<BlindSpot> spots(String recording) {
        Path directory = Path.of("src/test/resources/recordings/etcd", recording);
        Replay replay = new Replay(
                TestClusters.loadAll(directory.resolve("quorumwatch.yaml")).clusters(),
                Profiles.load(),
                Replay.Sight.ALL);
        List<ClusterState> states = new ArrayList<>();
        replay.showStates(states::add);
        var unused = Replayed.of(directory, replay);
        return BlindSpots.uncheckedPeerCertificates(states.get(states.size() - 1));
    }
}
