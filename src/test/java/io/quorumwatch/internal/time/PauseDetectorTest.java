package io.quorumwatch.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.AgentDoubt;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseDetectorTest {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private final VirtualTime time = new VirtualTime();
    private final PauseDetector detector = new PauseDetector(PERIOD);

    private @Nullable AgentDoubt observe() {
        return detector.observe(time.wall(), time.nanos());
    }

    private @Nullable AgentDoubt observeAfter(Duration gap) {
        time.pass(gap);
        return observe();
    }

    @Test
    void hasNoDoubtAtASteadyPace() {
        for (int i = 0; i < 1000; i++) {
            assertThat(observeAfter(PERIOD)).isNull();
        }
    }

    @Test
    void doubtsAfterAPauseOfTwoSeconds() {
        assertThat(observe()).isNull();
        assertThat(observeAfter(PERIOD.plusMillis(2000)))
                .isEqualTo(new AgentDoubt(
                        time.wall(), time.wall().plusSeconds(3), time.wall().plusSeconds(30), "paused", 2000));
    }

    @ParameterizedTest
    @CsvSource({"0, 4, 0", "5, 2, 0", "20, 3, 3"})
    void anAgentThatKeepsPausingEvaluatesAndPagesAgain(int runSeconds, int pauseSeconds, int settleSeconds) {
        assertThat(observe()).isNull();
        AgentDoubt first = pauseAfterRunning(runSeconds, pauseSeconds);
        AgentDoubt latest = first;
        for (int pause = 0; pause < 20; pause++) {
            latest = pauseAfterRunning(runSeconds, pauseSeconds);
            assertThat(latest.pagesAfter()).isEqualTo(first.pagesAfter());
        }
        assertThat(latest.until()).isEqualTo(time.wall().plusSeconds(settleSeconds));
        assertThat(PauseDetector.calmAt(latest)).isEqualTo(time.wall().plusSeconds(30));
    }

    @ParameterizedTest
    @CsvSource({"30, 2", "1, 15"})
    void aSeparateOrLongPauseDelaysPagesAgain(int runSeconds, int pauseSeconds) {
        assertThat(observe()).isNull();
        assertThat(pauseAfterRunning(1, 2)).isNotNull();

        assertThat(pauseAfterRunning(runSeconds, pauseSeconds).pagesAfter())
                .isEqualTo(time.wall().plusSeconds(30));
    }

    @ParameterizedTest
    @CsvSource({"3, -3", "-3600, -3600", "10800, 10800", "-3600, 0"})
    void onlyTheFirstOfASeriesOfStepsAndPausesDelaysPages(int evenStep, int oddStep) {
        assertThat(observe()).isNull();
        for (int i = 0; i < 6; i++) {
            int step = i % 2 == 0 ? evenStep : oddStep;
            for (int second = 0; second < 10; second++) {
                assertThat(observeAfter(Duration.ofSeconds(1))).isNull();
            }
            time.moveWall(Duration.ofSeconds(step));

            assertThat(observeAfter(Duration.ofSeconds(step == 0 ? 3 : 0)))
                    .extracting(AgentDoubt::pagesAfter)
                    .isEqualTo(time.wall().plusSeconds(30L - 10L * i - (oddStep == 0 ? 3L * ((i + 1) / 2) : 0)));
        }
    }

    private @Nullable AgentDoubt pauseAfterRunning(int runSeconds, int pauseSeconds) {
        for (int second = 0; second < runSeconds; second++) {
            assertThat(observeAfter(Duration.ofSeconds(1))).isNull();
        }
        return observeAfter(PERIOD.plusSeconds(pauseSeconds));
    }

    @Test
    void aPlannedSleepIsNoPartOfAPause() {
        assertThat(observe()).isNull();
        detector.expectAt(time.nanos() + Duration.ofMillis(500).toNanos());
        assertThat(observeAfter(Duration.ofMillis(200))).isNull();
        assertThat(observeAfter(Duration.ofMillis(2299))).isNull();

        detector.expectAt(time.nanos() + Duration.ofMillis(500).toNanos());
        assertThat(observeAfter(Duration.ofMillis(2500)))
                .extracting(AgentDoubt::lostMillis)
                .isEqualTo(2000L);
    }

    @Test
    void bearsAStallThatIsShorter() {
        assertThat(observe()).isNull();
        assertThat(observeAfter(PERIOD.plusMillis(1999))).isNull();
    }

    @Test
    void doubtsWhenTheWallClockRunsAhead() {
        assertThat(observe()).isNull();
        time.moveWall(Duration.ofHours(1));
        assertThat(observeAfter(PERIOD))
                .extracting(AgentDoubt::reason, AgentDoubt::lostMillis)
                .containsExactly("clock-jumped", 3_600_000L);
    }

    @Test
    void doubtsWhenTheWallClockGoesBackEvenALittle() {
        assertThat(observe()).isNull();
        time.moveWall(Duration.ofMillis(-101));
        assertThat(observeAfter(PERIOD)).extracting(AgentDoubt::reason).isEqualTo("clock-jumped");
    }

    /** As a judge asks it, with each page that comes. */
    @Test
    void noticesAJumpAlsoWhenAskedMoreOftenThanAtItsPeriod() {
        assertThat(observe()).isNull();
        for (int i = 0; i < 1000; i++) {
            assertThat(observeAfter(Duration.ofMillis(1))).isNull();
        }
        time.moveWall(Duration.ofHours(-1));
        assertThat(observeAfter(Duration.ofMillis(1)))
                .extracting(AgentDoubt::reason)
                .isEqualTo("clock-jumped");
        assertThat(observeAfter(PERIOD.plusSeconds(2)))
                .extracting(AgentDoubt::reason)
                .isEqualTo("paused");
    }

    @Test
    void bearsSlowCorrectionsOfTheWallClock() {
        assertThat(observe()).isNull();
        for (int i = 0; i < 1000; i++) {
            time.moveWall(Duration.ofMillis(i % 2 == 0 ? 50 : -50));
            assertThat(observeAfter(PERIOD)).isNull();
        }
    }

    @Test
    void doubtsAgainOnlyWhenSomethingHappensAgain() {
        assertThat(observe()).isNull();
        assertThat(observeAfter(Duration.ofSeconds(10))).isNotNull();
        assertThat(observeAfter(PERIOD)).isNull();
    }
}
