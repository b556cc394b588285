package io.quorumwatch.profile.reading;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.profile.definition.How;
import io.quorumwatch.profile.definition.Source;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.testing.Pages;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class SparingPercentilesTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String FAMILY = "etcd_disk_wal_fsync_duration_seconds";

    /** The 99th percentile of observations that are all in the bucket up to 0.1 s. */
    private static final double ALL_FAST = 0.099;

    private static final Offset<Double> EXACT = Offset.offset(1e-9);

    private final SparingPercentiles percentiles = new SparingPercentiles();
    private final Source fsync = new Source(
            List.of(FAMILY), Map.of(), How.P99, true, false, false, false, null, false, List.of(), Duration.ZERO);
    private int asked;
    private int slow;

    @Test
    void whatWasReckonedHoldsForFiveSeconds() {
        assertThat(look(0, 0)).isNaN();
        assertThat(look(1, 10)).as("two pages are enough").isCloseTo(ALL_FAST, EXACT);

        slow = 10;
        assertThat(look(5, 10)).isCloseTo(ALL_FAST, EXACT);
        assertThat(asked).as("how often the buckets were looked at").isEqualTo(2);
        // Of 20 observations, rank 19.8 is 98% into the 10 between 0.1 and 1 s.
        assertThat(look(6, 10)).isCloseTo(0.982, EXACT);
        assertThat(asked).isEqualTo(3);
    }

    @Test
    void groupsAreReckonedApart() {
        assertThat(look(0, 0)).isNaN();

        assertThat(percentiles.greatest(fsync, "other", () -> buckets(50), START.plusSeconds(1)))
                .as("another group has no earlier response")
                .isNaN();
        assertThat(look(1, 10)).isCloseTo(ALL_FAST, EXACT);
    }

    @Test
    void aClockThatWentBackIsNotWaitedFor() {
        assertThat(look(60, 0)).isNaN();

        assertThat(look(1, 10)).isCloseTo(ALL_FAST, EXACT);
    }

    @Test
    void aProcessThatBeganAnewIsReckonedAtOnce() {
        assertThat(look(0, 0)).isNaN();
        assertThat(look(5, 10)).isCloseTo(ALL_FAST, EXACT);

        percentiles.forget();

        assertThat(look(6, 0)).isNaN();
    }

    private double look(long second, int observed) {
        return percentiles.greatest(
                fsync,
                "",
                () -> {
                    asked++;
                    return buckets(observed);
                },
                START.plusSeconds(second));
    }

    private List<Sample> buckets(int fast) {
        return Pages.of(
                        FAMILY + "_bucket{le=\"0.1\"} " + fast,
                        FAMILY + "_bucket{le=\"1\"} " + (fast + slow),
                        FAMILY + "_bucket{le=\"+Inf\"} " + (fast + slow))
                .samples();
    }
}
