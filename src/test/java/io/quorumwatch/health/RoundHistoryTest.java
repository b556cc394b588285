package io.quorumwatch.health;

import static io.quorumwatch.health.HealthScene.second;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.RoundFigures;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RoundHistoryTest {

    private final RoundHistory history = new RoundHistory();

    private void heard(long finalized, int second, @Nullable Integer participants) {
        history.hear(new RoundFigures(finalized, second(second), participants));
    }

    private RoundPoint point(int second, double seconds, @Nullable Integer participants) {
        return new RoundPoint(second(second).toEpochMilli(), seconds, participants);
    }

    @Test
    void tellsOfTheRoundsWithinTenSecondsTogetherWithTheFewestParticipants() {
        heard(1, 0, 12);
        heard(2, 4, 12);
        heard(3, 8, 7);
        heard(4, 12, 11);
        heard(4, 12, 11);
        heard(5, 15, 12);
        assertThat(history.points()).containsExactly(point(12, 4, 7));
    }

    @Test
    void aRoundThatTookLongIsToldAsLong() {
        heard(1, 0, null);
        heard(2, 45, null);
        assertThat(history.points()).containsExactly(point(45, 45, null));
    }

    @Test
    void aJudgeThatIsMadeAnewBeginsToCountAnew() {
        heard(90, 0, 12);
        heard(1, 60, 12);
        heard(3, 80, 12);
        assertThat(history.points()).containsExactly(point(80, 10, 12));
    }

    @Test
    void knowsNothingBeforeTheFirstRound() {
        history.hear(new RoundFigures(0, null, null));
        heard(1, 30, 12);
        assertThat(history.points()).isEmpty();
    }

    @Test
    void forgetsWhatIsOlderThanAnHour() {
        for (int round = 0; round <= 500; round++) {
            heard(round, round * 10, 12);
        }
        assertThat(history.points())
                .hasSize(360)
                .startsWith(point(1410, 10, 12))
                .endsWith(point(5000, 10, 12));
    }
}
