package io.quorumwatch.profile.mosaik;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class ParticipationHistoryTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration PERIOD = Duration.ofSeconds(3);
    private static final int ROUNDS_PER_MINUTE = 20;

    private static Instant timeOf(int round) {
        return START.plus(PERIOD.multipliedBy(round));
    }

    /** Clients take part at random, one round in 20 is nearly empty, and the level drifts by a third per hour. */
    @Test
    void ordinaryFluctuationNeverHalvesTheLevelForAMinute() {
        for (int seed = 0; seed < 10; seed++) {
            Random random = new Random(seed);
            ParticipationHistory history = new ParticipationHistory(PERIOD);
            int clients = 15 + random.nextInt(100);
            int lowRounds = 0;
            for (int round = 0; round < 90 * ROUNDS_PER_MINUTE; round++) {
                double share = 0.8 * Math.pow(2.0 / 3, round / (60.0 * ROUNDS_PER_MINUTE));
                long active = IntStream.range(0, clients)
                        .filter(client -> random.nextDouble() < share)
                        .count();
                history.add(timeOf(round), random.nextInt(20) == 0 ? 1 : (double) active);
                lowRounds = history.recent() < history.baseline() / 2 ? lowRounds + 1 : 0;
                assertThat(lowRounds).as("seed %d", seed).isLessThan(ROUNDS_PER_MINUTE);
            }
        }
    }

    @Test
    void aNewLevelIsTheBaselineAfterHalfAnHour() {
        ParticipationHistory history = new ParticipationHistory(PERIOD);
        int drop = 120 * ROUNDS_PER_MINUTE;
        int late = drop + 29 * ROUNDS_PER_MINUTE;
        IntStream.range(0, late).forEach(round -> history.add(timeOf(round), round < drop ? 40 : 1));
        assertThat(history.recent()).isEqualTo(1);
        assertThat(history.baseline()).isEqualTo(40);

        IntStream.rangeClosed(late, late + ROUNDS_PER_MINUTE).forEach(round -> history.add(timeOf(round), 1));
        assertThat(history.baseline()).isEqualTo(1);
    }

    @Test
    void ignoresRepeatedOldAndInvalidReports() {
        ParticipationHistory history = new ParticipationHistory(PERIOD);
        history.add(timeOf(5), 1);
        history.add(timeOf(5).plusMillis(200), 40);
        history.add(timeOf(2), 40);
        history.add(timeOf(6), Double.NaN);
        history.add(timeOf(7), Double.POSITIVE_INFINITY);

        assertThat(history.baseline()).isEqualTo(1);
    }
}
