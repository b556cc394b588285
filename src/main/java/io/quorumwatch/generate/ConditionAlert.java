package io.quorumwatch.generate;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.CauseGuide;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The alerting rule of a condition. Clusters whose text differs get separate rules, so that each alert quotes its own thresholds.
 *
 * @param cluster a cluster that the rule matches, for the generated tests
 * @param severity the highest severity of the condition
 */
record ConditionAlert(Alert alert, String condition, String cluster, Severity severity) {

    /** Writes literal opening braces in a Prometheus template. */
    static final String LITERAL_BRACES = "{{ \"{{\" }}";

    /**
     * Lists the affected members in a summary, as " (a, b)". They are not labels, because an alert whose labels change is resolved and
     * raised again. The list is empty for a cluster-wide condition, and for an agent that does not export the subjects.
     */
    static final String SUBJECTS = "{{ with printf \"max by (subject) (" + RecordingRule.SUBJECTS.metric()
            + "{job=%q, watched=%q, condition=%q})\" $labels.job $labels.watched $labels.condition | query | sortByLabel \"subject\" }}"
            + " ({{ range $i, $s := . }}{{ if $i }}, {{ end }}{{ $s.Labels.subject }}{{ end }}){{ end }}";

    static final String CLUSTER_LABEL = "{{ $labels.watched }}";

    static final String OUTAGE = "outage";
    static final String DATA_RISK = "data_risk";

    private record Text(String summary, String description, Audience audience, Severity severity) {}

    static List<ConditionAlert> all(Scope scope) {
        List<ConditionAlert> alerts = new ArrayList<>();
        Map<String, List<RuleSet>> conditions = scope.byCondition();
        if (scope.isConfigured()) {
            conditions.forEach((key, users) -> alerts.addAll(perCluster(key, users)));
        } else {
            // A configuration can enable any built-in condition.
            Condition.keys().forEach(key -> conditions.putIfAbsent(key, List.of()));
            conditions.forEach((key, users) -> alerts.add(forAnyCluster(key, users)));
        }
        return alerts;
    }

    ConditionAlert withSeverity(Severity other) {
        return new ConditionAlert(alert, condition, cluster, other);
    }

    /** The most common variant matches by exclusion, so that clusters added later still alert. */
    private static List<ConditionAlert> perCluster(String key, List<RuleSet> users) {
        Map<Text, List<String>> variants = RuleSet.variants(users, rules -> List.of(text(key, rules)));
        List<String> common = Collections.max(variants.values(), Comparator.comparingInt(List::size));
        List<String> others = variants.values().stream()
                .filter(names -> !names.equals(common))
                .flatMap(List::stream)
                .toList();
        List<ConditionAlert> alerts = new ArrayList<>();
        variants.forEach((text, names) -> alerts.add(of(
                key,
                text,
                grouping(key, users, users),
                names.equals(common) ? matcher("!~", others) : matcher("=~", names),
                names.get(0))));
        return alerts;
    }

    /** The metric does not name the profile. Where profiles differ, a built-in condition has generic text, and a rule that of each profile. */
    private static ConditionAlert forAnyCluster(String key, List<RuleSet> users) {
        Map<String, List<String>> variants = RuleSet.variants(users, rules -> List.of(advice(key, rules, "")));
        boolean uniform =
                RuleSet.variants(users, rules -> List.of(text(key, rules))).size() == 1;
        boolean builtIn = Condition.keys().contains(key);
        RuleSet generic = new RuleSet(List.of(), CauseGuide.examplePlan(Catalogue.DEFAULT, Scope.CLUSTER));
        RuleSet rules = uniform || !builtIn ? users.get(0) : generic;
        String note =
                rules.limits(key).isEmpty() ? "" : " This text quotes default thresholds; the cluster's may differ.";
        String advice = builtIn || variants.size() == 1
                ? advice(key, rules, note)
                : variants.entrySet().stream()
                        .map(variant -> "For " + String.join(", ", variant.getValue()) + ": " + variant.getKey())
                        .collect(Collectors.joining(" ", "", note));
        return of(key, text(key, rules, advice), grouping(key, builtIn ? List.of(generic) : users, users), "", "acme");
    }

    /** The description, the note and the first step. */
    private static String advice(String key, RuleSet rules, String note) {
        return sentences(rules.plan().text().description(key, null) + note, CauseGuide.firstStep(rules.plan(), key));
    }

    private static Text text(String key, RuleSet rules) {
        return text(key, rules, advice(key, rules, ""));
    }

    private static Text text(String key, RuleSet rules, String advice) {
        return new Text(
                rules.plan().text().summary(key, null),
                sentences(advice, rules.whereToLook()),
                rules.spec(key).audience(),
                rules.spec(key).loudest());
    }

    private static String sentences(String... parts) {
        return Stream.of(parts)
                .filter(part -> !part.isBlank())
                .map(RunbookPage::sentence)
                .collect(Collectors.joining(" "));
    }

    private static ConditionAlert of(
            String key, Text text, Map<String, String> grouping, String matcher, String cluster) {
        TreeMap<String, String> labels =
                new TreeMap<>(Map.of("audience", text.audience().word()));
        labels.putAll(grouping);
        if (matcher.contains("=~")) {
            labels.put("variant", cluster); // promtool rejects two rules with the same name and labels.
        }
        Alert alert = new Alert(
                key,
                RecordingRule.ALERTING.metric() + "{condition=\"" + key + "\"" + matcher + "}",
                Duration.ZERO,
                labels,
                CLUSTER_LABEL + ": " + template(text.summary()) + SUBJECTS,
                template(text.description()));
        return new ConditionAlert(alert, key, cluster, text.severity());
    }

    /**
     * Returns the labels by which the pager's route groups. A symptom of an outage can fire just before the outage's own rule, so it shares
     * that group.
     *
     * @param deciding the rule sets that must all take the condition for an outage
     */
    private static Map<String, String> grouping(String key, List<RuleSet> deciding, List<RuleSet> users) {
        Map<String, String> labels = new TreeMap<>();
        if (key.equals(Condition.CLUSTER_NOT_READY.key())
                || deciding.stream().allMatch(each -> each.plan().availability(key) != Availability.AFFECTED)) {
            labels.put(OUTAGE, "true");
        }
        if (users.stream().anyMatch(each -> Runbook.of(each.plan().catalogue()).threatensData(key))) {
            labels.put(DATA_RISK, key);
        }
        return labels;
    }

    private static String matcher(String operator, List<String> clusters) {
        return clusters.isEmpty()
                ? ""
                : ", watched" + operator + "\"" + String.join("|", clusters).replace(".", "[.]") + "\"";
    }

    private static String template(String text) {
        return text.replace("{{", LITERAL_BRACES).replace(Scope.CLUSTER, CLUSTER_LABEL);
    }
}
