package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentLagTest {

    private final VirtualTime time = new VirtualTime();
    private Duration backlog = Duration.ZERO;
    private final RecentLag lag = new RecentLag(time, () -> backlog);

    @ParameterizedTest
    @CsvSource({"2000, 0, true", "0, 2000, true", "100, 100, false"})
    void aStallCountsUntilTheRequestsThatItDelayedAreDue(long lateMillis, long backlogMillis, boolean overloaded) {
        backlog = Duration.ofMillis(backlogMillis);
        lag.onTick(Duration.ofMillis(lateMillis));
        backlog = Duration.ZERO;
        time.advance(RecentLag.MEMORY.minusSeconds(1));
        lag.onTick(Duration.ZERO);
        assertThat(lag.isOverloaded()).isEqualTo(overloaded);

        time.advance(Duration.ofSeconds(1));
        assertThat(lag.isOverloaded()).isFalse();
    }
}
