package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Programs;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Evaluates the generated rules and panels with promtool, on synthetic series of two agents. {@link FleetScenario} has the notation. */
class FleetRulesIT {

    @TempDir
    private Path directory;

    @Test
    void eachFaultAlertsOnceAndOnlyWhileItLasts() throws IOException {
        List<FleetScenario> scenarios = List.of(
                fleet("replicas-agree", ".PPP..", "..PPP.", ".PPPP."),
                fleet("highest-severity-wins", ".WPCC.", ".WWPC.", ".WPCC."),
                fleet("healthy-move", "...______", "__tt.....", "........."),
                fleet("move-during-incident", "PP____", "_ttPP.", "PPPPP."),
                fleet("owner-killed", "P_____", "__t?PP", "PPPPPP"),
                fleet("new-owner-resolves", "PP___", "_tP..", "PPP.."),
                fleet("resolved-stays-resolved", "P____", "P._?.", "P...."),
                fleet("move-during-maintenance", "MM___", "_ttMP", "....P"),
                fleet("cut-off", ".XXXXXXXX.", "..........", ".........."),
                fleet("cut-off-then-killed", ".XX__", "...__", "....."),
                fleet("cut-off-from-fleet-too", ".UUUUUUUP.", "..........", ".........."),
                fleet("cut-off-from-one-member", ".DDP.", ".....", "....."),
                fleet("cut-off-while-member-restarts", ".UUUU", "..d..", "....."),
                fleet("cut-off-and-real-fault", ".XXXX", "..WP.", "..WP."),
                fleet("cut-off-and-replica-killed", ".UUU", "..__", "..PP"),
                fleet("unready-replica-is-no-witness", ".UU", "_tt", ".PP"),
                fleet("real-outage", ".UUP.", ".UUP.", ".PPP."),
                fleet("real-member-failure", ".DD.", ".dD.", ".PP."),
                independent("restart-beside-other-agent", "P____", ".....", "PPPP."),
                independent("restart-after-recovery", "P.__.", "_____", "P...."),
                independent("no-second-opinion", ".UU", "...", ".PP"));

        verify(
                scenarios,
                scenarios.stream().flatMap(each -> each.expectations().stream()).toList());
    }

    /** The agent a0 goes away after one step, and a1 stays or goes with it. */
    @ParameterizedTest
    @CsvSource({
        "'1 stale', '1x9', '_', QuorumwatchClusterUnwatched",
        "'1 stale _ 1x9', '1x9', '_', ''",
        "'1x9', '1x9', '_', ''",
        "'1 stale', '1x9', '_ _ 0x9', ''",
        "'1 stale', '1 stale', '_', QuorumwatchAgentAbsent"
    })
    void aClusterPagesOnceWhenItsLastAgentIsGone(String first, String second, String takeover, String page)
            throws IOException {
        String cluster =
                "quorumwatch_component_status{job='agents', instance='%s', watched='kv', component='service', status='not_ready'}";
        List<Fields> series = Map.of(
                        "quorumwatch_info{job='agents', instance='a0'}",
                        first,
                        "quorumwatch_info{job='agents', instance='a1'}",
                        second,
                        cluster.formatted("a0"),
                        "0 stale",
                        cluster.formatted("a1"),
                        takeover)
                .entrySet()
                .stream()
                .map(each -> new Fields().and("series", each.getKey()).and("values", each.getValue()))
                .toList();
        Fields expected = new Fields()
                .and("expr", "count by (alertname) (ALERTS{alertstate='firing', severity='page'})")
                .and("eval_time", "300s")
                .and(
                        "exp_samples",
                        page.isEmpty()
                                ? List.of()
                                : List.of(Map.of("labels", "{alertname='" + page + "'}", "value", 1)));

        evaluate(series, List.of(expected));
    }

