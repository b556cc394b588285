package io.quorumwatch.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResult.Reason;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingConditionsTest {

    private static final ThresholdOverride LONGER =
            new ThresholdOverride(true, Duration.ofMinutes(5), null, null, null, null);

    private final MetricsFeed feed = new MetricsFeed();

    @ParameterizedTest
    @CsvSource({
        "cluster-not-ready, leader-multiple, PAGE",
        "member-down,       leader-absent,   PAGE",
        "member-down,       member-hung,     WARNING"
    })
    void aConditionThatCannotWaitNeedsNoResultOfTheWaits(String raised, String condition, Severity severity) {
        feed.configure(Map.of(raised, LONGER));
        feed.fires(condition, severity);

        assertThat(feed.samples("condition_firing")).containsExactly(sample(condition, severity.word(), 1));
    }

    @Test
    void aPageWarnsWhileItWaitsForAnOutage() {
        feed.configure(Map.of("cluster-not-ready", LONGER));
        WaitResult page = fire("leader-absent", Severity.PAGE);
        assertThat(feed.samples("condition_firing")).containsExactly(sample("leader-absent", "page", 0));

        assertThat(exported(page.asWarning(Reason.OUTAGE, Instant.MAX)))
                .containsExactly(sample("leader-absent", "warning", 1));
        assertThat(exported(page)).containsExactly(sample("leader-absent", "page", 1));
    }

    @Test
    void aWarningIsZeroWhileItWaitsForAnAbsence() {
        feed.configure(Map.of("member-down", LONGER));
        WaitResult warning = fire("quorum-margin", Severity.WARNING);

        assertThat(exported(warning.withheld(Reason.ABSENCE, Instant.MAX)))
                .containsExactly(sample("quorum-margin", "warning", 0));
        assertThat(exported(warning)).containsExactly(sample("quorum-margin", "warning", 1));
    }

    @Test
    void aWaitThatOnlyOrdersMessagesLeavesNoGap() {
        feed.configure(Map.of("cluster-not-ready", LONGER));
        WaitResult page = fire("leader-absent", Severity.PAGE);

        assertThat(exported(page.withheld(Reason.AGENT_DELAY, Instant.MAX)))
                .containsExactly(sample("leader-absent", "page", 1));
    }

    private WaitResult fire(String condition, Severity severity) {
        feed.fires(condition, severity);
        return WaitResult.of(
                MetricsFeed.verdict("acme", condition, null, VerdictState.OK, VerdictState.FIRING, feed.now(), Map.of())
                        .withSeverity(severity));
    }

    private List<String> exported(WaitResult result) {
        feed.ledger.update(new WaitResults("acme", List.of(result)));
        return feed.samples("condition_firing");
    }

    private static String sample(String condition, String severity, int value) {
        return "condition_firing{condition=\"%s\",severity=\"%s\",watched=\"acme\"} %d"
                .formatted(condition, severity, value);
    }
}
