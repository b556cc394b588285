package io.quorumwatch.source.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.AgentClock;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLimiterTest {

    private static final class StoppedClock implements AgentClock {
        @Override
        public Instant wall() {
            return Instant.parse("2026-12-21T03:00:00.500Z");
        }

        @Override
        public long nanos() {
            return -5;
        }
    }

    @ParameterizedTest
    @CsvSource({"60, 60", "'Mon, 21 Dec 2026 03:00:30 GMT', 30", "0, 1", "999999999, 3600", "soon, 2", "-1, 2"})
    void readsBothFormsOfRetryAfterWithinBounds(String header, int seconds) {
        RateLimiter limiter = new RateLimiter(new StoppedClock());
        limiter.limited(header);
        assertThat(limiter.delay(Lane.HEAD)).hasSeconds(seconds);
    }
}
