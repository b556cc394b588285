package io.quorumwatch.generate;

import io.quorumwatch.catalogue.Condition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One rule in place of those for the single conditions, for an agent that notifies Alertmanager itself. The outage keeps its own rule,
 * because it is routed differently. Both fire only for {@link UndeliveredConditions}.
 */
final class CompactAlerts {

    static final String KEY = "condition-firing";
    static final String CONDITION_LABEL = "{{ $labels.condition }}";

    private static final String OUTAGE = Condition.CLUSTER_NOT_READY.key();

    private CompactAlerts() {}

    /** Returns the rules for all conditions. */
    static List<Alert> rules(Scope scope) {
        List<Alert> rules = new ArrayList<>();
        List<ConditionAlert> singles = ConditionAlert.all(scope);
        singles.stream()
                .filter(each -> each.condition().equals(OUTAGE))
                .forEach(each -> rules.addAll(ifUndelivered(each.alert()).splitAtWarnings(scope.warningHold())));
        SortedMap<String, String> labels = new TreeMap<>();
        putWhereSet(labels, ConditionAlert.OUTAGE, "true", singles);
        putWhereSet(labels, ConditionAlert.DATA_RISK, CONDITION_LABEL, singles);
        rules.addAll(anyCondition(scope, labels).splitAtWarnings(scope.warningHold()));
        return rules;
    }

    private static Alert ifUndelivered(Alert single) {
        return new Alert(
                single.key(),
                single.expression().replace(RecordingRule.ALERTING.metric(), UndeliveredConditions.METRIC),
                single.hold(),
                single.labels(),
                single.summary(),
                single.description());
    }

    /** Gives the label to the conditions whose single rules have it. Prometheus drops it from the others, where its value is empty. */
    private static void putWhereSet(
            Map<String, String> labels, String name, String value, List<ConditionAlert> singles) {
        String conditions = singles.stream()
                .filter(each -> each.alert().labels().containsKey(name)
                        && !each.condition().equals(OUTAGE))
                .map(each -> " \"" + each.condition() + "\"")
                .distinct()
                .collect(Collectors.joining());
        if (!conditions.isEmpty()) {
            labels.put(name, "{{ if eq $labels.condition" + conditions + " }}" + value + "{{ end }}");
        }
    }

    /** Returns the alert that the compact rules raise in place of this one. */
    static ConditionAlert inPlaceOf(ConditionAlert single, Scope scope) {
        if (single.condition().equals(OUTAGE)) {
            return single;
        }
        SortedMap<String, String> labels = new TreeMap<>(single.alert().labels());
        labels.remove("variant");
        return new ConditionAlert(anyCondition(scope, labels), single.condition(), single.cluster(), single.severity());
    }

    private static Alert anyCondition(Scope scope, SortedMap<String, String> labels) {
        String step = scope.externalUrl() + "/runbook/" + ConditionAlert.CLUSTER_LABEL + "#" + CONDITION_LABEL;
        return new Alert(
                KEY,
                UndeliveredConditions.METRIC + "{condition!=\"" + OUTAGE + "\"}",
                Duration.ZERO,
                labels,
                ConditionAlert.CLUSTER_LABEL + ": " + CONDITION_LABEL + ConditionAlert.SUBJECTS,
                "The next step is in the agent's runbook: " + step);
    }
}
