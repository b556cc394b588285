package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.incident.diagnosis.CauseGuide;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class AlertRulesTest {

    private static JsonNode rules(String file) {
        return new ObjectMapper().<JsonNode>valueToTree(new Yaml().load(file)).at("/groups/0/rules");
    }

    private static JsonNode rule(String file, String alert) {
        for (JsonNode rule : rules(file)) {
            if (rule.path("alert").asText().equals(alert)) {
                return rule;
            }
        }
        throw new AssertionError("there is no " + alert);
    }

    @Test
    void everyConditionHasItsAlert() {
        assertThat(rules(AlertRules.yaml(Scope.builtIn(), null)).findValuesAsText("expr"))
                .asString()
                .contains(Condition.keys().stream()
                        .map(key -> "{condition=\"" + key + "\"}")
                        .toArray(String[]::new));
    }

    /** The listed ones have no step that is safe without the incident's evidence, so their alerts only refer to {@code explain}. */
    @Test
    void noFurtherConditionLacksAStep() {
        Set<String> lacking = new TreeSet<>();
        Scope.builtIn().byCondition().forEach((condition, users) -> {
            if (users.stream().anyMatch(rules -> CauseGuide.firstStep(rules.plan(), condition) == null)) {
                lacking.add(condition);
            }
        });

        assertThat(lacking).isSubsetOf("""
                apply-stalled corruption-alarm database-full database-quota-low history-lost own-cluster postgres-stopped revision-diverged""".split("\\s"));
    }

    @Test
    void aRuleOfSeveralProfilesHasTheStepOfEach() {
        assertThat(rule(AlertRules.yaml(Scope.builtIn(), null), "QuorumwatchAutopilotUnhealthy")
                        .at("/annotations/description")
                        .asText())
                .containsSubsequence("For consul:", "For nomad:", "nomad operator", "For vault:", "vault operator");
    }

    @Test
    void whatTheAgentHasHeldIsNotHeldAgain() {
        String file = AlertRules.yaml(Scope.builtIn(), null);
        assertThat(rule(file, "QuorumwatchLeaderAbsent").has("for")).isFalse();
        assertThat(rule(file, "QuorumwatchAgentAbsent").path("for").asText()).isEqualTo("2m");
    }

    @Test
    void anAlertLeadsToItsSectionWhereTheRunbookIsPublished() {
        assertThat(rule(AlertRules.yaml(Scope.builtIn(), "https://wiki.example/quorum"), "QuorumwatchLeaderAbsent")
                        .at("/annotations/runbook_url")
                        .asText())
                .isEqualTo("https://wiki.example/quorum#leader-absent");
        assertThat(AlertRules.yaml(Scope.builtIn(), null)).doesNotContain("runbook_url");
    }
}
