package io.quorumwatch.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LoopTicksTest implements LoopTicks.Listener, LagMeter {

    private static final Duration LAGGING = Duration.ofMillis(200);

    private final VirtualTime time = new VirtualTime();
    private final LoopLag lag = new LoopLag(1);
    private final LoopTicks ticks = new LoopTicks(time, time, this);
    private final OwnTimeouts timeouts = new OwnTimeouts(time, this);
    private int wakeUps;
    private long lagNanos;

    static IntStream phases() {
        return IntStream.range(0, 10).map(i -> 50 * i);
    }

    @BeforeEach
    void rest() {
        ticks.start();
        time.advance(Duration.ofMinutes(2));
        wakeUps = 0;
    }

    @Test
    void aRestingLoopWakesTwiceASecondAndKeepsAMinuteOfSamples() {
        var unused = lag.news();
        time.advance(Duration.ofSeconds(30));

        assertThat(wakeUps).isEqualTo(60);
        assertThat(lag.news()).hasSize(300);
    }

    @Test
    void quickRequestsAddNoWakeUp() {
        for (int i = 0; i < 100; i++) {
            timeouts.onStart();
            time.advance(Duration.ofMillis(20));
            timeouts.onEnd();
            time.advance(Duration.ofMillis(280));
        }
        assertThat(wakeUps).isEqualTo(60);
    }

    @ParameterizedTest
    @MethodSource("phases")
    void aStallWithinAScrapeExcusesItsTimeout(int phase) {
        time.advance(Duration.ofMillis(phase));
        timeouts.onStart();
        time.pass(Duration.ofMillis(560));
        time.advance(Duration.ofMillis(340));
        timeouts.onEnd();

        assertThat(timeouts.excuses(true, () -> false)).isTrue();
    }

    @Test
    void aRequestThatEndsFirstAfterAStallDoesNotHideIt() {
        timeouts.onStart();
        time.pass(Duration.ofSeconds(1));
        timeouts.onEnd();
        time.advance(Duration.ofMillis(1));

        assertThat(Duration.ofNanos(lagNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(900));
    }

    @Test
    void staysAlertForAMinuteAfterAStall() {
        time.pass(Duration.ofSeconds(1));
        time.advance(Duration.ofSeconds(1));
        wakeUps = 0;
        time.advance(Duration.ofSeconds(10));
        assertThat(wakeUps).isEqualTo(100);

        time.advance(Duration.ofMinutes(1));
        wakeUps = 0;
        time.advance(Duration.ofSeconds(10));
        assertThat(wakeUps).isEqualTo(20);
        assertThat(lag.snapshot().isBeyond(LAGGING)).isFalse();
    }

    /** Seven late samples are more than a hundredth of a minute's. */
    @ParameterizedTest
    @MethodSource("phases")
    void sevenStallsInAMinuteAreLagAndFiveAreNot(int phase) {
        time.advance(Duration.ofMillis(phase));
        for (int stalls = 1; stalls <= 7; stalls++) {
            time.pass(Duration.ofMillis(750));
            time.advance(Duration.ofSeconds(2));
            if (stalls != 6) {
                assertThat(lag.snapshot().isBeyond(LAGGING)).isEqualTo(stalls == 7);
            }
        }
    }

    @Override
    public void onScheduled(long dueNanos) {
        assertThat(Duration.ofNanos(dueNanos - time.nanos())).isLessThanOrEqualTo(LoopMonitor.REST_PERIOD);
    }

    @Override
    public void onTick(Duration late) {
        wakeUps++;
        lagNanos += late.toNanos();
    }

    @Override
    public void onSample(Duration late) {
        lag.record(late);
    }

    @Override
    public long totalNanos() {
        return lagNanos;
    }

    @Override
    public Runnable openRequest() {
        ticks.requestOpened();
        return ticks::requestClosed;
    }
}
