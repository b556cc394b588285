package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.LIKELY;
import static io.quorumwatch.bus.Likelihood.POSSIBLE;
import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;
import static io.quorumwatch.catalogue.runbook.Cause.LINK_CUT;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_FROZEN;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_NEVER_JOINED;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_RESTARTED;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_STARVED;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_STOPPED;
import static io.quorumwatch.catalogue.runbook.Cause.NETWORK_PARTITION;
import static io.quorumwatch.catalogue.runbook.Cause.UNKNOWN;
import static io.quorumwatch.catalogue.runbook.Cause.WATCHER_CUT_OFF;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Processes: stopped, never there, frozen, starved, begun anew; and the aggregator's. */
@Tag("slow")
class RunbookProcessTest {

    /** It was started again at another address, which the configuration does not know yet. */
    @Test
    void whomAllPeersHaveFoundAgainRunsSomewhereElse() {
        Case.of(3)
                .refuses("m2")
                .bonds(1, "m1", "m3")
                .link("m1", "m2", false)
                .link("m3", "m2", false)
                .passes(12)
                .firesFor("m2", "member-down")
                .bonds(2, "m1", "m3")
                .link("m1", "m2", true)
                .link("m3", "m2", true)
                .passes(10)
                .ranking()
                .isUnknown()
                .knows(UNKNOWN, "scraping m2 fails: refused, but all peers have bonds to it")
                .advises(UNKNOWN, "correct the address of m2");
    }

    @Test
    void aMemberWhosePortRefusesAndWhosePeersLostItHasStopped() {
        Case.of(3)
                .refuses("m2")
                .bonds(1, "m1", "m3")
                .passes(10)
                .firesFor("m2", "member-down")
                .fires("round-stall")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2")
                .knows(MEMBER_STOPPED, "refused connections since 2026-05-01T12:00:31Z")
                .knows(MEMBER_STOPPED, "every responding peer has lost its bond to m2")
                .advises(MEMBER_STOPPED, "127.0.0.1")
                .doesNotName(MEMBER_FROZEN, NETWORK_PARTITION);
    }

    @Test
    void severalStoppedMembersAreNamedTogetherAndInOrder() {
        Case.of(5)
                .refuses("m5", "m2", "m4")
                .bonds(1, "m1", "m3")
                .passes(10)
                .fires("quorum-lost")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2", "m4", "m5");
    }

    @Test
    void whereOneMemberRunsTheNetworkPartsNobody() {
        Case.of(3)
                .refuses("m1", "m2")
                .bonds(0, "m3")
                .passes(10)
                .fires("quorum-lost")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m1", "m2")
                .doesNotName(NETWORK_PARTITION, LINK_CUT);
    }

    // In a network of containers a name leads somewhere as long as its container runs.
    @Test
    void aMemberWhoseNameIsGoneAndWhosePeersLostItHasStopped() {
        Case.of(3)
                .fails(ScrapeFailure.DNS, "m2")
                .bonds(1, "m1", "m3")
                .passes(10)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2")
                .knows(MEMBER_STOPPED, "m2: its host name has not resolved since 2026-05-01T12:00:31Z");
    }

    @Test
    void whoIsLeftAloneByMembersWhoseNamesAreGoneIsNotRefusedByThem() {
        Case.of(3)
                .fails(ScrapeFailure.DNS, "m2", "m3")
                .bonds(0, "m1")
                .passes(10)
                .fires("quorum-lost")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2", "m3")
                .doesNotName("attestation-refused");
    }

    @Test
    void aMemberWhoseNameAloneIsGoneHasNotStopped() {
        Case.of(3)
                .fails(ScrapeFailure.DNS, "m2")
                .passes(40)
                .firesFor("m2", "member-down")
                .ranking()
                .doesNotName(MEMBER_STOPPED);
    }

    @ParameterizedTest
    @EnumSource(names = {"DNS", "CLOSED"})
    void whereTheAggregatorCannotBeReachedNobodyKnowsWhetherClientsAreThere(ScrapeFailure how) {
        Case.of(3)
                .fails(how, "aggregator")
                .passes(30)
                .fires("participants-zero")
                .firesFor("aggregator", "member-down")
                .ranking()
                .begins("aggregator-stopped", POSSIBLE, "aggregator")
                .goesOn("clients-absent", POSSIBLE)
                .doesNotKnow("clients-absent", "aggregator, which registers them, does not respond");
    }

