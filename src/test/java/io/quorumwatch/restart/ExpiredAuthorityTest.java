package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.cli.replay.Replayed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class ExpiredAuthorityTest {

    /** The CA expires at second 62, and the file is renewed at about 115. */
    @Test
    void anExpiredCaPagesAndRefusesRestartsUntilTheFileIsRenewed() {
        Replayed run = Replayed.of("recordings/etcd/ca-expired");

        assertThat(run.adviceAt(50, "m2").safe()).isTrue();
        assertThat(run.adviceAt(80, "m2").safe()).isFalse();
        assertThat(run.adviceAt(80, "m2").message()).contains("This ends when `ca-file` is renewed");
        assertThat(run.firingAt(80)).containsOnly("certificate-expiring");
        assertThat(run.incidentAt(80).firstCause().next()).contains("ca-file");
        assertThat(run.healthBetween(5, 110)).containsExactly(HealthStatus.AFFECTED);
        assertThat(run.adviceAt(Replayed.END, "m2").safe()).isTrue();
        assertThat(run.firingAt(Replayed.END)).isEmpty();
    }
}
