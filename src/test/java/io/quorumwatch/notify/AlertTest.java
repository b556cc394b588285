package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.Agents;
import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertTest {

    private static final IncidentCondition DOWN = firing("member-down", Severity.PAGE);
    private static final IncidentCondition LOGINS = firing("logins-rejected", Severity.WARNING);

    @TempDir
    private Path directory;

    @Test
    void eachAudienceGetsItsOwnConditionCauseAndConfiguredThreshold() throws Exception {
        List<Rendered> alerts = alerts(DOWN, LOGINS);

        assertThat(alerts)
                .extracting(alert ->
                        alert.labels().get("audience") + " " + alert.labels().get("severity"))
                .containsExactly("on-call page", "security warning");
        assertThat(alerts.get(0).annotations()).containsEntry("next", "Start m1");
        assertThat(alerts.get(0).annotations().get("summary"))
                .contains("m1 is down or unreachable")
                .doesNotContain("logins");
        assertThat(alerts.get(0).annotations().get("description")).contains("8").doesNotContain("3");
        assertThat(alerts.get(1).annotations())
                .containsEntry("summary", "kv: m1 rejects logins.")
                .containsEntry("conditions", "logins-rejected")
                .containsEntry("description", "More than 20 logins were rejected.")
                .containsEntry("next", "Review the audit log");
    }

    @Test
    void anUndefinedConditionGoesToOnCall() throws Exception {
        assertThat(alerts(firing("removed-rule", Severity.PAGE)))
                .singleElement()
                .satisfies(alert -> assertThat(alert.labels()).containsEntry("audience", "on-call"));
    }

    private record Rendered(Map<String, String> labels, Map<String, String> annotations) {}

    private List<Rendered> alerts(IncidentCondition... conditions) throws Exception {
        assertThat(Files.writeString(directory.resolve("mine.yaml"), """
                extends: etcd
                signals: {rejected: [{metrics: [logins_rejected]}]}
                rules:
                  logins-rejected:
                    concern: member
                    audience: security
                    value: rejected
                    above: 5
                    summary: "{member} rejects logins"
                    description: "More than {threshold} logins were rejected."
                """)).exists();
        ClusterConfig cluster = Agents.loadConfig(Files.writeString(directory.resolve("config.yaml"), """
                profile-files: [mine.yaml]
                clusters:
                  - name: kv
                    profile: mine
                    members: [{name: m1, metrics: "http://m1.invalid:2379"}]
                    thresholds: {failed-scrapes: 8, logins-rejected: {above: 20}}
                """))
                .clusters()
                .get(0);
        Incident incident = new Incident(
                "kv",
                "kv-1",
                IncidentState.OPENED,
                Trouble.START,
                Trouble.START,
                null,
                Severity.PAGE,
                List.of(conditions),
                List.of(cause(DOWN, "Start m1"), cause(LOGINS, "Review the audit log")));
        ClusterContext context =
                ClusterContext.of("kv", "kv", Profiles.load().profile(cluster).plan(cluster), null, null);
        AlertRules rules = new AlertRules(
                ReceiverFactory.create("r", ReceiverConfig.of(Kind.ALERTMANAGER, "http://am.test", null)),
                incident,
                context,
                false,
                null);
        return Stream.of(Audience.values())
                .flatMap(audience -> Stream.ofNullable(rules.next(Channel.of(audience), null)))
                .map(alert -> new Rendered(AlertText.labels(alert), AlertText.annotations(alert, context)))
                .toList();
    }

    private static IncidentCondition firing(String key, Severity severity) {
        return new IncidentCondition(key, "m1", severity, Trouble.START, true, null);
    }

    private static RankedCause cause(IncidentCondition explained, String next) {
        return new RankedCause(
                explained.condition(),
                Likelihood.LIKELY,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                next,
                List.of(explained.condition()),
                false);
    }
}
