package io.quorumwatch.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadlineTest implements AgentClock, Timers {

    private final Deadline deadline = new Deadline(
            this, this, new Deadline.Grace(Duration.ofMillis(50), Duration.ofMillis(100), () -> false), this::expire);
    private final List<Long> expiries = new ArrayList<>();
    private Runnable timer = () -> {};
    private long millis;

    @BeforeEach
    void start() {
        deadline.setIn(Duration.ofMillis(900));
    }

    @ParameterizedTest
    @ValueSource(longs = {900, 950})
    void expiresIfTheTimerIsOnTime(long firedAt) {
        fireAt(firedAt);
        assertThat(expiries).containsExactly(firedAt);
    }

    @Test
    void isExtendedIfTheTimerIsLate() {
        fireAt(951, 1050, 1051);
        assertThat(expiries).containsExactly(1051L);
    }

    @Test
    void expiresEventuallyHoweverLateTheTimersAre() {
        fireAt(1000, 2000, 3000, 4000, 5000, 6000);
        deadline.setIn(Duration.ofMillis(900));
        fireAt(7000, 7100);
        assertThat(expiries).containsExactly(6000L, 7100L);
    }

    private void expire() {
        expiries.add(millis);
    }

    private void fireAt(long... times) {
        for (long time : times) {
            millis = time;
            timer.run();
        }
    }

    @Override
    public Pending after(long delayMillis, Runnable task) {
        timer = task;
        return () -> timer = () -> {};
    }

    @Override
    public Instant wall() {
        return Instant.ofEpochMilli(millis);
    }

    @Override
    public long nanos() {
        return millis * 1_000_000;
    }
}
