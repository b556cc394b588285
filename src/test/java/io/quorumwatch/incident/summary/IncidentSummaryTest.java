package io.quorumwatch.incident.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentSummaryTest {

    private static final Instant START = Instant.parse("2026-01-01T02:41:00Z");
    private static final ClusterConfig CLUSTER = TestClusters.of("kv", "etcd", Map.of(), "m1", "m2", "m3");
    private static final WatchPlan PLAN = Profiles.load().profile(CLUSTER).plan(CLUSTER);

    private final List<IncidentFact> facts = new ArrayList<>();
    private List<String> conditions = List.of("member-down");
    private List<RankedCause> causes = List.of(cause(RankedCause.UNKNOWN, null, "member-down"));
    private Impact impact = new Impact(Service.SERVING, Map.of());
    private Durations durations = Durations.ZERO;
    private Severity severity = Severity.WARNING;

    @Test
    void statesWhatIsSeenAndNoGuess() {
        add(Kind.REFUSING, null, "m1", "m3");
        add(Kind.RUNNING, null, "m1", "m3");
        add(Kind.COMMITTING, null, "m2");
        add(Kind.RESTARTED, null, "m1");
        add(Kind.RESTARTED, null, "m3");
        impact = new Impact(Service.SERVING, Map.of("m1", "down", "m3", "down"));
        causes = List.of(cause("wrong-group", "m2 is in another cluster", "member-down"));

        assertThat(text())
                .isEqualTo("kv is serving, but m1 and m3 run and refuse the agent's connections."
                        + " m2 leads and commits, so a majority is running. m1 and m3 restarted.");
    }

    @Test
    void aProvenCauseLeadsAndReplacesTheFactsOfItsMember() {
        add(Kind.REFUSING, null, "m1");
        facts.add(new IncidentFact(Kind.LEADER_CHANGED, List.of("m1"), List.of("m2"), START, null));
        impact = new Impact(Service.SERVING, Map.of("m1", "down"), new Impact.Voters(3, 2, 2));
        causes = List.of(
                cause("member-stopped", "m1 has stopped", "member-down", "m1").asProven());

        assertThat(text())
                .isEqualTo(
                        "kv is serving, but m1 refuses connections. 2 of 3 voters are up, so one more failure would lose"
                                + " quorum. The leader changed from m1 to m2 (seen at 02:41:00 UTC).");
    }

    @Test
    void neitherOfTwoLeadersIsCalledTheNewOne() {
        facts.add(new IncidentFact(Kind.LEADING, List.of("m1", "m2"), List.of("m1"), START, null));

        assertThat(text()).contains("m1 and m2 each claim to be the leader.");
    }

    @Test
    void fencingComesFirstAlsoFromAnOlderAgent() {
        conditions = List.of("member-down", "split-brain-risk");
        List<String> none = List.of();
        causes = List.of(
                cause("member-frozen", "m1 is unresponsive", "member-down").withHarmlessStep("Inspect."),
                cause("disk-slow", "disk writes are slow", "member-down").asProven(),
                Records.rankedCause(
                        "split-brain-risk",
                        Likelihood.LIKELY,
                        none,
                        none,
                        none,
                        none,
                        "Fence.",
                        List.of("split-brain-risk"),
                        false,
                        "m1 may accept writes",
                        true,
                        false,
                        none));

        assertThat(new IncidentSummary(incident(), PLAN).nextSteps()).isEqualTo("Fence.\nCheck.");
        assertThat(message().step()).isEqualTo("Fence.");
    }

    @Test
    void aLongFaultMovesOutOfTheTitleAndDisplacesNoLossOfData() {
        String fault = "m".repeat(120) + " has stopped";
        add(Kind.ERROR, "too many requests", "m2");
        conditions = List.of("member-down", "history-rewritten");
        impact = new Impact(Service.NOT_SERVING, Map.of(), new Impact.Voters(3, 1, 2));
        causes = List.of(cause("member-stopped", fault, "member-down").asProven());
        String loss = Prose.clause(PLAN.text().summary("history-rewritten", null));

        assertThat(message().title()).isEqualTo("kv is down");
        assertThat(message().facts()).containsExactly(fault + ".", "Also, " + loss + ".");
    }

    @Test
    void theTitleOfACrashLoopAddsTheAbsentVotersIfTheyFit() {
        add(Kind.SILENT, null, "m2");
        impact = new Impact(Service.NOT_SERVING, Map.of());
        causes = List.of(
                cause("crash-loop", "m1 restarted twice", "member-down", "m1").asProven());
        assertThat(message().title()).isEqualTo("kv is down: m1 restarted twice, and m2 does not respond to the agent");
        assertThat(message().facts()).isEmpty();

        String longFault = "m1 restarted twice" + "!".repeat(90);
        causes = List.of(cause("crash-loop", longFault, "member-down", "m1").asProven());
        assertThat(message().title()).isEqualTo("kv is down: " + longFault);
        assertThat(message().facts()).containsExactly("m2 does not respond to the agent.");
    }

    @Test
    void everyUpdateOfAnOutageNamesAllAbsentVoters() {
        add(Kind.REFUSING, null, "m2");
        add(Kind.SILENT, null, "m3");
        add(Kind.ERROR, "no space", "m1");
        impact = new Impact(Service.UNKNOWN, Map.of());
        causes = List.of(cause("disk-full", "m1 cannot write to disk", "member-down", "m1")
                .asProven());
        Incident first = incident();
        impact = new Impact(Service.NOT_SERVING, Map.of(), new Impact.Voters(3, 1, 2));
        String absent = "m2 refuses connections, and m3 does not respond to the agent.";

        assertThat(message().title()).isEqualTo("kv is down: m1 cannot write to disk");
        assertThat(message().facts()).containsExactly("m1 reports \"no space\".", absent);
        assertThat(updateAfter(first).facts()).containsExactly(absent);
    }

    @Test
    void absentVotersDisplaceNoLossOfData() {
        String fault = "m".repeat(120) + " is full";
        add(Kind.SILENT, null, "m2");
        conditions = List.of("member-down", "history-rewritten");
        impact = new Impact(Service.NOT_SERVING, Map.of());
        causes = List.of(cause("disk-full", fault, "member-down", "m1").asProven());
        String loss = Prose.clause(PLAN.text().summary("history-rewritten", null));

        assertThat(message().facts())
                .containsExactly(fault + ".", "Also, " + loss + "; m2 does not respond to the agent.");
    }

    @Test
    void theStateOfAMemberIsAFactAndNoReasonForWrongData() {
        add(Kind.REFUSING, null, "m2");
        impact = new Impact(Service.DATA_AT_RISK, Map.of("m2", "down"));

        assertThat(message().title()).isEqualTo("kv may serve wrong data");
        assertThat(message().facts()).containsExactly("m2 refuses connections.");
        assertThat(text()).isEqualTo("kv may serve wrong data. m2 refuses connections.");
    }

    @Test
    void anUpdateThatRaisesTheSeverityKeepsItsFacts() {
        add(Kind.REFUSING, null, "m1");
        impact = new Impact(Service.SERVING, Map.of("m1", "down"), new Impact.Voters(3, 2, 2));
        Incident warning = incident();
        severity = Severity.PAGE;
        Incident page = incident();
        assertThat(updateAfter(warning).factText())
                .startsWith("2 of 3 voters are up, so one more failure would lose quorum. The severity rose");

        severity = Severity.WARNING;
        assertThat(updateAfter(page).factText()).startsWith("The severity fell");
    }

    @Test
    void onlyAUsersOwnRuleStatesItsValue() throws Exception {
        String profile = "{extends: etcd, rules: {index-high: {value: commit-index, above: 5}}}";
        WatchPlan plan = Profiles.load()
                .with(List.of(new UserProfile.File(Path.of("own.yaml"), profile)))
                .profile("own")
                .plan(CLUSTER);

        assertThat(factsOfRule("index-high", plan)).containsExactly("The rule index-high measured 7.");
        assertThat(factsOfRule("database-quota-low", plan)).isEmpty();
    }

    private List<String> factsOfRule(String rule, WatchPlan plan) {
        add(Kind.THRESHOLD, rule + " measured 7", "m1");
        conditions = List.of(rule);
        causes = List.of(cause(rule, "m1 exceeds a limit", rule, "m1").asProven());
        IncidentSummary summary = new IncidentSummary(incident(), plan);
        return ThresholdText.addTo(new MessageComposer(summary).compose(""), summary, null)
                .facts();
    }

    private Message updateAfter(Incident previous) {
        return new MessageComposer(new IncidentSummary(incident(), PLAN)).composeUpdate("", previous, false);
    }

    @Test
    void aPageForShortOutagesStatesTheirCountAndTotal() {
        durations = new Durations(36_000, 200_000, 0, 3);
        for (Service service : List.of(Service.SERVING, Service.NOT_SERVING, Service.UNKNOWN)) {
            impact = new Impact(service, Map.of());
            assertThat(message().title())
                    .contains(
                            service == Service.NOT_SERVING
                                    ? "(3 outages, at least 36 s in total)"
                                    : "(3 outages, 36 s in total)");
        }
    }

    @Test
    void aMessageOrdersNoRefusedRestartAndPointsToTheProcedure() {
        causes = List.of(stopped(new FirstStep("Restart m1.", true, false, List.of(), List.of()))
                .withNote("Restore m2 first."));

        assertThat(message().step()).startsWith("Restore m2 first. Read the full procedure before any restart.");
        assertThat(message().details()).isEqualTo("Full procedure: `quorumwatch explain kv`");
    }

    @Test
    void theStepThatRestoresServiceLeads() {
        causes = List.of(
                stopped(FirstStep.of("Add m1 again.")),
                stopped(new FirstStep("Start m2.", false, true, List.of(), List.of())));

        assertThat(message().step()).isEqualTo("Start m2. (m2: 127.0.0.1)");
    }

    private static RankedCause stopped(FirstStep step) {
        List<String> none = List.of();
        return new RankedCause(
                "member-stopped",
                Likelihood.LIKELY,
                none,
                none,
                none,
                none,
                step.text(),
                List.of("member-down"),
                false,
                "a member has stopped",
                false,
                false,
                none,
                true,
                step);
    }

    private Message message() {
        return new MessageComposer(new IncidentSummary(incident(), PLAN)).compose("");
    }

    @Test
    void aMemberWithoutLinksIsNamedOnce() {
        facts.add(new IncidentFact(Kind.LINK_DOWN, List.of("m1"), List.of("m2", "m3"), START, null));
        impact = new Impact(Service.SERVING, Map.of("m1", "cut-off"));

        assertThat(text()).isEqualTo("kv is serving, but m1 has no working connection to m2 and m3.");
    }

    @Test
    void aResolutionNamesNoGuess() {
        causes = List.of(cause("network-slow", "the network of m1 was slow", "member-down"));
        durations = new Durations(4000, 90_000, 75_000, 1);

        assertThat(new IncidentSummary(incident().resolvedAs(Resolution.RECOVERED, START), PLAN).text())
                .isEqualTo(
                        "kv has recovered. It was down for at least 4 s, was degraded for 1 min 30 s, and was in an unknown state"
                                + " for 1 min 15 s.");
    }

    @Test
    void anAgentThatIsShortOfCpuSaysSo() {
        add(Kind.AGENT_OVERLOADED, null);
        add(Kind.SILENT, null, "m1", "m2", "m3");
        impact = new Impact(Service.UNKNOWN, Map.of("m1", "unknown", "m2", "unknown", "m3", "unknown"));

        assertThat(text())
                .isEqualTo("kv may not be serving: m1, m2 and m3 do not respond to the agent."
                        + " The agent is short of CPU, which can make its requests time out.");
    }

    @Test
    void aLostNodeIsNamedEvenBesideAProvenCause() {
        add(Kind.NODE_DELETED, "spot-7", "m1");
        causes = List.of(
                cause("member-stopped", "m1 has stopped", "member-down", "m1").asProven());

        assertThat(text()).endsWith("m1 has stopped. The Kubernetes node spot-7 of m1 was deleted.");
    }

    @Test
    void anOutageQuotesTheServerAndIsNotBlamedOnAFaultThatStopsNothing() {
        add(Kind.ERROR, "etcdserver: too many requests", "m1", "m2");
        impact = new Impact(Service.NOT_SERVING, Map.of("m1", "unhealthy", "m2", "unhealthy"));
        conditions = List.of("cluster-not-ready", "certificate-expiring");
        causes = List.of(cause("certificate-expiring", "a certificate is near its expiry", "certificate-expiring")
                .asProven());

        assertThat(text())
                .isEqualTo("kv is down: m1 and m2 are failing health checks. Also, a certificate is near its expiry."
                        + " m1 and m2 report \"etcdserver: too many requests\".");
    }

    @Test
    void aConditionThatOutlastsItsOutageIsNotStated() {
        conditions = List.of("quorum-lost", "leader-absent");
        durations = new Durations(30_000, 30_000);

        IncidentSummary summary = new IncidentSummary(incident(), PLAN);
        assertThat(summary.text()).isEqualTo("kv is serving again after 30 s.");
        assertThat(summary.otherSymptoms()).isEmpty();
    }

    @Test
    void factsSurviveJsonFromOlderAndNewerAgents() {
        add(Kind.REFUSING, null, "m1");
        impact = new Impact(Service.SERVING, Map.of("m1", "down"));
        JsonObject json = new JsonObject(new JsonObject(JsonForm.of(incident())).encode());
        assertThat(JsonForm.read(Incident.class, json.getMap())).isEqualTo(incident());

        json.getJsonArray("facts").getJsonObject(0).put("kind", "of_a_later_release");
        assertThat(textOf(json)).startsWith("kv is serving, but m1 is down.");

        json.remove("facts");
        json.put("durations", Map.of("down_ms", 9000, "degraded_ms", 9000));
        assertThat(textOf(json)).startsWith("kv is serving again after 9 s, but m1 is down.");
    }

    @Test
    void onlyAReaderWhoKnowsOfTheOutageReadsServingAgain() {
        add(Kind.REFUSING, null, "m1");
        durations = new Durations(9000, 9000);
        impact = new Impact(Service.NOT_SERVING, Map.of());
        Incident down = incident();
        impact = new Impact(Service.SERVING, Map.of());

        assertThat(message().title()).isEqualTo("kv is serving, but m1 refuses connections");
        assertThat(message().facts()).containsExactly("Earlier, kv was down for 9 s.");
        assertThat(new MessageComposer(new IncidentSummary(incident(), PLAN))
                        .composeUpdate("", down, false)
                        .title())
                .isEqualTo("kv is serving again after 9 s, but m1 refuses connections");
    }

    @Test
    void aGeneralStatementNamesItsMembers() {
        assertThat(Prose.about("a node keeps restarting", List.of("n1"))).isEqualTo("n1 keeps restarting");
        assertThat(Prose.about("the node is sealed", List.of("n1", "n2"))).isEqualTo("each of n1 and n2 is sealed");
        assertThat(Prose.about("a member's ticket expires", List.of("n1"))).isEqualTo("n1's ticket expires");
        assertThat(Prose.about("the members differ", List.of("m"))).isEqualTo("the members differ (m)");
    }

    private void add(Kind kind, String detail, String... members) {
        facts.add(new IncidentFact(kind, List.of(members), List.of(), START, detail));
    }

    private static RankedCause cause(String key, String headline, String explains, String... subjects) {
        List<String> none = List.of();
        return Records.rankedCause(
                key,
                Likelihood.LIKELY,
                List.of(subjects),
                none,
                none,
                none,
                "Check.",
                List.of(explains),
                false,
                headline,
                false,
                false,
                none);
    }

    private Incident incident() {
        List<IncidentCondition> firing = conditions.stream()
                .map(key -> new IncidentCondition(key, null, Severity.WARNING, START, true, null))
                .toList();
        return new Incident(
                "kv",
                "kv-1",
                IncidentState.OPENED,
                START.plusSeconds(20),
                START,
                null,
                severity,
                firing,
                causes,
                null,
                impact,
                durations,
                facts,
                null,
                null,
                List.of());
    }

    private String text() {
        return new IncidentSummary(incident(), PLAN).text();
    }

    private static String textOf(JsonObject json) {
        return new IncidentSummary(JsonForm.read(Incident.class, json.getMap()), PLAN).text();
    }
}
