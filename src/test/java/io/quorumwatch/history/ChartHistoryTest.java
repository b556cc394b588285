package io.quorumwatch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.Reading;
import io.quorumwatch.health.Saying;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChartHistoryTest {

    private static final float GAP = Float.NaN;

    private final ChartHistory history = new ChartHistory();
    private Instant now = Instant.parse("2026-05-01T12:00:00Z");
    private ClusterLedger cluster = cluster("etcd", 3);

    @Test
    void failedScrapesStaleReadingsAndPausesAreGaps() {
        scrape(Signal.DATABASE_BYTES, 1);
        cluster.hear(Reading.of("m1").at(now).failed(ScrapeFailure.REFUSED));
        sample();
        scrape(Signal.DATABASE_BYTES, 2);
        sample();
        now = now.plusSeconds(10);
        scrape(Signal.DATABASE_BYTES, 3);

        assertThat(plot("database").series().get("m1")).hasSize(360).endsWith(GAP, 1f, GAP, 2f, GAP, GAP, 3f);
    }

    @Test
    void aRateIsZeroInAStallAndUnknownAfterAReset() {
        IntStream.of(100, 150, 150, 10, 30).forEach(index -> scrape(Signal.COMMIT_INDEX, index));

        assertThat(plot("commits").series().get("m1")).endsWith(GAP, 5f, 0f, GAP, 2f);
    }

    @Test
    void anOngoingRoundStallIsARisingAgeAndAGapInParticipants() {
        cluster = cluster("zipnet", 3);
        cluster.hear(Saying.ok()
                .about("round-stall")
                .with(Map.of(Figures.LAST_FINALIZED_AT, now.minusSeconds(2), Figures.PARTICIPANTS, 4))
                .verdict(now, now));
        IntStream.range(0, 3).forEach(step -> scrape(Signal.COMMIT_INDEX, 1));

        assertThat(plot("round-age").series().get("acme")).endsWith(2f, 12f, 22f);
        assertThat(plot("participants").series().get("acme")).endsWith(4f, GAP, GAP);
    }

    @ParameterizedTest
    @ValueSource(ints = {3600, -3600})
    void oldSamplesDoNotReappearAfterAJumpInTime(int seconds) {
        scrape(Signal.DATABASE_BYTES, 1);
        now = now.plusSeconds(seconds);
        cluster = cluster("etcd", 3);
        scrape(Signal.DATABASE_BYTES, 2);

        assertThat(plot("database").series().get("m1")).containsOnly(GAP, 2f);
    }

    @Test
    void returnsTheSeriesWithTheHighestPeaks() {
        cluster = cluster("etcd", 10);
        scrape(Signal.DATABASE_BYTES, 1);

        assertThat(plot("database").series()).hasSize(8).doesNotContainKeys("m1", "m2");
        assertThat(plot("database").omitted()).isEqualTo(2);
    }

    @Test
    void keepsFewerSamplesOfManyMembers() {
        scrape(Signal.DATABASE_BYTES, 1);
        cluster.hear(Reading.of("m1").at(now).with(Signal.DATABASE_BYTES, 2).reading());
        Map<String, ClusterSnapshot> watched = Map.of(
                "acme",
                cluster.snapshot(now),
                "large",
                cluster("etcd", ChartHistory.MAX_FINE_MEMBERS).snapshot(now));
        history.sample(watched, now);

        assertThat(plot("database").series().get("m1")).hasSize(60).endsWith(2f);
    }

    @Test
    void dropsRemovedMembersAndClusters() {
        scrape(Signal.DATABASE_BYTES, 1);
        cluster = cluster("etcd", 1);
        scrape(Signal.DATABASE_BYTES, 1);
        assertThat(plot("database").series()).containsOnlyKeys("m1");

        history.sample(Map.of(), now);
        assertThat(plot("database").series()).isEmpty();
    }

    private ClusterLedger cluster(String profile, int size) {
        String[] members = IntStream.rangeClosed(1, size).mapToObj(i -> "m" + i).toArray(String[]::new);
        return new ClusterLedger(
                Profiles.load().profile(profile).plan(TestClusters.of("acme", profile, Map.of(), members)), now);
    }

    /** Member n reports n times the value. */
    private void scrape(Signal signal, double value) {
        for (int n = cluster.snapshot(now).members().size(); n > 0; n--) {
            cluster.hear(Reading.of("m" + n).at(now).with(signal, n * value).reading());
        }
        sample();
    }

    private void sample() {
        history.sample(Map.of("acme", cluster.snapshot(now)), now);
        now = now.plusSeconds(10);
    }

    private ChartHistory.Plot plot(String key) {
        return history.hour(cluster.snapshot(now), now).plots().stream()
                .filter(plot -> plot.chart().key().equals(key))
                .findFirst()
                .orElseThrow();
    }
}
