package io.quorumwatch.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnTimeoutsTest {

    private final VirtualTime time = new VirtualTime();
    private long lagNanos;
    private final OwnTimeouts timeouts = new OwnTimeouts(time, () -> lagNanos);

    private boolean excuses(boolean timedOut, int lagMillis, boolean mustCount) {
        timeouts.onStart();
        time.pass(Duration.ofSeconds(3));
        lagNanos += Duration.ofMillis(lagMillis).toNanos();
        return timeouts.excuses(timedOut, () -> mustCount);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 1501, false, true",
        "true, 1500, false, false",
        "true, 3000, true, false",
        "false, 3000, false, false"
    })
    void onlyATimeoutThatWasMostlyLagIsExcused(boolean timedOut, int lagMillis, boolean mustCount, boolean excused) {
        lagNanos = Duration.ofHours(1).toNanos();

        assertThat(excuses(timedOut, lagMillis, mustCount)).isEqualTo(excused);
    }

    @Test
    void afterThreeInARowEveryTimeoutCountsUntilTheMemberResponds() {
        assertThat(IntStream.range(0, 6).mapToObj(attempt -> excuses(true, 3000, false)))
                .containsExactly(true, true, true, false, false, false);

        assertThat(excuses(false, 0, false)).isFalse();

        assertThat(excuses(true, 3000, false)).isTrue();
    }
}
