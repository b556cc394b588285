package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that leave their cluster on purpose, in recordings of real servers. */
@Tag("simulation")
class PlannedRemovalsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcd/kubernetes-scale-down",
                "consul/leave-upgrade",
                "raft/voter-replaced-modelled",
                "vault/removed-node",
                "zookeeper/removed-server"
            })
    void aPlannedRemovalIsSilent(String recording) throws IOException {
        Replayed run = replay(recording, "");

        assertThat(run.incidents()).isEmpty();
        assertThat(run.healthBetween(5, Replayed.END)).containsExactly(HealthStatus.READY);
    }

    /** consul-1 is away for about 10 s from second 33, and consul-2 for about 20 s. */
    @Test
    void aMemberThatStaysAwayWarnsAfterTheGracePeriod() throws IOException {
        Replayed run = replay("consul/leave-upgrade", "removal-grace-seconds: 15");

        assertThat(run.adviceAt(40, "consul-2").safe()).isFalse();
        assertThat(run.firstFiring("member-down").subject()).isEqualTo("consul-2");
        assertThat(run.firingAt(85)).isEmpty();
        assertThat(run.firingAt(92)).contains("member-down");
    }

    @Test
    void aDeadServerThatAutopilotRemovesStillWarns() {
        assertThat(Replayed.of("recordings/consul/member-list-dead-server").fired())
                .contains("member-down");
    }

    private Replayed replay(String name, String thresholds) throws IOException {
        Path recording = Path.of("src/test/resources/recordings", name);
        String yaml = Files.readString(recording.resolve(RecordingFiles.CONFIG))
                .replace("removal-grace-seconds: 0", thresholds);
        return Replayed.of(
                recording, TestClusters.loadAll(Files.writeString(directory.resolve(RecordingFiles.CONFIG), yaml)));
    }
}