    @ParameterizedTest
    @CsvSource({"qw-0, eu, 0", "qw-1, eu, 1", "qw-0, us, 1"})
    void aPodThatReturnsWithoutAClusterHasRemovedIt(String returning, String site, int pages) throws IOException {
        String first = "job='agents', instance='a0', pod='qw-0', site='eu'";
        List<Fields> series = Map.of(
                        "quorumwatch_info{" + first + "}",
                        "1 stale",
                        "quorumwatch_component_status{" + first
                                + ", watched='kv', component='service', status='ready'}",
                        "1 stale",
                        "quorumwatch_info{job='agents', instance='a1', version='1', agent='b', node='other', pod='"
                                + returning + "', site='" + site + "'}",
                        "_ _ 1x9")
                .entrySet()
                .stream()
                .map(each -> new Fields().and("series", each.getKey()).and("values", each.getValue()))
                .toList();
        Fields expected = new Fields()
                .and("expr", "count(ALERTS{alertstate='firing', alertname='QuorumwatchClusterUnwatched'}) or vector(0)")
                .and("eval_time", "300s")
                .and("exp_samples", List.of(Map.of("labels", "{}", "value", pages)));

        evaluate(series, List.of(expected));
    }

    @Test
    void panelsCountEachClusterOnceAndIgnoreUntrustedAgents() throws IOException {
        verify(
                List.of(
                        fleet("failed", "P", "W", ""),
                        fleet("cut", "X", ".", ""),
                        fleet("moving", ".", "t", ""),
                        fleet("new", "_", "t", "")),
                List.of(
                        panel("Clusters with an open incident", Map.of("{}", 1)),
                        panel(
                                "Firing conditions",
                                Map.of("{watched='failed', condition='quorum-lost', severity='page'}", 3)),
                        panel(
                                "Health",
                                Map.of(
                                        "{watched='failed'}",
                                        2,
                                        "{watched='cut'}",
                                        0,
                                        "{watched='moving'}",
                                        0,
                                        "{watched='new'}",
                                        2)),
                        panel("Clusters by number of agents", Map.of("{agents='2'}", 4))));
    }

    private static FleetScenario fleet(String name, String first, String second, String alerts) {
        return new FleetScenario(name, true, List.of(first, second), alerts);
    }

    private static FleetScenario independent(String name, String first, String second, String alerts) {
        return new FleetScenario(name, false, List.of(first, second), alerts);
    }

    private static Fields panel(String title, Map<String, Integer> samples) {
        String query = PanelLibrary.BUILT_IN
                .all()
                .filter(panel -> panel.title().equals(title))
                .flatMap(panel -> panel.queries().stream().map(Panel.Query::expr))
                .findFirst()
                .orElseThrow();
        List<Fields> expected = samples.entrySet().stream()
                .map(sample -> new Fields().and("labels", sample.getKey()).and("value", sample.getValue()))
                .toList();
        return new Fields().and("expr", query).and("eval_time", "0s").and("exp_samples", expected);
    }

    private void verify(List<FleetScenario> scenarios, List<Fields> expectations) throws IOException {
        evaluate(scenarios.stream().flatMap(each -> each.series().stream()).toList(), expectations);
    }

    private void evaluate(List<Fields> series, List<Fields> expectations) throws IOException {
        String step = FleetScenario.STEP_SECONDS + "s";
        Fields test =
                new Fields().and("interval", step).and("input_series", series).and("promql_expr_test", expectations);
        // The default labels would not tell a page from a critical alert.
        Files.writeString(
                directory.resolve("rules.yaml"), AlertRules.yaml(Scope.builtIn().withoutSeverityLabels(), null));
        Files.writeString(
                directory.resolve("tests.json"),
                Json.encode(Map.of(
                        "rule_files", List.of("rules.yaml"), "evaluation_interval", step, "tests", List.of(test))));
        List<String> command = List.of(Programs.require("promtool").toString(), "test", "rules", "tests.json");
        try (ChildProcess promtool = ChildProcess.start("promtool", directory, Map.of(), command)) {
            assertThat(promtool.awaitSuccess(Waiting.LIMIT)).anyMatch(line -> line.contains("SUCCESS"));
        }
    }
}
