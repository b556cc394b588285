package io.quorumwatch.generate;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.alerting.AlertLabels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One alerting rule.
 *
 * @param key the heading in the runbook that it leads to
 * @param expression what fires, in PromQL
 * @param hold how long that must be so; zero for what the agent has held already
 * @param labels those that the series do not bring along
 * @param summary one line, in which {@code {{ $labels.x }}} stands for a label
 * @param description what it means
 */
record Alert(
        String key,
        String expression,
        Duration hold,
        SortedMap<String, String> labels,
        String summary,
        String description) {

    /** One for each condition, then those about what no condition can tell: that nobody judges. */
    static List<Alert> all(Scope scope) {
        List<Alert> alerts = new ArrayList<>();
        if (scope.isCompact()) {
            alerts.addAll(CompactAlerts.rules(scope));
        } else {
            ConditionAlert.all(scope).forEach(each -> alerts.addAll(each.alert().splitAtWarnings(scope.warningHold())));
        }
        alerts.addAll(unwatched());
        return alerts;
    }

    /** When there is no agent to say what is wrong, or it has nothing to go by. */
    static List<Alert> unwatched() {
        return List.of(
                new Alert(
                        "agent-absent",
                        "absent(quorumwatch_info)",
                        Duration.ofMinutes(2),
                        labels(Severity.PAGE, ClusterConfig.AGENT),
                        "No Quorumwatch agent is being scraped",
                        "Prometheus has no metrics from any agent, so no other Quorumwatch rule can fire. Start the"
                                + " agent or fix the scrape configuration."),
                new Alert(
                        "agent-down",
                        "up == 0 and on (job, instance) last_over_time(quorumwatch_info[1d]) and on () quorumwatch_info",
                        Duration.ofMinutes(2),
                        labels(Severity.WARNING, ClusterConfig.AGENT),
                        "Quorumwatch agent {{ $labels.instance }} is down",
                        "Other agents are up, but clusters that only this agent covers are unmonitored. Check its"
                                + " process and network path."),
                new Alert(
                        "cluster-unwatched",
                        "count without (instance, pod) (" + RecordingRule.LAST_WATCHED.metric() + ")"
                                + " unless on (watched) quorumwatch_component_status unless on (watched) quorumwatch_fleet_replicas"
                                + " and on () quorumwatch_info",
                        Duration.ofMinutes(2),
                        labels(Severity.PAGE, null),
                        "{{ $labels.watched }}: The last agent that watched the cluster is down",
                        "No rule can fire for this cluster. Start its agent, or add the cluster to another one. If it was retired on"
                                + " purpose, silence this alert, which ends after a day."),
                new Alert(
                        "cluster-unjudged",
                        "max without (instance, pod, component, status)"
                                + " (quorumwatch_component_status{status!=\"ready\", watched!=\"" + ClusterConfig.AGENT
                                + "\"} unless ignoring (component, status) " + RecordingRule.CUT_OFF.metric() + ") == 1"
                                + " unless on (watched) " + RecordingRule.RETAINED.metric() + " == 1",
                        Duration.ofMinutes(5),
                        labels(Severity.WARNING, null),
                        "{{ $labels.watched }}: Cluster health is unknown",
                        "The cluster is not reported as ready, but no condition is firing: data is missing or stale."
                                + " See /health for the reason and /api/v1/blind-spots for missing inputs."),
                new Alert(
                        "fleet-split",
                        "count without (instance, pod) (quorumwatch_fleet_joined == 0 or quorumwatch_fleet_agents"
                                + " < ignoring (instance, pod) group_left () count without (instance, pod) (quorumwatch_fleet_agents))",
                        Duration.ofMinutes(5),
                        labels(Severity.WARNING, ClusterConfig.AGENT),
                        "The Quorumwatch fleet is split",
                        "Some running agents are not connected to the others. Monitoring continues, but notifications can be"
                                + " duplicated. Compare /api/v1/fleet on each agent, and check the fleet's ports and certificates."),
                new Alert(
                        "fleet-config-mismatch",
                        "max without (instance, pod) (quorumwatch_fleet_config_mismatches) > 0",
                        Duration.ofMinutes(15),
                        labels(Severity.WARNING, ClusterConfig.AGENT),
                        "Quorumwatch agents have different configurations",
                        "A rollout is incomplete or a reload failed. /api/v1/fleet lists the agents that differ."),
                new Alert(
                        "fleet-agent-cut-off",
                        "count without (watched) (" + RecordingRule.CUT_OFF.metric() + ")",
                        Duration.ofMinutes(5),
                        labels(Severity.WARNING, ClusterConfig.AGENT),
                        "Quorumwatch agent {{ $labels.instance }} is cut off",
                        "This agent cannot reach members that another agent can, so its results for their clusters are ignored."
                                + " Check its network path and credentials."),
                new Alert(
                        "fleet-cluster-unwatched",
                        "max without (instance, pod) (quorumwatch_fleet_replicas)"
                                + " unless ignoring (instance, pod) quorumwatch_fleet_cluster_ready",
                        Duration.ofMinutes(2),
                        labels(Severity.PAGE, null),
                        "{{ $labels.watched }}: No scraped agent watches the cluster",
                        "No rule can fire for this cluster. Either every agent that has it configured is down, or Prometheus does not"
                                + " scrape its agents. /api/v1/fleet lists the assignments."));
    }

    private static SortedMap<String, String> labels(Severity severity, @Nullable String watched) {
        SortedMap<String, String> labels = new TreeMap<>();
        labels.put("severity", severity.word());
        labels.put("audience", Audience.ON_CALL.word());
        if (watched != null) {
            labels.put("watched", watched);
        }
        return labels;
    }

    /** The rule of a condition itself or, if warnings must wait, one for them and one for the other severities. */
    List<Alert> splitAtWarnings(Duration warningHold) {
        if (warningHold.isZero()) {
            return List.of(this);
        }
        SortedMap<String, String> warning = new TreeMap<>(labels);
        warning.put("severity", Severity.WARNING.word());
        return List.of(selecting("!=", Duration.ZERO, labels), selecting("=", warningHold, warning));
    }

    private Alert selecting(String comparison, Duration pending, SortedMap<String, String> own) {
        String selector = expression.replaceFirst("}$", ", severity" + comparison + "\"warning\"}");
        return new Alert(key, selector, pending, own, summary, description);
    }

    /** As Prometheus' users expect an alert to be called: {@code QuorumwatchLeaderAbsent}. */
    String name() {
        StringBuilder name = new StringBuilder("Quorumwatch");
        Arrays.stream(key.split("-"))
                .forEach(word -> name.append(word.substring(0, 1).toUpperCase(Locale.ROOT))
                        .append(word.substring(1)));
        return name.toString();
    }

    /** What a person reads; with a link where it is known where the runbook is. */
    Map<String, String> annotations(@Nullable String runbook) {
        Map<String, String> annotations = new LinkedHashMap<>();
        annotations.put("summary", summary);
        annotations.put("description", description);
        if (runbook != null) {
            annotations.put(
                    "runbook_url",
                    runbook + "#" + (key.equals(CompactAlerts.KEY) ? CompactAlerts.CONDITION_LABEL : key));
        }
        return annotations;
    }

    /** As it stands in a file of rules. */
    Map<String, Object> rule(@Nullable String runbook, AlertLabels shared) {
        Map<String, Object> rule = new Fields().and("alert", name()).and("expr", expression);
        if (!hold.isZero()) {
            rule.put("for", DurationText.format(hold));
        }
        SortedMap<String, String> mapped = new TreeMap<>(labels);
        if (!shared.severities().isEmpty()) {
            mapped.compute("severity", (name, own) -> own == null ? severityTemplate(shared) : shared.severity(own));
        }
        rule.put("labels", mapped);
        rule.put("annotations", annotations(runbook));
        return rule;
    }

    /** Maps the severity of the series. Prometheus identifies an alert by the result, so it outlasts a change that gives the same value. */
    private static String severityTemplate(AlertLabels shared) {
        return shared.severities().entrySet().stream()
                .map(each -> "if eq $labels.severity \"" + each.getKey() + "\" }}" + each.getValue() + "{{ else")
                .collect(Collectors.joining(" ", "{{ ", " }}{{ $labels.severity }}{{ end }}"));
    }
}
