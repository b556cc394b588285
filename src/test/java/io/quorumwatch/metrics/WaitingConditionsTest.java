package io.quorumwatch.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ThresholdOverride;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingConditionsTest {

    private static final ThresholdOverride LONGER =
            new ThresholdOverride(true, Duration.ofMinutes(5), null, null, null, null);

    private final MetricsFeed feed = new MetricsFeed();

    @ParameterizedTest
    @CsvSource({
        "cluster-not-ready, leader-absent,   PAGE,    warning, 1",
        "cluster-not-ready, leader-multiple, PAGE,    page,    1",
        "member-down,       leader-absent,   PAGE,    page,    1",
        "member-down,       quorum-margin,   WARNING, warning, 0",
        "member-down,       member-hung,     WARNING, warning, 1"
    })
    void onlyAConditionThatMayWaitFollowsTheIncident(
            String raised, String condition, Severity severity, String label, int value) {
        feed.configure(Map.of(raised, LONGER));
        feed.fires(condition, severity);
        assertThat(feed.samples("condition_firing")).containsExactly(sample(condition, label, value));

        feed.opens(new IncidentCondition(condition, null, severity, feed.now(), true, null, false, false));
        assertThat(feed.samples("condition_firing")).containsExactly(sample(condition, severity.word(), 1));
    }

    private static String sample(String condition, String severity, int value) {
        return "condition_firing{condition=\"%s\",severity=\"%s\",watched=\"acme\"} %d"
                .formatted(condition, severity, value);
    }
}
