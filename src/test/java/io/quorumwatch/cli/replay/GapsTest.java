package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.AgentDoubt;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class GapsTest {

    private static final Instant BEGIN = Instant.parse("2026-03-01T12:00:00Z");

    private final Gaps gaps = new Gaps(Duration.ofSeconds(1));

    private void looksEvery(int seconds, int until) {
        for (int at = 0; at <= until; at += seconds) {
            assertThat(gaps.before(BEGIN.plusSeconds(at))).isNull();
        }
    }

    @Test
    void looksThatAreToBeHalfAMinuteApartAreNoGapFromTheFirstOn() {
        Gaps rare = new Gaps(Duration.ofSeconds(30));
        assertThat(rare.before(BEGIN)).isNull();
        assertThat(rare.before(BEGIN.plusSeconds(30))).isNull();
        assertThat(rare.before(BEGIN.plusSeconds(150))).isNotNull();
    }

    @Test
    void aRecorderThatStoodStillIsDoubtedUntilEverybodyWasLookedAtAgain() {
        looksEvery(1, 60);
        AgentDoubt doubt = gaps.before(BEGIN.plusSeconds(135));
        assertThat(doubt).isNotNull();
        assertThat(doubt.at()).isEqualTo(BEGIN.plusSeconds(60));
        assertThat(doubt.until()).isEqualTo(BEGIN.plusSeconds(138));
        assertThat(gaps.before(BEGIN.plusSeconds(136))).isNull();
    }

    @Test
    void looksThatAreAlwaysFarApartAreNoGap() {
        looksEvery(15, 300);
        assertThat(gaps.before(BEGIN.plusSeconds(330))).isNull();
    }
}
