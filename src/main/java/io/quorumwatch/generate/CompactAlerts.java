package io.quorumwatch.generate;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.notify.AlertText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One rule in place of those for the single conditions, for an agent that notifies Alertmanager itself. The outage keeps its own rule,
 * because it is routed and inhibited differently.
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
                .forEach(each -> rules.addAll(each.alert().splitAtWarnings(scope.warningHold())));
        SortedMap<String, String> labels = new TreeMap<>(Map.of("audience", audienceTemplate(scope)));
        putWhereSet(labels, ConditionAlert.OUTAGE, "true", singles);
        putWhereSet(labels, ConditionAlert.DATA_RISK, CONDITION_LABEL, singles);
        rules.addAll(anyCondition(scope, labels).splitAtWarnings(scope.warningHold()));
        return rules;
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
                RecordingRule.ALERTING.metric() + "{condition!=\"" + OUTAGE + "\"}",
                Duration.ZERO,
                labels,
                ConditionAlert.CLUSTER_LABEL + ": " + CONDITION_LABEL + ConditionAlert.SUBJECTS,
                "The agent's " + AlertText.ALERT_NAME
                        + " alert has the cause, unless it could not be sent. The next step is in the agent's runbook: "
                        + step);
    }

    /** The series have no audience, so the rule derives it from the condition and, where clusters differ, from the cluster. */
    private static String audienceTemplate(Scope scope) {
        Map<Audience, List<String>> exceptions = new TreeMap<>();
        Map<Audience, List<String>> usual = new TreeMap<>();
        Map<String, List<RuleSet>> conditions = scope.byCondition();
        Condition.keys().forEach(key -> conditions.putIfAbsent(key, List.of()));
        conditions.forEach((key, users) -> {
            Audience first = users.isEmpty()
                    ? Catalogue.DEFAULT.require(key).audience()
                    : users.get(0).spec(key).audience();
            usual.computeIfAbsent(first, absent -> new ArrayList<>()).add(key);
            for (RuleSet rules : scope.isConfigured() ? users : List.<RuleSet>of()) {
                Audience own = rules.spec(key).audience();
                if (own != first) {
                    rules.names()
                            .forEach(name -> exceptions
                                    .computeIfAbsent(own, absent -> new ArrayList<>())
                                    .add(name + "/" + key));
                }
            }
        });
        usual.remove(Audience.ON_CALL);
        String branches = branches(exceptions, "(printf \"%s/%s\" $labels.watched $labels.condition)")
                + branches(usual, "$labels.condition");
        String onCall = Audience.ON_CALL.word();
        return branches.isEmpty() ? onCall : "{{ " + branches + "}}" + onCall + "{{ end }}";
    }

    private static String branches(Map<Audience, List<String>> values, String subject) {
        return values.entrySet().stream()
                .map(each -> "if eq " + subject + " \"" + String.join("\" \"", each.getValue()) + "\" }}"
                        + each.getKey().word() + "{{ else ")
                .collect(Collectors.joining());
    }
}
