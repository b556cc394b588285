package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.alerting.AlertLabels;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoverageTest {

    private final Coverage coverage = new Coverage(
            List.of(Simulation.plan("kv", Map.of("team", "storage")), Simulation.plan("lab", Map.of())),
            AlertLabels.NONE);

    /** The receiver at BAD fails, and the others work. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | alertmanagers: [BAD, GOOD]
        false | alertmanagers: [BAD], pagerduty: [KEY]
        false | slack: [BAD], pagerduty: [KEY]
        false | email: {smtp: 'bad.test:25', from: a@h, to: [b@h]}, pagerduty: [KEY]
        true  | slack: [BAD], pagerduty: [{routing-key: KEY, min-severity: warning}]
        true  | slack: [BAD, GOOD], pagerduty: [KEY]
        true  | slack: [BAD], alertmanagers: [GOOD]
        true  | webhooks: [{url: BAD, template: discord}], pagerduty: [KEY], slack: [GOOD]
        true  | email: {smtp: 'bad.test:25', from: a@h, to: [b@h]}, pagerduty: [KEY], webhooks: [{url: GOOD, template: teams}]
        false | slack: [BAD], pagerduty: [KEY], webhooks: [GOOD]
        true  | slack: [{url: BAD, match: {cluster: kv}}], pagerduty: [{routing-key: KEY, match: {labels: {team: storage}}}], webhooks: [{url: GOOD, template: teams}]
        true  | slack: [BAD], pagerduty: [{routing-key: KEY, match: {cluster: kv}}, {routing-key: KEY, match: {cluster: lab}}], webhooks: [{url: GOOD, template: teams}]
        false | slack: [BAD], pagerduty: [{routing-key: KEY, match: {cluster: kv}}], webhooks: [{url: GOOD, template: teams}]
        false | slack: [BAD], pagerduty: [{routing-key: KEY, match: {audience: security}}], webhooks: [{url: GOOD, template: teams}]
        false | slack: [BAD], pagerduty: [{routing-key: KEY, min-severity: critical}], webhooks: [{url: GOOD, template: teams}]
        false | slack: [BAD, GOOD]
        false | slack: [BAD], webhooks: [GOOD]
        false | webhooks: [BAD], pagerduty: [KEY]
        false | pagerduty: [{url: BAD, routing-key: KEY}, KEY], alertmanagers: [GOOD]
        """)
    void aReceiverIsCoveredOnlyIfItsPagesAndTheWarningOfItsFailureReachAPerson(boolean covered, String notify)
            throws InvalidConfigException {
        String yaml = notify.replace("BAD", "'https://bad.test/'")
                .replace("GOOD", "'https://good.test/'")
                .replace("KEY", "a".repeat(32));
        Map<Boolean, List<Receiver>> failing = ExampleAlerts.receivers(yaml).keySet().stream()
                .collect(Collectors.partitioningBy(each -> each.server().startsWith("bad.test")));

        assertThat(coverage.covers(failing.get(true).get(0), failing.get(false)))
                .isEqualTo(covered);
    }
}
