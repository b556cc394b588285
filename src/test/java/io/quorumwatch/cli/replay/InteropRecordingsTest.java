package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Severity;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recordings of real op-geth nodes. */
@Tag("simulation")
class InteropRecordingsTest {

    /** The only node is killed, and returns with an old head at second 25. */
    @Test
    void aNodeThatRestartsFarBehindStallsItsChainAndPages() {
        Replayed replay = Replayed.of("recordings/interop/stall-after-kill");

        assertThat(replay.healthBetween(38, 85)).containsOnly(HealthStatus.NOT_READY);
        assertThat(replay.incidentAt(48).severity()).isEqualTo(Severity.PAGE);
        assertThat(replay.incidentAt(85).severity()).isEqualTo(Severity.PAGE);
    }

    /** The second node gets no blocks from 19:53:32 to 19:56:42. Later scrapes lack responses that were too large to record. */
    @Test
    void aStalledSpareIsOnlyAWarning() {
        Replayed replay = Replayed.of("recordings/interop/second-node-stalled");
        Instant day = replay.start().truncatedTo(ChronoUnit.DAYS);
        double stopped = replay.secondOf(day.plus(Duration.parse("PT19H53M32S")));

        assertThat(replay.firingAt(stopped + 185)).containsExactly("node-behind");
        assertThat(replay.firstFiring("node-behind").subject()).isEqualTo("a2");
        assertThat(replay.incidentAt(stopped + 185).severity()).isEqualTo(Severity.WARNING);
        assertThat(replay.healthAt(stopped + 185)).isEqualTo(HealthStatus.AFFECTED);
        assertThat(replay.healthBetween(stopped, stopped + 190)).allMatch(HealthStatus::healthy);
        assertThat(replay.fired()).doesNotContain("chain-stalled");
    }

    @Test
    void aRefusedHostNameGetsTheFlagThatAllowsIt() {
        assertThat(Replayed.of("recordings/interop/host-name-refused")
                        .incidentAt(Replayed.END)
                        .firstCause()
                        .next())
                .contains("add op-geth to", "--http.vhosts");
    }

    /** Mock nodes. The only node of one chain is killed, returns 450 blocks back, and catches up in 100 s. */
    @Test
    void aNodeThatCatchesUpIsNoOutageOfItsChain() {
        Replayed replay = Replayed.of("recordings/interop/unclean-restart");
        double back = replay.secondOf(replay.firstFiring("node-catching-up").at());

        assertThat(replay.firstFiring("node-catching-up").subject()).isEqualTo("op-1");
        assertThat(replay.firstFiring("node-catching-up").text("says")).startsWith("went back 4");
        assertThat(replay.fired()).doesNotContain("chain-stalled", "cluster-not-ready");
        assertThat(replay.healthBetween(back - 25, back + 120)).allMatch(HealthStatus::healthy);
        assertThat(replay.incidents()).noneMatch(incident -> incident.severity().pages());
    }

    /** Both chains run throughout. */
    @Test
    void aChainsOnlyNodeThatIsLatePagesButProvesNoOutage() {
        Replayed replay = Replayed.of("recordings/interop/no-peers");

        assertThat(replay.healthBetween(0, Replayed.END)).contains(HealthStatus.NOT_READY);
        assertThat(replay.incidents())
                .anyMatch(incident -> incident.severity().pages())
                .noneMatch(incident ->
                        incident.impact() != null && incident.impact().service() == Impact.Service.NOT_SERVING)
                .allMatch(incident -> incident.durations().downMs() == 0);
    }
}
