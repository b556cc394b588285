package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.cli.CliHarness;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfiguredScopeTest {

    private static final String CONFIG = "src/test/resources/generate/quorumwatch.yaml";

    @Test
    void eachClusterIsMatchedByOneRuleThatQuotesItsThreshold() throws IOException {
        assertThat(rules("QuorumwatchMemberDown"))
                .satisfiesExactly(
                        rule -> assertRule(rule, "watched=~\"kv[.]slow\"", "8"),
                        rule -> assertRule(rule, "watched!~\"kv[.]slow\"", "3"));
    }

    @Test
    void aCustomRuleGetsAnAlertWithItsOverrideAndRemedy() throws IOException {
        assertThat(rules("QuorumwatchQueueLong"))
                .satisfiesExactly(rule -> assertRule(
                        rule,
                        "{condition=\"queue-long\"}",
                        "More than 70 jobs wait in {{ \"{{\" }}queue}}. Add workers to {{ $labels.watched }}."));
    }

    @Test
    void theRunbookHasCustomRulesAndConfiguredPendingPeriods() {
        assertThat(generate("runbook"))
                .contains(
                        "### queue-long",
                        "Add workers",
                        "(kv.slow): warning after 20s, page after 1m30s",
                        "`failed-scrapes` 8")
                .doesNotContain("### round-stall");
    }

    @Test
    void theDashboardOmitsPanelsOfOtherSystems() {
        assertThat(generate("dashboards")).contains("quorumwatch_leaders").doesNotContain("quorumwatch_round");
    }

    private static void assertRule(JsonNode rule, String matcher, String description) {
        assertThat(rule.path("expr").asText()).contains(matcher);
        assertThat(rule.at("/annotations/description").asText()).contains(description);
    }

    private static List<JsonNode> rules(String name) throws IOException {
        String json = CliHarness.ofProgram()
                .run("generate", "rules", "--config", CONFIG, "--format", "json")
                .out();
        return new ObjectMapper()
                .readTree(json).findParents("alert").stream()
                        .filter(rule -> rule.path("alert").asText().equals(name))
                        .toList();
    }

    private static String generate(String what) {
        return CliHarness.ofProgram().run("generate", what, "--config", CONFIG).out();
    }
}
