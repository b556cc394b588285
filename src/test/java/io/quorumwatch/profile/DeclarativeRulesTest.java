package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.ConditionText;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.InvalidConfigException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeclarativeRulesTest {

    private static final String PROFILE = """
            signals:
              x: {metrics: m_x}
              y: {metrics: m_y}
              leads: {metrics: m_leads}
              in-group: {metrics: m_leads, how: present}
              errors: {metrics: calls, how: sum, labels: {code: [500, 503]}, not-labels: {method: [watch, ""]}}
            restart: {start-time: started}
            logs: {upload-failed: {contains: upload failed}}
            limits: {depth: {default: 10}}
            rules:
            """;

    private static RuleLab lab(String rule) throws InvalidConfigException {
        return lab(rule, "");
    }

    private static RuleLab lab(String rule, String thresholds) throws InvalidConfigException {
        return new RuleLab(PROFILE + "  r: {" + rule + "}", thresholds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            value: x, above: 5                                | m_x 6       | warning
            value: x, above: 5                                | m_x 5       | ok
            value: x, below: -1e3                             | m_x -1001   | warning
            value: x, above: 250ms                            | m_x 0.3     | warning
            value: x, above: depth                            | m_x 11      | warning
            value: x, below: 5                                | m_y 1       | no-signal
            value: x, below: 5                                | m_x NaN     | no-signal
            value: {ratio: [x, y]}, above: 0.8                | m_x 9;m_y 10 | warning
            value: {ratio: [x, y]}, above: 0.8                | m_x 9;m_y 0 | ok
            value: {ratio: [x, y]}, above: 0.8                | m_x 9       | no-signal
            value: {difference: [x, y]}, above: 2             | m_x 9;m_y 6 | warning
            value: x, above: 5, keep-firing: true             | m_y 1       | no-signal
            value: x, above: 5, when: y                       | m_y 0       | ok
            value: x, above: 5, when: y                       | m_x 6       | no-signal
            value: x, above: 5, when: [{value: y, below: 3}]  | m_x 6;m_y 2 | warning
            value: x, above: 5, for: {page: 0s}, severity: critical | m_x 6 | critical
            """)
    void evaluates(String rule, String metrics, String expected) throws Exception {
        RuleLab lab = lab(rule);
        lab.scrape(2, second -> metrics);
        assertThat(lab.status("r")).isEqualTo(expected);
    }

    @Test
    void warnsPagesAndResolvesAfterItsPeriods() throws Exception {
        RuleLab lab = lab("value: x, above: 5, for: {warning: 10s, page: 20s, clear-after: 7s}");
        lab.scrape(10, second -> "m_x 6");
        assertThat(lab.status("r")).isEqualTo("pending");
        lab.scrape(10, second -> "m_x 6");
        assertThat(lab.status("r")).isEqualTo("warning");
        lab.scrape("m_x 6");
        lab.scrape(7, second -> "m_x 0");
        assertThat(lab.status("r")).isEqualTo("page");
        lab.scrape("m_x 0");
        assertThat(lab.status("r")).isEqualTo("ok");
    }

    @Test
    void selectsSeriesByLabel() throws Exception {
        RuleLab lab = lab("value: errors, above: 0");
        lab.scrape("""
                calls{code="500",method="get"} 1
                calls{code="503",method="put"} 2
                calls{code="200",method="get"} 4
                calls{code="500",method="watch"} 8
                calls{code="500"} 16""");
        assertThat(lab.verdict("r").number("value")).isEqualTo(3);
    }

    @Test
    void aRateIgnoresResetsAndTheJumpAtARestart() throws Exception {
        RuleLab lab = lab("value: {rate: x, window: 10s}, above: 2");
        lab.scrape(20, second -> "started 100;m_x " + (1000 + 2 * second));
        assertThat(lab.verdict("r").number("value")).isEqualTo(2);
        lab.scrape("started 100;m_x 0");
        lab.scrape("started 900;m_x 5000");
        assertThat(lab.status("r")).isEqualTo("ok");
        lab.scrape(10, second -> "started 900;m_x " + (5000 + 3 * second));
        assertThat(lab.status("r")).isEqualTo("warning");
    }

    @Test
    void aLowRateNeedsAFullWindow() throws Exception {
        RuleLab lab = lab("value: {rate: x, window: 10s}, below: 1");
        lab.scrape(10, second -> "m_x 1");
        assertThat(lab.status("r")).isEqualTo("needs-time");
        lab.scrape("m_x 1");
        assertThat(lab.status("r")).isEqualTo("warning");
    }

    @Test
    void anErrorRatioIsQuietWithoutTraffic() throws Exception {
        RuleLab lab = lab("value: {ratio: [{rate: x}, {rate: y}]}, above: 0.1");
        lab.scrape(5, second -> "m_x 50;m_y 60");
        assertThat(lab.status("r")).isEqualTo("ok");
        lab.scrape("m_x 55;m_y 80");
        assertThat(lab.verdict("r").number("value")).isEqualTo(0.25);
        assertThat(lab.status("r")).isEqualTo("warning");
    }

    @Test
    void aMemberThatStaysUnreadyIsNotifiedWithoutAnyRule() throws Exception {
        RuleLab lab = new RuleLab("signals: {unready: [{metrics: [m_x]}]}", "");
        lab.scrape(10, second -> "m_x 0");
        lab.scrape(140, second -> "m_x 1");
        assertThat(lab.status("member-unstable")).isEqualTo("ok");
        lab.scrape(40, second -> "m_x 1");
        assertThat(lab.status("member-unstable")).isEqualTo("warning");
    }

    @Test
    void anUnchangedSignalIsNotResolvedByAnAgentRestart() throws Exception {
        RuleLab lab = lab("value: {unchanged: x}, above: 30s");
        lab.scrape(40, second -> "m_x " + Math.min(second, 9));
        assertThat(lab.status("r")).isEqualTo("ok");
        lab.scrape("m_x 9");
        Instant since = lab.verdict("r").since();
        lab.restartAgent();
        lab.scrape(40, second -> "m_x 9");
        assertThat(lab.status("r")).isEqualTo("warning");
        assertThat(lab.verdict("r").since()).isEqualTo(since);
    }

    @Test
    void countsLogEventsWhileTheLogIsFollowed() throws Exception {
        RuleLab lab = lab("value: {count: upload-failed, window: 1m}, above: 1");
        assertThat(lab.blindSpot("r").remedy()).contains("log source");
        lab.logSource(EventKind.LOG_FOLLOWED);
        lab.log("first upload failed");
        assertThat(lab.status("r")).isEqualTo("ok");
        lab.log("second upload failed");
        lab.advance(59);
        assertThat(lab.status("r")).isEqualTo("warning");
        assertThat(lab.verdict("r").text("line")).isEqualTo("second upload failed");
        lab.advance(7);
        assertThat(lab.status("r")).isEqualTo("ok");
        lab.logSource(EventKind.LOG_LOST);
        assertThat(lab.status("r")).isEqualTo("no-signal");
    }

    @Test
    void aRuleCanAskForASecondOpinionAndBuiltInConditionsKeepTheirs() throws Exception {
        var plain = lab("value: x, above: 0").plan().catalogue();
        assertThat(plain.secondOpinion("r")).isFalse();
        assertThat(plain.secondOpinion("member-down")).isTrue();

        var declared = new RuleLab(PROFILE + """
                  r: {value: x, above: 0, second-opinion: true}
                  chain-stalled: {value: x, above: 0}
                conditions: {member-down: {second-opinion: false}, r: {warning: 1s}}
                """, "").plan().catalogue();
        assertThat(declared.secondOpinion("r")).isTrue();
        assertThat(declared.secondOpinion("chain-stalled")).isTrue();
        assertThat(declared.secondOpinion("member-down")).isFalse();
        assertThatThrownBy(() -> lab("value: x, above: 0, second-opinion: maybe"))
                .hasMessageContaining("second-opinion");
    }

    @Test
    void aBlindSpotNamesOnlyTheMissingMetric() throws Exception {
        RuleLab lab = lab("value: {ratio: [x, y]}, above: 1");
        lab.scrape(2, second -> "m_x 1");
        assertThat(lab.blindSpot("r").remedy()).contains("m_y").doesNotContain("m_x");
    }

    @ParameterizedTest
    @CsvSource({"false, 2, warning", "false, 30, pending", "true, 180, warning"})
    void onlyKeepFiringOutlastsALongOutageOfTheMember(boolean keep, int seconds, String expected) throws Exception {
        RuleLab lab = lab("value: x, above: 0, for: 5s, keep-firing: " + keep);
        lab.scrape(6, second -> "m_x 1");
        lab.advance(seconds);
        lab.heartbeat();
        lab.scrape("m_x 1");
        assertThat(lab.status("r")).isEqualTo(expected);
    }

    @Test
    void aLeaderRuleIsReportedForTheCluster() throws Exception {
        RuleLab lab = lab("value: x, above: 0, scope: leader, concern: raft");
        lab.scrape("m_x 1;m_leads 0");
        assertThat(lab.verdict("r").state()).isEqualTo(VerdictState.UNKNOWN);
        lab.scrape("m_x 1;m_leads 1");
        assertThat(lab.status("r")).isEqualTo("warning");
        assertThat(lab.verdict("r").subject()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"depth: 3", "r: {above: 3}"})
    void anOverrideChangesBothTheEvaluationAndTheText(String thresholds) throws Exception {
        RuleLab lab =
                lab("value: x, above: depth, summary: '{member} on {host}: {threshold}, {depth}, ${home}'", thresholds);
        lab.scrape("m_x 4");
        assertThat(lab.status("r")).isEqualTo("warning");
        assertThat(lab.plan().text().summary("r", "a")).isEqualTo("a on host-a: 3, 3, ${home}");
    }

    @Test
    void aBuiltInThresholdWorksInAnyProfileThatHasItsSignal() throws Exception {
        RuleLab lab = new RuleLab("signals: {unready: {metrics: m_x}}", "member-unready: 0s, fsync-slow: on");
        lab.scrape(2, second -> "m_x 1");
        assertThat(lab.status("member-unready")).isEqualTo("warning");
        assertThat(lab.status("fsync-slow")).isEqualTo("no-signal");
    }

    @Test
    void aClusterCanDisableARule() throws Exception {
        assertThat(lab("value: x, above: 1", "r: off").plan().enabled())
                .extracting(ConditionSpec::key)
                .contains("member-down")
                .doesNotContain("r", "leader-absent");
    }

    @Test
    void aRuleReplacesTheBuiltInEvaluationOfItsName() throws Exception {
        RuleLab lab = new RuleLab(PROFILE + "  member-booting: {value: x, above: 0, for: 3s}", "");
        lab.scrape(4, second -> "m_x 1;m_leads 1");
        assertThat(lab.status("member-booting")).isEqualTo("warning");
    }

    @ParameterizedTest
    @CsvSource({"etcd, peer connections", "zipnet, bonds", "netsy, replication streams"})
    void builtInTextUsesConfiguredLimitsAndTheSystemsTerms(String base, String links) throws Exception {
        WatchPlan plan = new RuleLab("extends: " + base, "failed-scrapes: 8").plan();
        assertThat(plan.text().description("member-down", "a")).startsWith("8 consecutive scrapes");
        assertThat(plan.text().summary("bond-flapping", "a"))
                .isEqualTo(
                        base.equals("netsy")
                                ? "a node or one of its peers has lost the Primary repeatedly"
                                : links + " have dropped repeatedly");
        assertThat(plan.catalogue().conditions())
                .allSatisfy(condition -> assertThat(
                                ConditionText.placeholders(plan.text().summary(condition.key(), null)
                                        + plan.text().description(condition.key(), null)))
                        .isEmpty());
    }
}
