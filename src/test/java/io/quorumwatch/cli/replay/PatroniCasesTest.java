package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.restart.RestartAdvice.Reason;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recordings of real two-node Patroni clusters. Most of those without ground truth have no responses of /config and /liveness. */
@Tag("simulation")
class PatroniCasesTest {

    /** Strict mode is on until second 35. The replica m1 is stopped at 39, and is not yet synchronous at 60. */
    @Test
    void neitherNodeMayRestartInStrictMode() {
        Replayed run = Replayed.of("recordings/patroni/rolling-restart-strict");

        for (String node : List.of("m0", "m1")) {
            assertThat(run.adviceAt(12, node).reason()).isEqualTo(Reason.NEEDED_TO_COMMIT);
            assertThat(run.adviceAt(12, node).message()).contains("synchronous_mode_strict");
        }
        assertThat(run.adviceAt(38, "m1").safe()).isTrue();
        assertThat(run.adviceAt(60, "m0").reason()).isEqualTo(Reason.NO_SUCCESSOR);
        assertThat(run.healthBetween(2, END)).doesNotContain(HealthStatus.NOT_READY);
    }

    /** The standby m0 is killed at second 9, and commits hang until 68. */
    @Test
    void strictModeWithoutAStandbyIsAnOutage() {
        Replayed run = Replayed.of("recordings/patroni/kill-strict-standby");

        assertThat(run.healthBetween(25, 68)).containsExactly(HealthStatus.NOT_READY);
        assertThat(run.incidentAt(40).severity()).isEqualTo(Severity.PAGE);
        assertThat(run.incidentAt(40).firstCause().subjects()).containsExactly("m0");
        assertThat(run.incidentAt(40).firstCause().next()).contains("start it", "synchronous_mode_strict=false");
        assertThat(run.adviceAt(40, "m0").reason()).isEqualTo(Reason.ALREADY_DOWN);
        assertThat(run.healthAt(END)).isNotEqualTo(HealthStatus.NOT_READY);
    }

    @Test
    void anUnreadSynchronousModeIsNamedInTheRefusal() {
        Replayed run = Replayed.of("recordings/patroni/strict-sync");

        assertThat(run.adviceAt(20, "pg-2").reason()).isEqualTo(Reason.SETTING_UNKNOWN);
        assertThat(run.adviceAt(20, "pg-2").message()).contains("synchronous_mode_strict");
    }

    /** The only replica gets the tag at second 5. */
    @Test
    void aNofailoverReplicaIsNoSuccessor() {
        Replayed run = Replayed.of("recordings/patroni/nofailover");

        assertThat(run.adviceAt(10, "pg-1").reason()).isEqualTo(Reason.NO_SUCCESSOR);
        assertThat(run.adviceAt(10, "pg-1").message()).contains("nofailover");
        assertThat(run.firingAt(40)).containsExactly("quorum-margin");
        assertThat(run.incidentAt(80).causes()).anyMatch(cause -> cause.next().contains("quorumwatch recover"));
        assertThat(Replayed.of("recordings/patroni/rolling-restart-nofailover")
                        .adviceAt(5, "m1")
                        .safe())
                .isTrue();
    }

    @Test
    void aHealthyClusterOfAnOldVersionRaisesNothing() {
        Replayed run = Replayed.of("recordings/patroni/3.0.2-healthy");

        assertThat(run.fired()).isEmpty();
        assertThat(run.healthBetween(1, END)).containsExactly(HealthStatus.READY);
    }

    /** The upstream server stops at second 12. */
    @Test
    void aStandbyLeaderMustStream() {
        Replayed run = Replayed.of("recordings/patroni/standby-leader-not-streaming");

        assertThat(run.firstFiring("replica-not-streaming").subject()).isEqualTo("pg-1");
        assertThat(run.incidentAt(END).firstCause().next()).contains("standby_cluster");
    }

    /** The replica stops streaming at second 36, while writes succeed. */
    @Test
    void aDetachedReplicaWarnsLikeAStoppedOne() {
        Replayed run = Replayed.of("recordings/patroni/two-node-partition-page");

        assertThat(run.fired()).contains("partition", "replica-not-streaming");
        assertThat(run.incidents()).allMatch(incident -> incident.severity() == Severity.WARNING);
    }

    /** The DCS is down from second 40. The primary serves until the replica has been killed at 87. */
    @Test
    void noNodeMayStopInFailsafeMode() {
        Replayed run = Replayed.of("recordings/patroni/failsafe");

        assertThat(run.healthBetween(1, 97)).doesNotContain(HealthStatus.NOT_READY);
        assertThat(run.incidentAt(70).firstCause().next()).contains("Stop no node");
        assertThat(run.adviceAt(70, "pg-2").message()).contains("demotes itself if any node stops");
        assertThat(run.firingAt(86)).containsExactly("dcs-unreachable");
    }

    /** The loop of the replica pg2 hangs from second 20. The agent's own requests keep refreshing its dcs_last_seen. */
    @Test
    void aStuckLoopStaysReported() {
        Replayed run = Replayed.of("recordings/patroni/stuck-loop-over-tls");

        assertThat(run.firstFiring("patroni-stuck").subject()).isEqualTo("pg2");
        assertThat(run.healthBetween(85, END)).containsExactly(HealthStatus.AFFECTED);
        assertThat(run.incidentAt(END).firstCause().cause()).isEqualTo("patroni-stuck");
    }

    /** The primary's postmaster is frozen from second 10 to 50. The results of the write check were removed from the recording. */
    @Test
    void aFrozenPostmasterIsAnOutageWithoutAWriteCheck() {
        Replayed run = Replayed.of("recordings/patroni/postmaster-frozen");

        assertThat(run.healthBetween(38, 49)).containsExactly(HealthStatus.NOT_READY);
        assertThat(run.incidentAt(49).severity()).isEqualTo(Severity.PAGE);
        assertThat(run.adviceAt(45, "pg2").safe()).isFalse();
        assertThat(run.healthAt(END)).isNotEqualTo(HealthStatus.NOT_READY);
    }

    /** Only reserved slots are left from second 11 to 42. The synchronous standby's WAL receiver is frozen from 54. */
    @Test
    void aWriteCheckFindsWhatPatroniDoesNotReport() {
        Replayed run = Replayed.of("recordings/patroni/write-check");

        assertThat(run.healthBetween(28, 41)).containsExactly(HealthStatus.NOT_READY);
        assertThat(run.incidentAt(41).severity()).isEqualTo(Severity.PAGE);
        assertThat(run.incidentAt(41).firstCause().toString()).contains("remaining connection slots are reserved");
        assertThat(run.healthAt(53)).isNotEqualTo(HealthStatus.NOT_READY);
        assertThat(run.healthBetween(80, END)).containsExactly(HealthStatus.NOT_READY);
    }

    /** Patroni gets SIGTERM at second 21, and responds to nothing while it shuts down. */
    @Test
    void aShutdownIsNamedAsAReasonForSilence() {
        assertThat(Replayed.of("recordings/patroni/graceful-stop")
                        .incidentAt(28)
                        .firstCause()
                        .next())
                .startsWith("Check whether Patroni is being stopped");
    }
}
