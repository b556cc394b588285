package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.HISTORY_LOST;
import static io.quorumwatch.catalogue.Condition.HISTORY_REWRITTEN;
import static io.quorumwatch.catalogue.Condition.LOG_RESTARTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.watcher.rule.Scene;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster that is started over empty directories elects a leader and takes writes as if nothing had happened. */
class HistoryLostTest {

    private final Scene scene = Scene.cluster(3);

    @BeforeEach
    void muchIsCommitted() {
        watchAs("consul");
    }

    private void watchAs(String profile) {
        scene.useRulesOf(profile);
        scene.all(actor -> actor.commitIndex(50_000));
        scene.run(10);
    }

    @Test
    void aClusterThatComesBackEmptyPagesForAQuarterOfAnHour() {
        comeBackWith(8, 1, 2, 3);
        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
        assertThat(scene.verdict(HISTORY_LOST).evidence()).containsEntry("commit_index_before", 50_010L);
        scene.run(14 * 60);
        scene.expect(HISTORY_LOST, VerdictState.FIRING);
        scene.run(60);
        scene.expect(HISTORY_LOST, VerdictState.OK);
    }

    @Test
    void aClusterThatComesBackOnTheDataOfAStaleFollowerPages() {
        scene.actor(2).commitIndex(60_000);
        scene.actor(2).leads();
        scene.actor(1).follows();
        scene.run(10);

        comeBackWith(55_000, 1, 2, 3);

        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
    }

    @Test
    void aStaleFollowerThatLeadsAfterAGapPagesWithoutAStartTime() {
        scene.actor(1).follows();
        scene.actor(2).leads();
        scene.run(3);
        scene.actor(1).fails(ScrapeFailure.REFUSED);
        scene.actor(3).fails(ScrapeFailure.REFUSED);
        scene.actor(2).commitIndex(60_000);
        scene.run(10);
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(10);

        scene.actor(1).answers();
        scene.actor(3).answers();
        scene.actor(1).leads();
        scene.run(15);

        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
    }

    @ParameterizedTest
    @CsvSource({"2, OK", "3, FIRING"})
    void aReplacedLeaderThatReturnsBehindPagesOnlyAfterANewElection(int term, VerdictState expected) {
        scene.actor(1).says(Signal.TERM, 2);
        scene.run(3);
        scene.actor(1).fails(ScrapeFailure.TIMEOUT);
        scene.actor(3).fails(ScrapeFailure.TIMEOUT);
        scene.actor(2).commitIndex(60_000);
        scene.actor(2).leads();
        scene.run(20);
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(10);

        scene.actor(1).says(Signal.TERM, term);
        scene.actor(1).answers();
        scene.actor(3).answers();
        scene.run(15);

        scene.expect(HISTORY_LOST, expected);
    }

    @Test
    void followersThatReturnBehindTheLeaderHaveLostNothing() {
        scene.actor(2).fails(ScrapeFailure.TIMEOUT);
        scene.actor(3).fails(ScrapeFailure.TIMEOUT);
        scene.actor(1).commitIndex(60_000);
        scene.run(10);

        scene.actor(2).answers();
        scene.actor(3).answers();
        scene.run(30);
        scene.actor(1).follows();
        scene.actor(2).commitIndex(60_100);
        scene.actor(2).leads();
        scene.run(30);

        staysQuiet();
    }