    /** Its log is read before its page is looked at again. */
    @Test
    void aMemberThatComesUpForTheFirstTimeWasNotRunningBefore() {
        Case.beginning(3)
                .refuses("m3")
                .isOutside("m1", "m2")
                .passes(5)
                .joins(1, "m1", "m2")
                .leads("m1")
                .passes(30)
                .firesFor("m3", "member-down")
                .logs("m3", EventKind.NODE_UP)
                .ranking()
                .begins(MEMBER_NEVER_JOINED, VERY_LIKELY, "m3")
                .saysNothingOf("m3 was running before");
    }

    @Test
    void whereNoLogIsReadNoneSaysThatNobodyCatchesUpOrIsMissed() {
        Case.of(3)
                .restarts("m2")
                .passes(3)
                .firesFor("m2", "member-lagging")
                .ranking()
                .doesNotKnow(MEMBER_RESTARTED, "whether m2 is catching up (its log is not read)")
                .saysNothingOf("no log says");
    }

    @Test
    void aMemberThatIsOnlySilentHasNotStopped() {
        Case.of(3)
                .isSilent("m2")
                .bonds(1, "m1", "m3")
                .passes(10)
                .firesFor("m2", "member-down")
                .ranking()
                .doesNotName(MEMBER_STOPPED);
    }

