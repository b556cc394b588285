package io.quorumwatch.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FamilySamplesTest {

    private final FamilySamples kept = new FamilySamples(MetricNames.LINK_UP);

    @Test
    void reusesLabelSetsAndUnchangedSamples() {
        DataPointSnapshot first = scrape(1);

        assertThat(scrape(1)).isSameAs(first);
        assertThat(scrape(0))
                .isNotSameAs(first)
                .extracting(DataPointSnapshot::getLabels)
                .isSameAs(first.getLabels());
    }

    @Test
    void reusesTheSnapshotUntilASeriesChangesOrLeaves() {
        var unused = scrape(1);
        MetricSnapshot first = kept.snapshot();

        assertThat(scrape(1)).isSameAs(first.getDataPoints().get(0));
        assertThat(kept.snapshot()).isSameAs(first);
        kept.begin();
        assertThat(kept.snapshot().getDataPoints()).isEmpty();
    }

    @Test
    void aSnapshotDependsOnNeitherEarlierNorLaterScrapes() throws IOException {
        Random random = new Random(1);
        Map<MetricSnapshot, String> expected = new LinkedHashMap<>();
        for (int scrape = 0; scrape < 300; scrape++) {
            FamilySamples fresh = new FamilySamples(MetricNames.LINK_UP);
            kept.begin();
            double share = 1.5 * random.nextDouble();
            for (int series = 0; series < 27; series++) {
                if (random.nextDouble() < share) {
                    String[] labels = {"c" + series % 3, "m" + series / 3 % 3, "m" + series / 9};
                    int value = random.nextInt(2);
                    kept.add(value, labels);
                    fresh.add(value, labels);
                }
            }
            // The other scrapes fail before their snapshot.
            if (random.nextInt(5) > 0) {
                expected.put(kept.snapshot(), text(fresh.snapshot()));
            }
        }

        assertThat(expected).hasSizeGreaterThan(200);
        for (var each : expected.entrySet()) {
            assertThat(text(each.getKey())).isEqualTo(each.getValue());
        }
    }

    private DataPointSnapshot scrape(double value) {
        kept.begin();
        kept.add(value, "kv", "a", "b");
        return kept.snapshot().getDataPoints().get(0);
    }

    private static String text(MetricSnapshot family) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new MetricsBody(MetricSnapshots.of(family), MetricsFormat.TEXT, false).writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }
}
