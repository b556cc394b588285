package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.incident.diagnosis.CauseGuide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @Test
    void everyAlertHasAStep() {
        for (RuleSet rules : Scope.builtIn().ruleSets()) {
            rules.plan()
                    .enabled()
                    .forEach(condition -> assertThat(CauseGuide.firstStep(rules.plan(), condition.key()))
                            .as(condition.key())
                            .isNotBlank()
                            .doesNotContain("{member}", "{detail."));
        }
    }

    /** etcd's NOSPACE alarm must not be disarmed while its data is in doubt. */
    @ParameterizedTest
    @CsvSource({
        "QuorumwatchHistoryLost, stop the clients that write",
        "QuorumwatchDatabaseFull, Check that the disks have room",
        "QuorumwatchApplyStalled, and look for errors"
    })
    void aRemedyWithAlternativesGivesOnlyWhatIsSafeWithoutEvidence(String alert, String step) {
        assertThat(rule(AlertRules.yaml(Scope.builtIn(), null), alert)
                        .at("/annotations/description")
                        .asText())
                .contains(step)
                .doesNotContain("alarm disarm", "restore a backup");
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
