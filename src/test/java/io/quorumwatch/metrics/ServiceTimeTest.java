package io.quorumwatch.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.quorumwatch.state.ServiceTimeline.Period;
import io.quorumwatch.state.ServiceTimeline.Totals;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ServiceTimeTest {

    private final ServiceTime time = new ServiceTime();

    @Test
    void overdueReadingsCountAsUnknownOnce() {
        assertThat(time.seconds(new Totals(4000, 0, 0, 0), Duration.ofSeconds(50)))
                .isEqualTo(seconds(4, 0, 50));
        assertThat(time.seconds(new Totals(4000, 4000, 60_000, 1), Duration.ZERO))
                .isEqualTo(seconds(4, 4, 60));
    }

    @Test
    void downtimeThatShowsLateCatchesUp() {
        assertThat(time.seconds(new Totals(30_000, 0, 0, 0), Duration.ZERO)).isEqualTo(seconds(30, 0, 0));
        assertThat(time.seconds(new Totals(10_000, 25_000, 0, 1), Duration.ZERO))
                .isEqualTo(seconds(30, 5, 0));
        assertThat(time.seconds(new Totals(40_000, 25_000, 0, 1), Duration.ZERO))
                .isEqualTo(seconds(40, 25, 0));
    }

    @Test
    void everySecondCountsOnceAndNoCounterDecreases() {
        Random random = new Random(1);
        ServiceTimeline timeline =
                ServiceTimeline.EMPTY.with(new Period(Kind.UNSEEN, Instant.EPOCH, Instant.EPOCH, "", null));
        Map<String, Double> before = seconds(0, 0, 0);
        Kind kind = Kind.SERVING;
        for (int second = 1; second < 5000; second++) {
            kind = random.nextInt(15) == 0 ? List.of(Kind.values()).get(random.nextInt(3)) : kind;
            Instant now = Instant.ofEpochSecond(second);
            timeline = timeline.with(new Period(kind, now.minusSeconds(random.nextInt(10)), now, "", null));

            Map<String, Double> counted = time.seconds(timeline.totals(), Duration.ZERO);

            assertThat(counted.values().stream().mapToDouble(each -> each).sum())
                    .isEqualTo(second);
            assertThat(before)
                    .allSatisfy(
                            (state, earlier) -> assertThat(counted.get(state)).isGreaterThanOrEqualTo(earlier));
            before = counted;
        }
    }

    private static Map<String, Double> seconds(double serving, double down, double unknown) {
        return Map.of("serving", serving, "not-serving", down, "unknown", unknown);
    }
}
