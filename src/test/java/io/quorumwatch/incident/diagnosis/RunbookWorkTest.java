package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.LIKELY;
import static io.quorumwatch.bus.Likelihood.POSSIBLE;
import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_RESTARTED;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_STOPPED;
import static io.quorumwatch.catalogue.runbook.Cause.NETWORK_PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Step;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunbookWorkTest {

    @Test
    void aRegistryThatHoldsFewerClientsThanARoundNeedsLacksClients() {
        Case.with(3, Map.of("min-participants", 4L))
                .signal(Signal.CLIENTS_REGISTERED, 2, "m1", "m2", "m3")
                .passes(30)
                .fires("round-stall")
                .ranking()
                .begins("clients-absent", LIKELY)
                .knows("clients-absent", "the client registry holds 2, and the parameter min-participants is 4")
                .advises("clients-absent", "zipnet_client_registry_size")
                .advises("clients-absent", "start clients");
    }

    @Test
    void roundsThatCloseWithNobodyInThemLackClients() {
        Case.of(3)
                .fires("participants-zero", "clients-missing")
                .ranking()
                .begins("clients-absent", VERY_LIKELY)
                .knows("clients-absent", "rounds are finalized without participants");
    }

    @Test
    void whereEnoughClientsAreRegisteredTheyAreNotAbsent() {
        Case.of(3)
                .signal(Signal.CLIENTS_REGISTERED, 12, "m1", "m2", "m3")
                .passes(5)
                .fires("round-stall")
                .ranking()
                .isUnknown()
                .advises(Cause.UNKNOWN, "that exactly one server leads");
    }

    @Test
    void aCommitteeThatIsNotWholeIsNotBlamedOnItsClients() {
        Case.of(3)
                .signal(Signal.CLIENTS_REGISTERED, 0, "m1", "m2", "m3")
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(10)
                .fires("round-stall", "participants-zero")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m3")
                .doesNotName("clients-absent");
    }

    /** After a restart of everybody the registry fills again within one gossip cycle. */
    @Test
    void aCommitteeThatHasJustBegunWaitsForItsClients() {
        Case back = Case.of(3)
                .signal(Signal.CLIENTS_REGISTERED, 0, "m1", "m2", "m3")
                .restarts("m1", "m2", "m3")
                .passes(5)
                .fires("round-stall");
        back.ranking().goesOnOrBegins("clients-absent", POSSIBLE);
        back.passes(40).ranking().begins("clients-absent", LIKELY);
    }

    @Test
    void whoRestartsAloneTakesNoClientsAlong() {
        Case.of(3)
                .signal(Signal.CLIENTS_REGISTERED, 2, "m1", "m2", "m3")
                .passes(70)
                .restarts("m2")
                .passes(5)
                .fires("round-stall")
                .ranking()
                .begins(MEMBER_RESTARTED, LIKELY, "m2")
                .doesNotName("clients-absent");
    }

    /** The leader opens the rounds. */
    @Test
    void clientsThatTheLeaderDoesNotKnowAreAbsentWhoeverElseKnowsThem() {
        Case.of(3)
                .signal(Signal.CLIENTS_REGISTERED, 2, "m2", "m3")
                .signal(Signal.CLIENTS_REGISTERED, 0, "m1")
                .passes(70)
                .fires("round-stall")
                .ranking()
                .begins("clients-absent", LIKELY)
                .knows("clients-absent", "the client registry holds 0");
    }

    @Test
    void aCommitteeThatLacksABondIsNotBlamedOnItsClients() {
        Case.of(3).lacks("m1->m2").fires("round-stall").passes(5).ranking().doesNotName("clients-absent");
    }

    @Test
    void whereNobodyCountsClientsTheirAbsenceIsOnlyPossible() {
        Case.of(3)
                .fires("round-stall")
                .ranking()
                .begins("clients-absent", POSSIBLE)
                .doesNotKnow("clients-absent", "how many clients are registered");
    }

    @Test
    void aRegistryThatLacksSomeClientsMayBeWhyRoundsAreStuck() {
        Case.with(3, Map.of("expected-clients", 12L))
                .signal(Signal.CLIENTS_REGISTERED, 7, "m1", "m2", "m3")
                .passes(100)
                .fires("clients-missing")
                .ranking()
                .begins("clients-absent", POSSIBLE)
                .doesNotKnow("clients-absent", "whether rounds need the unregistered clients")
                .advises("clients-absent", "reach the aggregator");
    }

    /** Nobody knows why; who opens the rounds, or else who leads, has most to tell. */
    @Test
    void whereNoCauseFitsTheLogToBeginWithIsNamed() {
        Case stalled = Case.of(3)
                .signal(Signal.CLIENTS_REGISTERED, 12, "m1", "m2", "m3")
                .passes(5);
        stalled.fires("round-stall", null, Severity.PAGE, Map.of("opened_by", "m3"))
                .ranking()
                .isUnknown();
        assertThat(investigation(stalled)).startsWith("Search the log of m3");
        stalled.fires("round-stall").ranking().isUnknown();
        assertThat(investigation(stalled)).startsWith("Search the log of m1");
    }

    private static String investigation(Case cluster) {
        Step step = UnknownCause.investigation(
                cluster.file(), cluster.file().verdicts().firing(cluster.now()), cluster.now());
        return new StepRenderer(cluster.file(), cluster.now()).render(step).text();
    }

    @Test
    void aServerBundleThatIsMissingOfAMemberThatRunsNeedsARestart() {
        Case.of(3)
                .signal(Signal.SERVERS_REGISTERED, 2, "m1", "m2", "m3")
                .passes(60)
                .fires("server-registry-incomplete")
                .ranking()
                .begins("server-bundle-missing", LIKELY)
                .advises("server-bundle-missing", "Restart the server");
    }

    @Test
    void aServerBundleThatIsMissingOfAMemberThatIsGoneIsExplainedByThat() {
        Case.of(3)
                .refuses("m2")
                .bonds(1, "m1", "m3")
                .passes(60)
                .fires("server-registry-incomplete")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2");
    }

    @Test
    void aCommitteeWithoutALeaderAndWithoutBondsIsFullyParted() {
        Case.of(3)
                .leads()
                .bonds(0, "m1", "m2", "m3")
                .passes(70)
                .parts("[1, 1, 1]")
                .fires("leader-absent")
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY)
                .knows(NETWORK_PARTITION, "there is no leader");
    }

    @Test
    void aCommitteeThatIsWholeAndHasNoLeaderHasAnUnsettledElection() {
        Case.of(3).leads().passes(70).fires("leader-absent").ranking().begins("election-unsettled", LIKELY);
    }

    @Test
    void aSlowDiskIsNamedWithItsMember() {
        Case.of(3)
                .fires("fsync-slow", "m2", Severity.WARNING, Map.of("seconds", 0.4))
                .ranking()
                .begins("disk-slow", LIKELY, "m2")
                .knows("disk-slow", "fsync-slow on m2 since 2026-05-01T12:00:30Z (seconds 0.4)")
                .advises("disk-slow", "iostat");
    }

    @Test
    void aFullDatabaseIsItsOwnCause() {
        Case.of("etcd", 3)
                .fires("database-full", "m2", Severity.CRITICAL, Map.of("value", 1))
                .ranking()
                .begins("database-full", VERY_LIKELY, "m2")
                .advises("database-full", "compact --physical")
                .advises("database-full", "etcdctl --command-timeout=10m defrag")
                .advises("database-full", "etcdctl alarm disarm")
                .advises("database-full", "--quota-backend-bytes");
    }

    @Test
    void neverAdvisesDisarmingForSpaceWhileTheDataIsInDoubt() {
        for (String doubt : List.of("corruption-alarm", "revision-diverged")) {
            for (boolean hasRoom : List.of(true, false)) {
                Case.of("etcd", 3)
                        .fires(doubt, "m1", Severity.CRITICAL, Map.of())
                        .fires("database-full", "m2", Severity.CRITICAL, Map.of("has_room", hasRoom))
                        .ranking()
                        .advises("database-full", "Do not disarm");
            }
        }
    }

    /** That somebody else is down, or that the disk is slow with all the writing, is not what has to be seen to first. */
    @Test
    void aFullDatabaseKeepsItsRemedyWhateverElseIsWrong() {
        Case.of("etcd", 3)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(10)
                .firesFor("m3", "member-down")
                .fires("backend-commit-slow", "m2", Severity.WARNING, Map.of("seconds", 0.4))
                .fires("database-full", "m2", Severity.CRITICAL, Map.of("value", 1))
                .ranking()
                .begins("database-full", VERY_LIKELY, "m2")
                .advises("database-full", "etcdctl alarm disarm")
                .goesOnOrBegins(Cause.MEMBER_STOPPED, VERY_LIKELY);
    }

    @Test
    void lostDataStandBeforeAnOlderWarningWithTheirFigures() {
        Case.of("etcd", 3)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(10)
                .firesFor("m3", "member-down")
                .passes(10)
                .fires("history-lost", null, Severity.WARNING, Map.of("leader", "m1", "commit_index_before", 311))
                .ranking()
                .begins("history-lost", VERY_LIKELY)
                .knows("history-lost", "commit index before 311")
                .advises("history-lost", "--data-dir")
                .goesOnOrBegins(Cause.MEMBER_STOPPED, VERY_LIKELY);
    }

    @Test
    void aDatabaseThatNearsItsQuotaHasTheSameRemedy() {
        Case.of("etcd", 3)
                .fires("database-quota-low", "m2", Severity.PAGE, Map.of("value", 0.97))
                .ranking()
                .begins("database-quota-low", VERY_LIKELY, "m2")
                .advises("database-quota-low", "etcdctl --command-timeout=10m defrag");
    }

    @Test
    void aDiskWithinItsLimitsIsNotSlow() {
        Case.of(3).calms("fsync-slow", "m2").fires("leader-churn").ranking().doesNotName("disk-slow", "network-slow");
    }

    @Test
    void aSlowNetworkIsNamedWithItsMember() {
        Case.of(3)
                .firesFor("m1", "peer-round-trip-slow")
                .fires("leader-churn")
                .ranking()
                .begins("network-slow", LIKELY, "m1")
                .doesNotName("disk-slow")
                .advises("network-slow", "mtr");
    }

    @Test
    void anEscalationIsItsOwnCause() {
        Case.of(3).logsAreRead().fires("escalation").ranking().begins("escalation", LIKELY);
    }

    @Test
    void aClusterWithoutACommitteeStillHasAnAnswer() {
        Case.with(0, Map.of()).passes(5).fires("round-stall").ranking().isUnknown();
    }

    @Test
    void whatExplainsSomethingThatFiresStandsBeforeWhatExplainsOnlyWhatIsAboutTo() {
        Case.of(3)
                .firesFor("m1", "fsync-slow")
                .begins("participants-zero")
                .begins("clients-missing")
                .ranking()
                .begins("disk-slow", LIKELY, "m1")
                .goesOn("clients-absent", VERY_LIKELY);
    }

    @Test
    void aGuessAboutWhatIsOnlyAboutToFireIsNotTheCauseOfWhatFires() {
        Case.of(3)
                .firesFor("m1", "attestation-expiring")
                .begins("clients-missing")
                .ranking()
                .begins("attestation-expiring", LIKELY, "m1")
                .advises("attestation-expiring", "restart m1 on 127.0.0.1, which fetches a new quote")
                .doesNotName("clients-absent");
    }
}
