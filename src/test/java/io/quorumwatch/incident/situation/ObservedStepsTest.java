package io.quorumwatch.incident.situation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A message says what was observed, and guesses no subsystem. */
class ObservedStepsTest {

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "nomad", "vault", "zookeeper", "patroni", "netsy", "mosaik", "zipnet"})
    void aMemberThatHasNotJoinedSendsTheReaderToItsLog(String profile) {
        Runbook runbook = Runbook.of(Case.of(profile, 3).plan().catalogue());

        for (String cause : List.of("member-not-rejoined", "member-never-joined")) {
            assertThat(runbook.remedies().get(cause))
                    .isNotEmpty()
                    .allSatisfy(
                            remedy -> assertThat(remedy.firstStep().template()).startsWith("{log-tail}"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"etcd", "consul", "nomad", "vault", "zookeeper", "patroni", "netsy", "mosaik", "zipnet", "zksync"
            })
    void onlyANameKeepsItsCapitalWithinATitle(String profile) {
        WatchPlan plan = Case.of(profile, 3).plan();

        assertThat(plan.enabled())
                .extracting(condition -> Prose.clause(plan.text().summary(condition.key(), "m1")))
                .noneMatch(clause -> clause.matches("(?!Patroni|Primary|Vault)[A-Z][a-z]* .*"));
    }

    @Test
    void membersThatListenAfterARestartAreNotPinged() {
        Case cluster = Case.etcd(3)
                .refuses("m1", "m2", "m3")
                .passes(3)
                .isSilent("m1", "m2", "m3")
                .passes(30)
                .firesFor("m1", "member-down")
                .fires("watcher-blind");

        assertThat(message(cluster).step()).contains("log of m1").doesNotContain("ping", "network");
    }

    /** An agent that starts during the outage has never had a response from them. */
    @Test
    void aProxyThatClosesConnectionsIsNoWrongSchemeWhereThatSchemeWorks() {
        Case cluster = Case.etcd(3)
                .closesConnections("m2", "m3")
                .passes(5)
                .firesFor("m2", "member-down")
                .firesFor("m3", "member-down");

        assertThat(message(cluster).step()).doesNotContain("https");
        assertThat(cluster.ledger.open().causes())
                .noneMatch(each -> each.cause().equals("wrong-scheme"));
    }

    @Test
    void closedConnectionsAloneProveNoWrongScheme() {
        Case cluster =
                Case.etcd(1).closesConnections("m1", "aggregator").passes(5).firesFor("m1", "member-down");

        assertThat(message(cluster).step()).contains("needs https", "proxy");
        assertThat(cluster.ledger.open().causes()).noneMatch(RankedCause::proven);
    }

    @ParameterizedTest
    @CsvSource({"401, Check the agent's key", "403, Try m2 from a client"})
    void onlyStatus403PointsToTheHostNamesOfAnInteropNode(int status, String step) {
        Case cluster = Case.of("interop", 2)
                .passes(5)
                .rejectsCredentials(status, "m2")
                .passes(5)
                .firesFor("m2", "member-down");

        assertThat(message(cluster).step()).startsWith(step);
    }

    @Test
    void aRiskToDataIsKeptWhenItsReadingHasCleared() {
        Case cluster = Case.etcd(3).passes(5).fires("corruption-alarm", "m2", Severity.CRITICAL, Map.of());
        assertThat(message(cluster).factText()).doesNotContain("cleared");

        cluster.passes(10).fires("corruption-alarm", "m2", Severity.CRITICAL, Map.of("recovering", true));

        assertThat(message(cluster).factText()).contains("CORRUPT", "has cleared, but data may still be at risk");
    }

    @Test
    void aGapInTheDataLeadsAndIsNewsBesideAPage() {
        Case cluster = Case.of("netsy", 3)
                .fires("crash-loop", "m3", Severity.PAGE, Map.of())
                .fires("replica-data-gap", "m3", Severity.WARNING, Map.of());

        assertThat(message(cluster).title()).endsWith("m3 is missing records");
        assertThat(new IncidentSummary(cluster.ledger.open(), cluster.plan()).dataConditions())
                .containsExactly("replica-data-gap");
    }

    @Test
    void aRestoredIncidentDoesNotCallARespondingMemberStopped() {
        Case cluster =
                Case.etcd(3).refuses("m3").bonds(1, "m1", "m2").passes(10).firesFor("m3", "member-down");
        assertThat(message(cluster).title()).contains("m3 has stopped");

        cluster.answers("m3").bonds(2, "m1", "m2").agentRestarts().passes(2);

        assertThat(message(cluster).title()).doesNotContain("stopped");
    }

    @ParameterizedTest
    @CsvSource({"0, m3 restarted.", "3600, The agent could not reach m3 for a while."})
    void aRestartedAgentTellsARestartFromTheStartTime(int ageSeconds, String expected) {
        Case cluster = Case.etcd(3)
                .passes(10)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(10)
                .firesFor("m3", "member-down");
        assertThat(message(cluster).title()).contains("m3 has stopped");

        cluster.passes(5)
                .agentRestarts()
                .passes(10)
                .signal(Signal.START_TIME, (double) cluster.now().getEpochSecond() - ageSeconds, "m3")
                .answers("m3")
                .bonds(2, "m1", "m2")
                .passes(10)
                .calms("member-down", "m3");

        IncidentSummary resolved = new IncidentSummary(cluster.ledger.evaluate(cluster.now()), cluster.plan());
        assertThat(new MessageComposer(resolved).compose("").facts()).contains(expected);
    }

    @Test
    void aCrashLoopQuotesItsErrorWhileTheMemberResponds() {
        Case cluster = Case.etcd(3).logsAreRead().firesFor("m3", "crash-loop");
        cluster.ledger.accept(new LogEvent(
                "acme",
                "m3",
                "member",
                cluster.now(),
                cluster.now(),
                EventKind.CUSTOM,
                Map.of(),
                "crc mismatch",
                LogEvent.FATAL_ERROR));

        assertThat(message(cluster.passes(5)).factText()).contains("crc mismatch");
    }

    @Test
    void aClusterWhoseMajorityHasStoppedIsNotSaidToServe() {
        Case cluster =
                Case.etcd(3).refuses("m3").bonds(1, "m1", "m2").passes(10).firesFor("m3", "member-down");
        assertThat(message(cluster).title()).contains("is serving");

        assertThat(message(cluster.refuses("m2").passes(1)).title()).doesNotContain("is serving");
    }

    @Test
    void aFaultThatCostTheLeadershipSaysSo() {
        Case cluster = Case.etcd(3)
                .leads("m1")
                .passes(20)
                .leads("m2")
                .passes(20)
                .fires("crash-loop", "m1", Severity.WARNING, Map.of());

        assertThat(message(cluster).facts())
                .as("%s", cluster.ledger.open())
                .contains("m2 has taken over as the leader.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSlowDiskSaysWhetherItFailsTheMembersClients(boolean stalled) {
        Case cluster = Case.etcd(3).passes(20).firesFor("m3", "fsync-slow");
        Incident slow = cluster.ledger.evaluate(cluster.now());
        Impact impact = new Impact(Impact.Service.SERVING, stalled ? Map.of("m3", "stalled") : Map.of());
        Incident incident = new Incident(
                slow.watched(),
                slow.id(),
                slow.state(),
                slow.at(),
                slow.openedAt(),
                null,
                slow.severity(),
                slow.conditions(),
                slow.causes(),
                null,
                impact,
                slow.durations(),
                slow.facts(),
                null,
                null,
                List.of());

        Message message = new MessageComposer(new IncidentSummary(incident, cluster.plan())).compose("");

        assertThat(message.facts().contains("Requests through m3 may time out."))
                .as("%s", message)
                .isEqualTo(stalled);
    }

    private static Message message(Case cluster) {
        var unused = cluster.ledger.evaluate(cluster.now());
        return new MessageComposer(new IncidentSummary(cluster.ledger.open(), cluster.plan())).compose("");
    }
}
