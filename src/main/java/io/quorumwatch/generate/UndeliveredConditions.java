package io.quorumwatch.generate;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The recording rules that select the firing conditions which no agent delivers to Alertmanager. An agent without the metric delivers
 * nothing. The agent's own conditions have no such series, and so are always selected.
 */
final class UndeliveredConditions {

    /** As {@link RecordingRule#ALERTING}, with the label {@code audience}. */
    static final String METRIC = "quorumwatch:condition_firing:undelivered";

    /** Recorded in step with {@link RecordingRule#TRUSTED}, so that both are retained equally long while an agent restarts. */
    private static final String DELIVERING = "quorumwatch:alertmanager_delivering:max";

    private UndeliveredConditions() {}

    /** Returns the rules in evaluation order. */
    static List<Map<String, Object>> rules(Scope scope) {
        String undelivered = withAudience(scope) + "\nunless ignoring (condition, severity) last_over_time("
                + DELIVERING + "[3m]) == 1";
        return List.of(
                new Fields()
                        .and("record", DELIVERING)
                        .and("expr", "max without (instance, pod) (quorumwatch_alertmanager_delivering)"),
                new Fields().and("record", METRIC).and("expr", undelivered));
    }

    /** The series have no audience. The label first holds {@code CLUSTER/CONDITION}, which the first matching pattern replaces. */
    private static String withAudience(Scope scope) {
        Map<Audience, List<String>> exceptions = new TreeMap<>();
        Map<Audience, List<String>> usual = new TreeMap<>();
        Map<String, List<RuleSet>> conditions = scope.byCondition();
        Condition.keys().forEach(key -> conditions.putIfAbsent(key, List.of()));
        conditions.forEach((key, users) -> {
            Audience first = users.isEmpty()
                    ? Catalogue.DEFAULT.require(key).audience()
                    : users.get(0).spec(key).audience();
            usual.computeIfAbsent(first, absent -> new ArrayList<>()).add(".*/" + key);
            for (RuleSet rules : scope.isConfigured() ? users : List.<RuleSet>of()) {
                Audience own = rules.spec(key).audience();
                if (own != first) {
                    rules.names()
                            .forEach(name -> exceptions
                                    .computeIfAbsent(own, absent -> new ArrayList<>())
                                    .add(name.replace(".", "[.]") + "/" + key));
                }
            }
        });
        usual.remove(Audience.ON_CALL);

        String expression =
                "label_join(" + RecordingRule.ALERTING.metric() + ", \"audience\", \"/\", \"watched\", \"condition\")";
        for (Map<Audience, List<String>> patterns :
                List.of(exceptions, usual, Map.of(Audience.ON_CALL, List.of(".*/.*")))) {
            for (Map.Entry<Audience, List<String>> each : patterns.entrySet()) {
                expression = String.format(
                        Locale.ROOT,
                        "label_replace(%s,\n  \"audience\", \"%s\", \"audience\", \"%s\")",
                        expression,
                        each.getKey().word(),
                        String.join("|", each.getValue()));
            }
        }
        return expression;
    }
}
