package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class EventWindowTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final EventWindow window = new EventWindow(Duration.ofMinutes(10));

    @Test
    void tellsWhenEachEventWasThatIsStillInTheWindow() {
        window.add(START, 1);
        window.add(START.plusSeconds(60), 2);
        assertThat(window.times(START.plusSeconds(60)))
                .containsExactly(START, START.plusSeconds(60), START.plusSeconds(60));
        assertThat(window.times(START.plusSeconds(600))).containsExactly(START.plusSeconds(60), START.plusSeconds(60));
    }

    /** A page may claim what it likes: the number counts, and the times of the newest are told. */
    @Test
    void aCounterThatLeapsCostsNoMemory() {
        window.add(START, 3);
        for (int look = 1; look <= 500; look++) {
            window.add(START.plusSeconds(look), 1e9);
        }
        Instant now = START.plusSeconds(500);
        assertThat(window.count(now)).isGreaterThan(1e11);
        assertThat(window.times(now)).hasSize(Evidence.MOST_TIMES).containsOnly(now);
    }
}
