package io.quorumwatch.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.process.Promtool;
import org.junit.jupiter.api.Test;

/** Prometheus' own linter reads the page. */
class MetricsPageIT {

    @Test
    void satisfiesPromtool() {
        assertThat(Promtool.checkMetrics(FullFeed.create().page(MetricsFormat.TEXT)))
                .isEmpty();
    }
}