    @Test
    void aMemberThatPeersKeepTheirBondsToMayOnlyHaveLostItsPage() {
        Case.of(3)
                .refuses("m2")
                .passes(40)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STOPPED, POSSIBLE, "m2")
                .doesNotKnow(MEMBER_STOPPED, "whether m2 is running")
                .countsAgainst(MEMBER_STOPPED, "2 of 2 peers of m2 have kept their bond to it");
    }

    @Test
    void aPageThatRefusesIsNoSureProofWhileThePeersHaveNotHadTheTimeToGiveTheirBondsUp() {
        Case gone = Case.of(3).refuses("m2").passes(3).firesFor("m2", "member-down");
        gone.ranking()
                .begins(MEMBER_STOPPED, LIKELY, "m2")
                .knows(MEMBER_STOPPED, "m2 was running before")
                .doesNotKnow(MEMBER_STOPPED, "the peer timeout has not passed yet");

        gone.bonds(1, "m1", "m3").passes(1).ranking().begins(MEMBER_STOPPED, VERY_LIKELY, "m2");
    }

    @Test
    void whoIsSilentAndLackedByAPeerMayBeFrozenAtOnce() {
        Case.of(3)
                .isSilent("m2")
                .bonds(1, "m1")
                .passes(3)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_FROZEN, LIKELY, "m2")
                .guesses(MEMBER_FROZEN)
                .advises(MEMBER_FROZEN, "check the process of m2");
    }

    @Test
    void whoIsSilentWhereNobodyTellsOfBondsMayBeFrozenAtOnce() {
        Case.of(3)
                .hides(Signal.BONDS, "m1", "m2", "m3")
                .isSilent("m2")
                .passes(3)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_FROZEN, LIKELY, "m2");
    }

    @Test
    void whetherPeersLostAStoppedMemberIsUnknownWhereNobodyTellsOfBonds() {
        Case.of(3)
                .hides(Signal.BONDS, "m1", "m2", "m3")
                .refuses("m2")
                .passes(10)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2")
                .knows(MEMBER_STOPPED, "m2 was running before")
                .doesNotKnow(MEMBER_STOPPED, "whether peers have lost their bonds to m2");
    }

    @Test
    void aBondThatIsMissingToSomebodyElseSaysNothingOfAStoppedMember() {
        Case.of(5)
                .link("m1", "m2", true)
                .link("m3", "m2", true)
                .link("m4", "m2", true)
                .link("m5", "m2", true)
                .bonds(3, "m1", "m3", "m4", "m5")
                .refuses("m2")
                .passes(3)
                .firesFor("m2", "member-down")
                .ranking()
                .countsAgainst(MEMBER_STOPPED, "4 of 4 peers of m2 have kept their bond to it");
    }

    @Test
    void aMemberThatWasMissingWhenTheCommitteeBeganNeverJoined() {
        Case.beginning(3)
                .refuses("m3")
                .isOutside("m1", "m2")
                .passes(5)
                .joins(1, "m1", "m2")
                .leads("m1")
                .passes(30)
                .firesFor("m3", "member-down")
                .ranking()
                .begins(MEMBER_NEVER_JOINED, VERY_LIKELY, "m3")
                .knows(MEMBER_NEVER_JOINED, "the committee started without m3")
                .goesOn(MEMBER_STOPPED, LIKELY, "m3")
                .advises(MEMBER_NEVER_JOINED, "correct the committee's size");
    }

    @Test
    void whoWasGoneBeforeTheWatchBeganMayHaveStoppedOrNeverBeenThere() {
        Case.beginning(3)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(20)
                .firesFor("m3", "member-down")
                .ranking()
                .begins(MEMBER_STOPPED, LIKELY, "m3")
                .goesOn(MEMBER_NEVER_JOINED, LIKELY, "m3")
                .doesNotKnow(MEMBER_STOPPED, "whether peers have lost their bonds to m3")
                .countsAgainst(MEMBER_NEVER_JOINED, "was not seen starting without m3");
    }

    @Test
    void aMemberThatRanBeforeDidJoin() {
        Case.of(3)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(20)
                .firesFor("m3", "member-down")
                .ranking()
                .doesNotName(MEMBER_NEVER_JOINED);
    }

    @Test
    void aMemberThatAnswersWithoutItsGroupWhileTheOthersWorkNeverJoined() {
        Case.beginning(3)
                .isOutside("m3")
                .bonds(1, "m1", "m2")
                .passes(130)
                .firesFor("m3", "member-booting")
                .ranking()
                .begins(MEMBER_NEVER_JOINED, LIKELY, "m3")
                .knows(MEMBER_NEVER_JOINED, "has been running outside the committee since 2026-05-01T12:00:01Z")
                .advises(MEMBER_NEVER_JOINED, "log of m3");
    }

    @Test
    void aMemberThatRefusesAfterItWasSilentHasRefusedSinceThen() {
        Case.of(3)
                .isSilent("m2")
                .passes(40)
                .refuses("m2")
                .bonds(1, "m1", "m3")
                .passes(5)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2")
                .knows(MEMBER_STOPPED, "refused connections since 2026-05-01T12:01:11Z");
    }

    @Test
    void aMemberWhoseHostIsGoneIsLookedForAtItsHost() {
        Case.of(3)
                .passes(10)
                .fails(ScrapeFailure.UNREACHABLE, "m2")
                .bonds(1, "m1", "m3")
                .passes(25)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_FROZEN, VERY_LIKELY, "m2")
                .knows(MEMBER_FROZEN, "m2 has been unreachable since 2026-05-01T12:00:")
                .advises(MEMBER_FROZEN, "ping -c 3");
    }

    @Test
    void whatAMemberWroteBetweenItsStartAndItsSilenceDoesNotShowThatItWorks() {
        Case.of(3)
                .logsAreRead()
                .refuses("m2")
                .bonds(1, "m1", "m3")
                .passes(20)
                .logs("m2", EventKind.NODE_UP)
                .isSilent("m2")
                .passes(20)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_FROZEN, VERY_LIKELY, "m2")
                .knows(MEMBER_FROZEN, "has not responded since 2026-05-01T12:00:51Z");
    }

    @Test
    void aMemberThatItsPeersShowInTheCommitteeHasJoinedWhateverItsPageLacks() {
        Case.beginning(3)
                .isOutside("m3")
                .passes(40)
                .fires("quorum-margin")
                .ranking()
                .doesNotName(MEMBER_NEVER_JOINED);
        Case.beginning(3)
                .isSilent("m3")
                .link("m1", "m3", true)
                .link("m2", "m3", true)
                .passes(40)
                .fires("quorum-margin")
                .ranking()
                .doesNotName(MEMBER_NEVER_JOINED);
    }

    @Test
    void whereItsPeersDisagreeItIsUnknownWhetherAMemberEverJoined() {
        Case.beginning(3)
                .isOutside("m3")
                .bonds(1, "m1")
                .passes(40)
                .fires("quorum-margin")
                .ranking()
                .goesOnOrBegins(MEMBER_NEVER_JOINED, POSSIBLE)
                .doesNotKnow(MEMBER_NEVER_JOINED, "its peers disagree");
    }

    @Test
    void aSystemWithoutAUniverseIsNotAskedForItsUniverse() {
        Case.without("netsy", 3)
                .isOutside("m3")
                .bonds(1, "m1", "m2")
                .passes(130)
                .firesFor("m3", "member-booting")
                .ranking()
                .begins(MEMBER_NEVER_JOINED, LIKELY, "m3")
                .saysNothingOf("universe")
                .saysNothingOf("zipnet");
    }

    @Test
    void whetherAMemberThatWasNotLookedAtEverJoinedIsUnknown() {
        Case.beginning(3)
                .isNotLookedAt("m3")
                .passes(20)
                .fires("round-stall")
                .ranking()
                .goesOnOrBegins(MEMBER_NEVER_JOINED, POSSIBLE)
                .doesNotKnow(MEMBER_NEVER_JOINED, "m3 has not been scraped yet");
    }

    @Test
    void aMemberThatTakesConnectionsAndSaysNothingIsFrozen() {
        Case.of(3)
                .isSilent("m1")
                .bonds(1, "m2", "m3")
                .leads("m2")
                .passes(10)
                .firesFor("m1", "member-down")
                .ranking()
                .begins(MEMBER_FROZEN, VERY_LIKELY, "m1")
                .advises(MEMBER_FROZEN, "ps -o pid,stat");
    }

    @Test
    void aMemberThatAnswersWhileItsGroupStandsStillIsFrozen() {
        Case.of(3)
                .passes(10)
                .firesFor("m3", "member-hung")
                .ranking()
                .begins(MEMBER_FROZEN, LIKELY, "m3")
                .knows(MEMBER_FROZEN, "m3 responds, but its activity counters do not change");
    }

    @Test
    void aMemberThatComesAndGoesIsStarvedAndNotFrozen() {
        comesAndGoes(Case.of(3).logsAreRead())
                .isSilent("m2")
                .logs("m1", EventKind.BOND_SILENT, "m2")
                .passes(3)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STARVED, VERY_LIKELY, "m2")
                .knows(MEMBER_STARVED, "stopped responding 4 times in 5 min")
                .knows(MEMBER_STARVED, "peers missed heartbeats of m2")
                .doesNotName(MEMBER_FROZEN);
    }

    @Test
    void aMemberThatWritesItsLogAndAnswersNoLookIsStarvedAndNotFrozen() {
        writesAfterEightSecondsOfSilence()
                .passes(1)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STARVED, VERY_LIKELY, "m2")
                .knows(MEMBER_STARVED, "m2 was still logging at 2026-05-01T12:00:38Z");
    }

    @Test
    void aFrozenMemberThatWakesWritesBeforeItAnswersAndWasNotStarved() {
        writesAfterEightSecondsOfSilence()
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_FROZEN, VERY_LIKELY, "m2")
                .doesNotName(MEMBER_STARVED);
    }

    /** {@code m2} answers no look, its peers miss it, and now it has written a line. */
    private static Case writesAfterEightSecondsOfSilence() {
        return Case.of(3)
                .logsAreRead()
                .isSilent("m2")
                .passes(8)
                .logs("m2", EventKind.ELECTION_STARTED)
                .logs("m1", EventKind.BOND_SILENT, "m2");
    }

    @Test
    void aMemberThatRestartsEachTimeIsNotStarved() {
        Case looping = Case.of(3);
        for (int burst = 0; burst < 3; burst++) {
            looping.refuses("m2").passes(4).restarts("m2").passes(6);
        }
        looping.firesFor("m2", "crash-loop")
                .ranking()
                .doesNotName(MEMBER_STARVED)
                .begins("crash-loop", LIKELY, "m2")
                .proves("crash-loop");
    }

    @Test
    void aMemberInACrashLoopThatIsDownAgainHasStoppedOnlyWhenItStaysDown() {
        Case looping = Case.of(3);
        for (int start = 0; start < 3; start++) {
            looping.refuses("m2").passes(3).restarts("m2").passes(7);
        }
        looping.firesFor("m2", "crash-loop").refuses("m2").beginsFor("m2", "member-down");
        looping.passes(1).ranking().begins("crash-loop", LIKELY, "m2");

        looping.bonds(1, "m1", "m3")
                .passes(9)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2");
    }

    @Test
    void whetherPeersMissedTheHeartbeatsOfAStarvedMemberIsToldByNoPage() {
        comesAndGoes(Case.of(3)).firesFor("m2", "member-down").ranking().begins(MEMBER_STARVED, LIKELY, "m2");
    }

    /** {@code m2} does not answer for four seconds of ten, three times. */
    private static Case comesAndGoes(Case starving) {
        for (int burst = 0; burst < 3; burst++) {
            starving.isSilent("m2").passes(4).answers("m2").passes(6);
        }
        return starving;
    }

    @Test
    void aMemberWhoseCountersBeginAnewAndThatCatchesUpHasRestarted() {
        Case.of(3)
                .passes(60)
                .restarts("m3")
                .logs("m3", EventKind.CATCH_UP_STARTED)
                .passes(3)
                .firesFor("m3", "member-lagging")
                .ranking()
                .begins(MEMBER_RESTARTED, VERY_LIKELY, "m3")
                .knows(MEMBER_RESTARTED, "restarted at 2026-05-01T12:01:31Z");
    }

    @Test
    void aRestartLongAgoExplainsNothing() {
        Case.of(3)
                .passes(60)
                .restarts("m3")
                .passes(302)
                .firesFor("m3", "member-lagging")
                .ranking()
                .isUnknown();
    }

    @Test
    void whatKeepsAMemberOutsideComesBeforeItsRestart() {
        Case.of(3)
                .passes(60)
                .restarts("m3")
                .isOutside("m3")
                .bonds(1, "m1", "m2")
                .passes(400)
                .firesFor("m3", "member-booting")
                .ranking()
                .begins("relay-unreachable", LIKELY)
                .guesses("relay-unreachable")
                .goesOn(MEMBER_RESTARTED, LIKELY, "m3")
                .knows(MEMBER_RESTARTED, "has not joined since")
                .doesNotName(MEMBER_NEVER_JOINED);
    }

    @Test
    void aWholeCommitteeThatBeginsIsNoMembersRestart() {
        Case.of(3)
                .passes(60)
                .restarts("m1", "m2", "m3")
                .passes(5)
                .fires("round-stall")
                .ranking()
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void aMemberThatBeginsAnewAsSoonAsTheCommitteeHadSettledHasRestarted() {
        settled(12)
                .restarts("m2")
                .passes(3)
                .firesFor("m2", "member-lagging")
                .ranking()
                .begins(MEMBER_RESTARTED, LIKELY, "m2")
                .knows(MEMBER_RESTARTED, "restarted at 2026-05-01T12:00:18Z");
    }

    @Test
    void eachMemberOfACommitteeThatIsRestartedOneByOneHasRestartedTheLastOneToo() {
        settled(12)
                .restarts("m1")
                .passes(20)
                .restarts("m2")
                .passes(20)
                .restarts("m3")
                .passes(3)
                .firesFor("m3", "member-lagging")
                .ranking()
                .begins(MEMBER_RESTARTED, LIKELY, "m2", "m3");
    }

    @Test
    void theNextStepNamesAllWhoNeedIt() {
        Case.of(5)
                .passes(5)
                .refuses("m1", "m2")
                .bonds(2, "m3", "m4", "m5")
                .passes(5)
                .firesFor("m1", "member-down")
                .firesFor("m2", "member-down")
                .ranking()
                .advises(MEMBER_STOPPED, "find out why m1 is not running")
                .advises(MEMBER_STOPPED, "the same applies to m2");
    }

    @Test
    void theOnlyMemberOfAClusterRestartsToo() {
        Case.of(1)
                .passes(60)
                .restarts("m1")
                .passes(5)
                .firesFor("m1", "crash-loop")
                .ranking()
                .begins("crash-loop", LIKELY, "m1")
                .goesOn(MEMBER_RESTARTED, LIKELY, "m1");
    }

    @Test
    void whoBeginsAnewBeforeTheCommitteeHasSettledBelongsToItsBeginning() {
        settled(8)
                .restarts("m2")
                .passes(3)
                .firesFor("m2", "member-lagging")
                .ranking()
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void aWholeCommitteeThatBeginsAnewSoonAfterItHadSettledIsNoMembersRestart() {
        settled(12)
                .restarts("m1", "m2", "m3")
                .passes(5)
                .fires("round-stall")
                .ranking()
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void whoIsFirstSeenAfterTheCommitteeHadSettledOnlyBeginsLate() {
        Case.beginning(3)
                .refuses("m3")
                .isOutside("m1", "m2")
                .passes(5)
                .joins(1, "m1", "m2")
                .leads("m1")
                .passes(20)
                .joins(2, "m3")
                .logs("m3", EventKind.NODE_UP)
                .passes(3)
                .firesFor("m3", "member-lagging")
                .ranking()
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void whoBeganWhenTheWatchDidIsNotSaidToHaveRestartedBecauseTheOthersWereQuicker() {
        Case.beginning(3)
                .passes(1)
                .logs("m2", EventKind.NODE_UP)
                .passes(20)
                .firesFor("m2", "member-lagging")
                .ranking()
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void whoWasThereAndBeginsAnewSoonAfterTheWatchBeganHasRestarted() {
        Case.beginning(3)
                .passes(8)
                .restarts("m2")
                .passes(3)
                .firesFor("m2", "member-lagging")
                .ranking()
                .begins(MEMBER_RESTARTED, LIKELY, "m2");
    }

    /** A committee that was seen to begin, and has had one leader for so many seconds. */
    private static Case settled(int seconds) {
        return Case.beginning(3)
                .isOutside("m1", "m2", "m3")
                .passes(5)
                .joins(2, "m1", "m2", "m3")
                .leads("m1")
                .passes(seconds);
    }

    @Test
    void whoWasNeverThereDidNotRunBeforeTheOthersBegan() {
        Case.beginning(3)
                .refuses("m3")
                .restarts("m1", "m2")
                .passes(5)
                .fires("round-stall")
                .ranking()
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void anAggregatorThatStartsAgainAndAgainIsInACrashLoop() {
        Case.of(3)
                .restarts("aggregator")
                .passes(20)
                .refuses("aggregator")
                .passes(5)
                .restarts("aggregator")
                .passes(20)
                .refuses("aggregator")
                .passes(5)
                .firesFor("aggregator", "crash-loop")
                .firesFor("aggregator", "member-down")
                .ranking()
                .begins("aggregator-crash-loop", VERY_LIKELY, "aggregator")
                .goesOn("aggregator-stopped", VERY_LIKELY, "aggregator")
                .advises("aggregator-crash-loop", "split the publishers")
                .advises("aggregator-crash-loop", "stream buffer");
    }

    @Test
    void oneRestartOfTheAggregatorIsNoCrashLoop() {
        Case.of(3)
                .refuses("aggregator")
                .passes(5)
                .restarts("aggregator")
                .passes(5)
                .fires("round-stall")
                .ranking()
                .doesNotName("aggregator-crash-loop", "aggregator-stopped");
    }

    @Test
    void anOldPanicDoesNotMakeACrashLoopLikelier() {
        Case.of(3)
                .logs("aggregator", EventKind.PANIC)
                .passes(900)
                .restarts("aggregator")
                .passes(20)
                .restarts("aggregator")
                .passes(20)
                .firesFor("aggregator", "crash-loop")
                .ranking()
                .begins("aggregator-crash-loop", LIKELY, "aggregator");
    }

    @Test
    void aStoppedAggregatorStopsTheRounds() {
        Case.of(3)
                .refuses("aggregator")
                .passes(30)
                .fires("round-stall")
                .firesFor("aggregator", "member-down")
                .ranking()
                .begins("aggregator-stopped", VERY_LIKELY, "aggregator")
                .doesNotName(MEMBER_STOPPED)
                .saysNothingOf("bonds to aggregator");
    }

    @Test
    void aStoppedAggregatorDoesNotTakeTheCommitteesLeaderAway() {
        Case.of(3)
                .refuses("aggregator")
                .leads()
                .passes(30)
                .fires("leader-absent")
                .ranking()
                .doesNotName("aggregator-stopped");
    }

    @Test
    void aRestartThatTheMemberHasGotOverExplainsNothingThatBeginsLater() {
        Case.of(3)
                .restarts("m2")
                .passes(40)
                .isSilent("m3")
                .bonds(1, "m1", "m2")
                .passes(5)
                .firesFor("m3", "member-down")
                .fires("leader-absent")
                .ranking()
                .begins(MEMBER_FROZEN, VERY_LIKELY, "m3")
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void aRestartExplainsWhatBeganBeforeTheMemberHadGotOverIt() {
        Case.of(3)
                .restarts("m2")
                .passes(3)
                .fires("leader-absent")
                .passes(60)
                .ranking()
                .begins(MEMBER_RESTARTED, LIKELY, "m2");
    }

    @Test
    void aRestartAfterWhichTheMemberLacksABondIsNotOver() {
        Case.of(3)
                .restarts("m2")
                .bonds(1, "m2", "m1")
                .passes(40)
                .fires("leader-absent")
                .ranking()
                .begins(MEMBER_RESTARTED, LIKELY, "m2");
    }

    @Test
    void whereNoBondsAreToldARestartIsOverWhenTheMemberHasAnsweredForAWhile() {
        Case restarted = Case.of(3).hides(Signal.BONDS, "m2").restarts("m2").passes(5);
        restarted.fires("leader-absent").ranking().begins(MEMBER_RESTARTED, LIKELY, "m2");
        restarted
                .calms("leader-absent", null)
                .passes(40)
                .fires("leader-churn")
                .ranking()
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void aRoundThatIsMissedLaterMayStillHaveBeenLostToARestart() {
        Case.with(3, Map.of("round-period", Duration.ofSeconds(3), "round-deadline", Duration.ofSeconds(15)))
                .passes(60)
                .restarts("m2")
                .passes(25)
                .fires("round-stall")
                .ranking()
                .begins(MEMBER_RESTARTED, LIKELY, "m2");
    }

    @Test
    void whatOneMemberHasByItselfIsNotExplainedByAnothers() {
        Case.of(3)
                .restarts("m2")
                .passes(3)
                .firesFor("m3", "member-hung")
                .firesFor("m3", "member-down")
                .ranking()
                .begins(MEMBER_FROZEN, LIKELY, "m3")
                .doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void howItsLastProcessEndedIsNoBurstOfTheNext() {
        comesAndGoes(Case.of(3).refuses("m2").passes(10).restarts("m2").passes(5))
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STARVED, LIKELY, "m2");
        Case.of(3)
                .isSilent("m2")
                .passes(4)
                .answers("m2")
                .passes(6)
                .isSilent("m2")
                .passes(4)
                .restarts("m2")
                .passes(6)
                .isSilent("m2")
                .bonds(1, "m1", "m3")
                .passes(4)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_FROZEN, VERY_LIKELY, "m2");
    }

    @ParameterizedTest
    @EnumSource(
            value = ScrapeFailure.class,
            names = {"TLS", "BAD_STATUS", "BAD_ENCODING"})
    void whoAnswersWithoutAReadablePageIsNeitherGoneNorFrozenNorAreWeCutOff(ScrapeFailure failure) {
        for (Case told : List.of(Case.of(1), Case.beginning(1))) {
            told.fails(failure, "m1")
                    .passes(40)
                    .firesFor("m1", "member-down")
                    .fires("watcher-blind")
                    .ranking()
                    .isUnknown()
                    .knows(UNKNOWN, "m1 responds, but the response is unusable: " + failure.word())
                    .advises(
                            UNKNOWN,
                            failure == ScrapeFailure.TLS
                                    ? "openssl s_client -showcerts -connect 127.0.0.1:1 "
                                    : "quorumwatch inspect http");
        }
    }

    @ParameterizedTest
    @CsvSource({"UNAUTHORIZED, credentials-rejected", "REDIRECT, wrong-url", "BAD_BODY, wrong-url"})
    void aScrapeThatNeverWorkedIsASetupMistake(ScrapeFailure failure, String cause) {
        Case.beginning(1)
                .fails(failure, "m1")
                .passes(40)
                .firesFor("m1", "member-down")
                .fires("watcher-blind")
                .ranking()
                .begins(cause, VERY_LIKELY, "m1")
                .doesNotName(UNKNOWN);
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIRECT", "BAD_BODY"})
    void aUrlThatHasWorkedIsNotMistyped(ScrapeFailure failure) {
        Case.of(1)
                .fails(failure, "m1")
                .passes(40)
                .firesFor("m1", "member-down")
                .fires("watcher-blind")
                .ranking()
                .isUnknown();
    }

    /** Two of five fall silent at once: it may be our route to both, and their peers will tell. */
    @Test
    void ofAFewThatFallSilentTogetherItIsFirstSupposedThatTheyStandStill() {
        Case silent = Case.of(5)
                .isSilent("m1", "m2")
                .passes(4)
                .firesFor("m1", "member-down")
                .firesFor("m2", "member-down")
                .fires("watcher-blind");
        silent.ranking().begins(MEMBER_FROZEN, POSSIBLE, "m1", "m2").doesNotName(WATCHER_CUT_OFF);

        silent.passes(5).ranking().begins(WATCHER_CUT_OFF, VERY_LIKELY);
    }

    /** Behind a proxy, or the port that a container publishes, no port refuses. */
    @Test
    void whoeverTakesTheConnectionsOfAStoppedMemberDoesNotHideThatItsPeersLostIt() {
        Case.of(3)
                .fails(ScrapeFailure.CLOSED, "m2")
                .bonds(1, "m1", "m3")
                .passes(12)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2")
                .knows(MEMBER_STOPPED, "a proxy accepts connections but cannot reach it: closed")
                .doesNotName(WATCHER_CUT_OFF);
    }

    /** A look has a deadline of its own, so it is not the members who keep one from ending. */
    @Test
    void anAgentThatDoesNotGetToLookSendsNobodyToTheMembers() {
        Case.of(3)
                .isNotLookedAt("m1", "m2", "m3", "aggregator")
                .passes(35)
                .fires("watcher-blind")
                .ranking()
                .begins(WATCHER_CUT_OFF, VERY_LIKELY)
                .knows(WATCHER_CUT_OFF, "the agent has not scraped m1 since 2026-05-01T12:00:30Z")
                .advises(WATCHER_CUT_OFF, "give the agent more CPU");
    }

    @Test
    void whomWeCouldNotAskForWantOfAFileOfOursMayBeWell() {
        Case.of(3)
                .fails(ScrapeFailure.ACCESS, "m2", "m3")
                .passes(10)
                .firesFor("m2", "member-down")
                .ranking()
                .begins(WATCHER_CUT_OFF, VERY_LIKELY)
                .knows(WATCHER_CUT_OFF, "the agent could not scrape m2: access")
                .advises(WATCHER_CUT_OFF, "files for m2 readable by the agent")
                .doesNotName(MEMBER_STOPPED, MEMBER_FROZEN);
    }

    @Test
    void theCrashLoopOfAMemberIsReadInItsLogAndNotInTheAggregatorsSection() {
        Case.of(3)
                .firesFor("m2", "crash-loop")
                .ranking()
                .begins("crash-loop", LIKELY, "m2")
                .advises("crash-loop", "panic|fatal|critical|error")
                .saysNothingOf("ggregator");
    }

    /** A firewall drops what we send to its page, and it works. */
    @Test
    void whoIsSilentToUsAloneIsNotFrozen() {
        Case hidden = Case.of(3).isSilent("m2").passes(8).firesFor("m2", "member-down");
        hidden.ranking()
                .begins(MEMBER_FROZEN, POSSIBLE, "m2")
                .doesNotKnow(MEMBER_FROZEN, "will drop their bonds to it: the peer timeout has not passed yet")
                .guesses(MEMBER_FROZEN);

        hidden.passes(1)
                .ranking()
                .begins(MEMBER_STARVED, LIKELY, "m2")
                .knows(MEMBER_STARVED, "its peers have kept their bonds to m2")
                .advises(MEMBER_STARVED, "curl -m 5")
                .doesNotName(MEMBER_FROZEN);
    }

    /** Its bonds come back a moment before its page does. */
    @Test
    void whoWakesWasFrozenAlthoughItsPeersHaveItBack() {
        Case waking = Case.of(3)
                .isSilent("m2")
                .passes(5)
                .bonds(1, "m1", "m3")
                .passes(40)
                .firesFor("m2", "member-down")
                .bonds(2, "m1", "m3")
                .passes(1);
        waking.ranking().begins(MEMBER_FROZEN, LIKELY, "m2");
    }

    // Somebody repairs what was wrong with a member by starting it again.
    @Test
    void aStartThatFollowsATroubleIsNotItsCause() {
        Case repaired = Case.of(3)
                .bonds(0, "m3")
                .bonds(1, "m1", "m2")
                .passes(5)
                .firesFor("m3", "bond-missing")
                .passes(50)
                .restarts("m3")
                .passes(2);
        repaired.ranking().doesNotName(MEMBER_RESTARTED);
    }

    @Test
    void aStartExplainsWhatBeganWithItsStop() {
        Case.of(3)
                .refuses("m3")
                .passes(1)
                .bonds(1, "m1", "m2")
                .passes(5)
                .firesFor("m1", "bond-missing")
                .passes(20)
                .restarts("m3")
                .passes(2)
                .ranking()
                .goesOnOrBegins(MEMBER_RESTARTED, LIKELY);
    }
}
