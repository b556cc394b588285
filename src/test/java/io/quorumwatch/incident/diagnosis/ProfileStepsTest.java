package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.incident.summary.ThresholdText;
import io.quorumwatch.profile.Profiles;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the steps and figures of every condition of zipnet, Netsy, zksync and interop. */
class ProfileStepsTest {

    private static final Profiles PROFILES = Profiles.load();

    /** The conditions in Java that are about one member. */
    private static final Set<String> OF_A_MEMBER = Set.of("""
            attestation-expiring attestation-refused bond-flapping bond-missing catalog-shift catch-up-stuck certificate-expiring
            client-check-failing connections-failing crash-loop discovery-slow escalation member-booting member-down member-hung member-lagging
            member-not-serving member-unstable replica-data-gap resources-outside-baseline traffic-outside-baseline""".split("\\s"));

    /** These follow from members that are absent or have lost a link, and their steps name those. Here, all members are healthy. */
    private static final Set<String> OF_FAILING_MEMBERS =
            Set.of("bond-flapping", "bond-missing", "partition", "no-serving-member");

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @ValueSource(strings = {"zipnet", "netsy", "zksync", "interop"})
    private @interface EachProfile {}

    private static WatchPlan plan(String profile) {
        return CauseGuide.examplePlan(PROFILES.profile(profile).catalogue(), "acme");
    }

    private static List<String> conditions(WatchPlan plan) {
        return plan.enabled().stream().map(ConditionSpec::key).toList();
    }

    private static Message message(
            String profile, String condition, @Nullable String subject, Map<String, Object> evidence) {
        Case cluster = Case.without(profile, 3)
                .passes(2)
                .fires(condition, subject, Severity.WARNING, evidence)
                .passes(1);
        Incident incident = Objects.requireNonNull(cluster.ledger.evaluate(cluster.now()), condition);
        IncidentSummary summary = new IncidentSummary(incident, cluster.plan());
        return ThresholdText.addTo(new MessageComposer(summary).compose(""), summary, null);
    }

    @EachProfile
    void everyAlertForPrometheusHasAStep(String profile) {
        WatchPlan plan = plan(profile);

        String general = CauseGuide.firstStep(plan, "no-such-condition");
        assertThat(conditions(plan)).noneMatch(each -> general.equals(CauseGuide.firstStep(plan, each)));
    }

    @EachProfile
    void noMessageFallsBackToTheLogOfAHealthyMember(String profile) {
        WatchPlan plan = plan(profile);
        Map<String, String> steps = new TreeMap<>();
        for (String condition : conditions(plan)) {
            ThresholdRule rule = plan.catalogue().rule(condition);
            boolean ofMember = rule == null ? OF_A_MEMBER.contains(condition) : !rule.leaderOnly();
            if (!OF_FAILING_MEMBERS.contains(condition) && !condition.equals("cluster-not-ready")) {
                steps.put(
                        condition,
                        message(profile, condition, ofMember ? "m2" : null, Map.of())
                                .step());
            }
        }

        assertThat(steps.entrySet())
                .isNotEmpty()
                .filteredOn(step -> step.getValue().contains("and look for errors"))
                .isEmpty();
    }

    @EachProfile
    void everyThresholdStatesItsValue(String profile) {
        WatchPlan plan = plan(profile);

        assertThat(conditions(plan))
                .filteredOn(condition -> {
                    ThresholdRule rule = plan.catalogue().rule(condition);
                    // The others only test whether there is any, or none.
                    return rule != null
                            && plan.threshold(condition) != (rule.comparison().above() ? 0 : 1);
                })
                .filteredOn(condition -> !Measurements.of(plan.catalogue()).has(condition))
                // Its limit only means a second failure, and a rate over half an hour would understate those.
                .isSubsetOf("snapshot-failing");
    }

    @EachProfile
    void aStepThatWaitsSaysWhatToDoOtherwise(String profile) {
        Pattern waits = Pattern.compile("(?i)\\b(wait (until|one|for it)|confirm that|has caught up|is falling)\\b");
        Pattern otherwise = Pattern.compile("If [^.]*\\bnot\\b|Otherwise");

        assertThat(Runbook.of(plan(profile).catalogue()).remedies().values().stream()
                        .flatMap(List::stream)
                        .map(Remedy::template)
                        .filter(step -> waits.matcher(step)
                                .results()
                                .anyMatch(wait -> !otherwise.matcher(step).find(wait.end()))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zipnet  | round-slow            |    | round_interval_seconds | 9.04    | A round takes 9 s.
            zipnet  | clock-skewed          | m2 | value                  | 3456000 | The clock of m2 is off by 40 d.
            netsy   | quorum-writes-slow    |    | value                  | 0.734   | A write takes 0.73 s on average.
            netsy   | chunk-buffer-pressure |    | value                  | 3500000 | The chunk buffer holds 3.5 MB.
            netsy   | proposals-failing     | m2 | value                  | 0.25    | 25% of the requests to m2 fail.
            interop | node-behind           | m2 | value                  | 1234    | m2 is 1234 blocks behind.
            """)
    void aMessageHasTheValueInItsUnit(
            String profile, String condition, @Nullable String subject, String figure, double value, String fact) {
        assertThat(message(profile, condition, subject, Map.of(figure, value)).facts())
                .contains(fact);
    }

    @Test
    void aChainThatStopsOnAnInvalidBlockIsEscalated() {
        Case chain = Case.without("interop", 2)
                .passes(2)
                .fires("message-invalid", "m2", Severity.PAGE, Map.of())
                .fires("chain-stalled", "m2", Severity.PAGE, Map.of())
                .passes(1);
        Incident incident = Objects.requireNonNull(chain.ledger.evaluate(chain.now()));

        assertThat(new MessageComposer(new IncidentSummary(incident, chain.plan())).step())
                .contains("has not been replaced", "Call the chain's maintainers now");
    }
}
