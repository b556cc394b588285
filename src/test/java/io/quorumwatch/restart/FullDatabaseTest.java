package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.Replayed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class FullDatabaseTest {

    @Test
    void aMemberThatStoppedAtItsQuotaIsRefusedOnlyWhileTheClusterAcceptsWrites() {
        Replayed run = Replayed.of("recordings/etcd/stopped-at-quota");

        assertThat(run.adviceAt(50, "m2").reason()).isEqualTo(RestartAdvice.Reason.ALREADY_DOWN);
        assertThat(run.adviceAt(70, "m2").safe()).isFalse();
        assertThat(run.adviceAt(70, "m2").message()).contains("Defragment it offline", "without approval");
        assertThat(run.incidentAt(70).situations()).anyMatch(each -> each.next().contains("Defragment it offline"));
    }
}
