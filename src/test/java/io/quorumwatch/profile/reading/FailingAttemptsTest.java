package io.quorumwatch.profile.reading;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.profile.definition.How;
import io.quorumwatch.profile.definition.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailingAttemptsTest {

    private static final Source SOURCE = new Source(
            List.of("failures", "attempts"),
            Map.of(),
            How.MOSTLY_FAILING,
            false,
            false,
            false,
            false,
            null,
            false,
            List.of(),
            Duration.ZERO);

    private final FailingAttempts attempts = new FailingAttempts();

    private boolean scrape(int second, int failed, int attempted) {
        return attempts.mostlyFail("unready", SOURCE, failed, attempted, Instant.ofEpochSecond(second));
    }

    @Test
    void followsTheLatestAttempts() {
        assertThat(scrape(0, 100, 100))
                .as("failures from before the first scrape")
                .isFalse();
        assertThat(scrape(1, 105, 110)).as("half").isFalse();
        assertThat(scrape(2, 111, 120)).isTrue();
        assertThat(scrape(3, 111, 121)).isFalse();
    }

    @Test
    void keepsTheResultForAWhileWithoutAttempts() {
        assertThat(scrape(0, 0, 0)).isFalse();
        assertThat(scrape(1, 1, 1)).isTrue();
        assertThat(scrape(10, 1, 1)).isTrue();
        assertThat(scrape(11, 1, 1)).isFalse();
    }

    @Test
    void startsAgainWhenTheCountersAreReset() {
        assertThat(scrape(0, 0, 50)).isFalse();
        assertThat(scrape(1, 10, 60)).isTrue();
        assertThat(scrape(2, 0, 1)).isFalse();
    }
}