    @Test
    void anotherRestartEndsItOnlyOverTheOldDirectories() {
        comeBackWith(8, 1, 2, 3);
        comeBackWith(100, 1, 2, 3);
        scene.expect(HISTORY_LOST, VerdictState.FIRING);
        comeBackWith(50_010, 1, 2, 3);
        scene.expect(HISTORY_LOST, VerdictState.OK);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 20})
    void aMemberThatJoinsLateAndLeadsDoesNotPageAgain(int joinsAfterMinutes) {
        scene.actor(3).fails(ScrapeFailure.REFUSED);
        comeBackWith(8, 1, 2);
        scene.run(joinsAfterMinutes * 60);
        scene.actor(3).answers();
        comeBackWith(joinsAfterMinutes * 60 + 20, 3);
        scene.run(11 * 60);
        scene.actor(1).follows();
        scene.actor(3).leads();
        scene.run(5);

        scene.actor(1).restarts();
        scene.actor(1).commitIndex(5000);
        scene.run(30);

        scene.expect(HISTORY_LOST, VerdictState.OK);
    }

    @Test
    void aRestartAtItsEndDoesNotRenewIt() {
        comeBackWith(8, 1, 2, 3);
        scene.run(14 * 60 + 30);
        scene.all(actor -> actor.fails(ScrapeFailure.REFUSED));
        scene.run(30);
        scene.all(Scene.Actor::answers);

        comeBackWith(5000, 1, 2, 3);
        scene.run(15);

        scene.expect(HISTORY_LOST, VerdictState.OK);
    }

    @Test
    void aRestartOfTheAgentDoesNotEndIt() {
        comeBackWith(8, 1, 2, 3);
        scene.agentRestartsWithItsJournal(Duration.ofSeconds(3));
        scene.run(60);
        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
    }

    @Test
    void emptyDiscoveryAfterARestartOfTheAgentDoesNotEndIt() {
        comeBackWith(8, 1, 2, 3);
        scene.agentRestartsWithItsJournal(Duration.ofSeconds(3));
        scene.discoveryIsBrieflyEmpty();
        scene.run(60);
        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
    }

    @Test
    void thePositionBeforeALossIsStoredWhileTheProfileReportsIt() {
        scene.actor(1).says(SignalNames.LACKS_DATA, 1);
        scene.all(actor -> actor.commitIndex(8));
        scene.run(5);
        assertThat(scene.ledger().toStore())
                .isNotNull()
                .extracting(StoredPosition::position)
                .isEqualTo(50_010L);

        scene.actor(1).says(SignalNames.LACKS_DATA, 0);
        scene.run(1);
        assertThat(scene.ledger().toStore())
                .isNotNull()
                .extracting(StoredPosition::position)
                .isEqualTo(14L);
    }

    @ParameterizedTest
    @CsvSource({"1, 8, FIRING", "39990, 50000, OK", "40000, 50010, OK", "40000, 8, OK"})
    void aRestartedAgentComparesWithTheStoredRevision(int revision, int index, VerdictState expected) {
        scene.useRulesOf("etcd");
        scene.agentRestartsWithPosition(new StoredPosition("", 40_000, false, 0, scene.now(), List.of()));
        scene.all(actor -> actor.says(Signal.REVISION, revision));

        comeBackWith(index, 1, 2, 3);

        scene.expect(HISTORY_LOST, expected);
    }

    @ParameterizedTest
    @CsvSource({"39999, FIRING", "40000, OK", "1000040000, OK"})
    void anyFallOfACommittedRevisionCountsAfterTheAgentWasDown(int revision, VerdictState expected) {
        scene.useRulesOf("etcd");
        scene.agentRestartsWithPosition(new StoredPosition("revision", 40_000, true, 2, scene.now(), List.of()));
        scene.all(actor -> actor.says(Signal.REVISION, revision));

        comeBackWith(8, 1, 2, 3);

        scene.expect(HISTORY_LOST, expected);
        scene.expect(LOG_RESTARTED, VerdictState.OK);
    }

    @Test
    void aLeaderThatStillAppliesItsLogHasLostNothing() {
        scene.useRulesOf("etcd");
        scene.agentRestartsWithPosition(new StoredPosition("revision", 40_000, true, 2, scene.now(), List.of()));
        scene.all(actor -> actor.says(Signal.REVISION, 39_000));
        scene.all(actor -> actor.says(Signal.APPLIED_INDEX, 49_000));
        comeBackWith(50_010, 1, 2, 3);
        scene.run(120);
        scene.expectUnknown(HISTORY_LOST, null, "no-commit-yet");

        scene.all(actor -> actor.says(Signal.REVISION, 40_000));
        scene.all(actor -> actor.says(Signal.APPLIED_INDEX, 50_010));
        scene.run(5);

        staysQuiet();
    }

    @ParameterizedTest
    @CsvSource({"49000, FIRING", "50010, OK"})
    void anyFallOfACommittedIndexCountsAfterTheAgentWasDown(int index, VerdictState expected) {
        scene.agentRestartsWithPosition(new StoredPosition("commit-index", 50_010, true, 2, scene.now(), List.of()));

        comeBackWith(index, 1, 2, 3);

        scene.expect(HISTORY_LOST, expected);
    }

    @ParameterizedTest
    @CsvSource({"40000, OK, FIRING", "39999, FIRING, OK", "40001, FIRING, OK"})
    void aRestoreToExactlyTheSameRevisionOnlyWarns(int revision, VerdictState page, VerdictState warning) {
        scene.all(actor -> actor.says(Signal.REVISION, 40_000));
        watchAs("etcd");

        scene.all(actor -> actor.says(Signal.REVISION, revision));
        comeBackWith(8, 1, 2, 3);
        scene.all(actor -> actor.says(Signal.REVISION, revision + 50));
        scene.run(5);

        scene.expect(HISTORY_LOST, page);
        scene.expect(LOG_RESTARTED, warning);
    }

    @Test
    void aLossAfterSuchARestorePages() {
        aRestoreToExactlyTheSameRevisionOnlyWarns(40_000, VerdictState.OK, VerdictState.FIRING);
        scene.run(120);

        scene.all(actor -> actor.says(Signal.REVISION, 40_000));
        comeBackWith(8, 1, 2, 3);

        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 100})
    void anEmptiedClusterPagesAlthoughItHasPassedTheShortLogOfARestore(int firstIndex) {
        aRestoreToExactlyTheSameRevisionOnlyWarns(40_000, VerdictState.OK, VerdictState.FIRING);

        scene.all(actor -> actor.says(Signal.REVISION, 90));
        comeBackWith(firstIndex, 1, 2, 3);
        scene.run(60);

        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
        scene.expect(LOG_RESTARTED, VerdictState.OK);
    }

    @Test
    void aRevisionThatRisesWithTheReplayOfAnIntactLogIsNoLoss() {
        scene.all(actor -> actor.says(Signal.REVISION, 40_000));
        watchAs("etcd");

        scene.all(actor -> actor.says(Signal.REVISION, 39_000));
        scene.all(actor -> actor.says(Signal.APPLIED_INDEX, 49_000));
        comeBackWith(50_020, 1, 2, 3);
        scene.run(120);
        scene.all(actor -> actor.says(Signal.REVISION, 40_000));
        scene.all(actor -> actor.says(Signal.APPLIED_INDEX, 50_020));
        scene.run(5);

        staysQuiet();
        assertThat(scene.said(LOG_RESTARTED)).noneMatch(Verdict::firing);
    }

    @ParameterizedTest
    @CsvSource({"true, OK", "false, FIRING"})
    void lessDataAtOtherAddressesIsALossUnlessANewHistoryBegins(boolean newHistory, VerdictState expected) {
        scene.movesToOtherHosts(newHistory);
        scene.all(actor -> actor.commitIndex(8));
        scene.run(15);

        scene.expect(HISTORY_LOST, expected);
        assertThat(scene.said(HISTORY_REWRITTEN)).noneMatch(Verdict::firing);
    }

    @Test
    void turningThePageOffEndsTheLoss() {
        comeBackWith(8, 1, 2, 3);
        assertThat(scene.ledger().lacksData("server-1")).isTrue();

        scene.turnsOff(HISTORY_LOST);
        scene.run(5);

        assertThat(scene.ledger().lacksData("server-1")).isFalse();
    }

    @Test
    void aRestoreToTheRevisionOfAStoppedMemberPages() {
        scene.all(actor -> actor.says(Signal.REVISION, 30_000));
        watchAs("etcd");
        scene.actor(1).fails(ScrapeFailure.REFUSED);
        scene.actor(2).leads();
        scene.all(actor -> actor.says(Signal.REVISION, 40_000));
        scene.run(10);

        scene.all(actor -> actor.says(Signal.REVISION, 30_000));
        scene.actor(2).follows();
        scene.actor(1).answers();
        comeBackWith(8, 1, 2, 3);

        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
    }

    /** In some libraries the commit index rises with the replay, as it does with new writes to an empty log. */
    @ParameterizedTest
    @CsvSource({
        "1, false, FIRING",
        "7, false, FIRING",
        "8, true, FIRING",
        "NaN, true, FIRING",
        "8, false, UNKNOWN",
        "NaN, false, UNKNOWN"
    })
    void anApplicationsGroupPagesIfItsTermIsNotNewOrItSaysThatItRuns(double term, boolean runs, VerdictState expected) {
        scene.all(actor -> actor.says(Signal.TERM, 7));
        watchAs("raft");

        scene.all(actor -> actor.says(Signal.TERM, term));
        scene.all(actor -> actor.says("reply-running", runs ? 1 : 0));
        comeBackWith(8, 1, 2, 3);
        scene.run(300);

        scene.expect(HISTORY_LOST, expected);
    }

    @Test
    void aLeaderThatSaysItIsStartingProvesNothingUntilItRuns() {
        scene.all(actor -> actor.says(Signal.TERM, 7));
        watchAs("raft");

        scene.all(actor -> actor.says("reply-starting", 1));
        comeBackWith(8, 1, 2, 3);
        scene.run(60);
        scene.expect(HISTORY_LOST, VerdictState.UNKNOWN);

        scene.all(actor -> actor.says("reply-starting", 0));
        scene.run(60);
        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
    }

    /** Apache Ratis numbers its first entry 0. */
    @ParameterizedTest
    @CsvSource({"1, FIRING", "8, UNKNOWN"})
    void anIdleApplicationsGroupPagesAtIndexZero(int term, VerdictState expected) {
        scene.all(actor -> actor.says(Signal.TERM, 7));
        watchAs("raft");

        scene.all(actor -> actor.says(Signal.TERM, term));
        scene.all(actor -> actor.commits(0));
        comeBackWith(0, 1, 2, 3);

        scene.expect(HISTORY_LOST, expected);
    }

    @Test
    void aLaterElectionDoesNotTakeBackTheLossOfAnApplicationsGroup() {
        anApplicationsGroupPagesIfItsTermIsNotNewOrItSaysThatItRuns(7, false, VerdictState.FIRING);

        scene.all(actor -> actor.says(Signal.TERM, 8));
        scene.actor(1).follows();
        scene.actor(2).leads();
        scene.run(60);

        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
    }

    @Test
    void membersThatAreFirstSeenAfterThatReportDoNotRenewIt() {
        scene.useRulesOf("etcd");
        scene.agentRestartsWithPosition(new StoredPosition("", 40_000, false, 0, scene.now(), List.of()));
        scene.all(actor -> actor.says(Signal.REVISION, 1));
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.actor(3).fails(ScrapeFailure.REFUSED);
        comeBackWith(8, 1);
        scene.run(16 * 60);

        scene.all(Scene.Actor::answers);
        scene.all(actor -> actor.commitIndex(5000));
        scene.actor(1).follows();
        scene.actor(2).leads();
        scene.run(30);

        scene.expect(HISTORY_LOST, VerdictState.OK);
    }

    @Test
    void aLossWhileTheAgentWasDownEndsOnTheOriginalData() {
        aRestartedAgentComparesWithTheStoredRevision(1, 8, VerdictState.FIRING);

        scene.all(actor -> actor.says(Signal.REVISION, 40_000));
        comeBackWith(50_010, 1, 2, 3);

        scene.expect(HISTORY_LOST, VerdictState.OK);
    }

    @Test
    void aClusterThatCommitsItsLastEntriesOnceMoreHasLostNothing() {
        comeBackWith(50_006, 1, 2, 3);
        staysQuiet();
    }

    @Test
    void followersThatComeBackEmptyCatchUp() {
        comeBackWith(8, 2, 3);
        staysQuiet();
    }

    @Test
    void oneMemberThatLeadsAnEmptyLogIsNotTheCluster() {
        comeBackWith(8, 1);
        staysQuiet();
    }

    @Test
    void aRestoreThatChangesMemberIdsLosesHistory() {
        for (int member = 1; member <= 3; member++) {
            scene.actor(member).isKnownAs("other-" + member);
        }
        comeBackWith(8, 1, 2, 3);
        scene.expectFiring(HISTORY_LOST, Severity.PAGE);
        assertThat(scene.verdict(HISTORY_LOST).evidence()).containsEntry("identity_changed", true);
    }

    @Test
    void nobodyKnowsWithoutAFirstCommitAnIndexOrALeader() {
        scene.all(actor -> actor.commits(0));
        comeBackWith(0, 1, 2, 3);
        scene.expectUnknown(HISTORY_LOST, null, "no-commit-yet");
        comeBackWith(Double.NaN, 1, 2, 3);
        scene.expectUnknown(HISTORY_LOST, null, "no-signal");
        scene.all(Scene.Actor::isLeaderless);
        scene.run(3);
        scene.expectUnknown(HISTORY_LOST, null, "no-single-leader");
    }

    private void comeBackWith(double index, int... members) {
        for (int member : members) {
            scene.actor(member).restarts();
            scene.actor(member).commitIndex(index);
        }
        scene.actor(1).leads();
        scene.run(15);
    }

    private void staysQuiet() {
        scene.expect(HISTORY_LOST, VerdictState.OK);
        assertThat(scene.said(HISTORY_LOST)).noneMatch(Verdict::firing);
    }
}
