package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.LIKELY;
import static io.quorumwatch.bus.Likelihood.POSSIBLE;
import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;
import static io.quorumwatch.catalogue.runbook.Cause.LINK_CUT;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_FROZEN;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_NEVER_JOINED;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_STOPPED;
import static io.quorumwatch.catalogue.runbook.Cause.NETWORK_PARTITION;
import static io.quorumwatch.catalogue.runbook.Cause.SPLIT_AT_START;
import static io.quorumwatch.catalogue.runbook.Cause.WATCHER_CUT_OFF;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.runbook.Cause;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The network between members that answer, the start of a committee, the relay, and the watcher's own sight. */
@Tag("slow")
class RunbookNetworkTest {

    /** Who does not answer us could connect both sides, if both had a bond to it. */
    @Test
    void whoeverDoesNotAnswerHidesNoPartitionWhenOneSideOnlyIsBondedToIt() {
        Case five = Case.of(5)
                .isSilent("m1")
                .cuts("m1->m3", "m1->m4", "m1->m5", "m2->m3", "m2->m4", "m2->m5")
                .passes(20)
                .fires(
                        "partition",
                        null,
                        Severity.PAGE,
                        Map.of(
                                "fragment_members",
                                List.of(List.of("m3", "m4", "m5"), List.of("m2")),
                                "missing_edges",
                                List.of()));
        five.ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY)
                .knows(NETWORK_PARTITION, "no unreachable member connects the partitions");

        five.link("m3", "m1", true)
                .passes(2)
                .ranking()
                .doesNotKnow(NETWORK_PARTITION, "the partition of m1 (not responding to scrapes)");
    }

    @Test
    void twoFragmentsThatAnswerAndLeadAreAPartition() {
        Case.of(5)
                .bonds(2, "m1", "m2", "m3")
                .bonds(1, "m4", "m5")
                .leads("m1", "m4")
                .passes(30)
                .parts("[3, 2]")
                .fires("leader-multiple")
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY)
                .knows(NETWORK_PARTITION, "the committee is split into partitions: m1, m2, m3 | m4, m5")
                .knows(NETWORK_PARTITION, "several members claim to be leader: m1, m4")
                .doesNotKnow(NETWORK_PARTITION, "whether any member is refused")
                .guesses(NETWORK_PARTITION)
                .doesNotName(LINK_CUT, SPLIT_AT_START);
    }

    @Test
    void namesWhoIsOnWhichSideWhereThatIsKnown() {
        Case.of(3)
                .bonds(1, "m1", "m3")
                .bonds(0, "m2")
                .passes(30)
                .fires(
                        "partition",
                        null,
                        Severity.PAGE,
                        Map.of(
                                "fragments", "[2, 1]",
                                "fragment_members", List.of(List.of("m1", "m3"), List.of("m2")),
                                "missing_edges", List.of()))
                .ranking()
                .knows(NETWORK_PARTITION, "the committee is split into partitions: m1, m3 | m2")
                .advises(NETWORK_PARTITION, "check the network between the partitions m1, m3 | m2 (ping");
    }

    @Test
    void aPartitionWithOneLeaderIsLikely() {
        Case.of(5)
                .bonds(3, "m1", "m2", "m3", "m4")
                .bonds(0, "m5")
                .passes(5)
                .parts("[4, 1]")
                .ranking()
                .begins(NETWORK_PARTITION, LIKELY, "m5");
    }

    /** A member that counts bonds which the other side does not have leaves no shape that fits all counts: seen of mosaik after 30 s. */
    @Test
    void aPartitionWhoseShapeDoesNotShowAnyMoreIsNotOver() {
        Case.of(5)
                .leads("m1", "m4")
                .bonds(0, "m4", "m5")
                .bonds(2, "m1", "m2", "m3")
                .passes(30)
                .parts("[3, 1, 1]")
                .bonds(4, "m2", "m3")
                .passes(20)
                .fires("partition", null, Severity.PAGE, Map.of("missing_edges", List.of()))
                .fires("leader-multiple")
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY)
                .knows(NETWORK_PARTITION, "the committee is split into partitions: m1, m2, m3 | m4 | m5");
    }

    @Test
    void aLinkThatIsCutIsNotBackBecauseAnEndCountsIt() {
        Case.of(3)
                .bonds(1, "m1", "m2")
                .passes(30)
                .fires("partition", null, Severity.PAGE, Map.of("missing_edges", List.of("m1->m2")))
                .bonds(2, "m2")
                .passes(20)
                .fires("partition", null, Severity.PAGE, Map.of("missing_edges", List.of()))
                .ranking()
                .begins(LINK_CUT, VERY_LIKELY, "m1->m2");
    }

    @Test
    void whereTheBondsFormOneFragmentNothingIsParted() {
        Case.of(3)
                .leads("m1", "m2")
                .passes(15)
                .calms("partition", null)
                .fires("leader-multiple")
                .ranking()
                .doesNotName(NETWORK_PARTITION, LINK_CUT);
    }

    @Test
    void withoutAnybodysBondsAPartitionIsOnlyPossible() {
        Case.of(3)
                .hides(Signal.BONDS, "m1", "m2", "m3")
                .leads("m1", "m2")
                .passes(15)
                .cannotJudge("partition", UnknownReason.NO_SIGNAL)
                .fires("leader-multiple")
                .ranking()
                .begins(NETWORK_PARTITION, POSSIBLE)
                .doesNotKnow(NETWORK_PARTITION, "which members are connected")
                .doesNotName(LINK_CUT);
    }

    @Test
    void aMemberThatIsRefusedIsNotPartedByTheNetwork() {
        Case.of(3)
                .logsAreRead()
                .logs("m3", EventKind.REFUSED_BY_PEER, "m1")
                .splitsOffTheThirdFor(20)
                .ranking()
                .doesNotName(NETWORK_PARTITION);
    }

    @Test
    void aRefusalLongAgoDoesNotExcuseTheNetwork() {
        Case.of(3)
                .logsAreRead()
                .logs("m3", EventKind.REFUSED_BY_PEER, "m1")
                .passes(200)
                .splitsOffTheThirdFor(20)
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY, "m3");
    }

    @Test
    void oneMissingEdgeBetweenMembersThatAnswerIsACutLink() {
        Case.of(3)
                .bonds(1, "m1", "m3")
                .leads("m1", "m3")
                .passes(20)
                .lacks("m1->m3")
                .fires("leader-multiple")
                .ranking()
                .begins(LINK_CUT, VERY_LIKELY, "m1->m3")
                .advises(LINK_CUT, "m1->m3")
                .doesNotName(NETWORK_PARTITION);
    }

    /** A member is cut off, and one of its bonds is given up before the other. */
    @Test
    void theFirstLinkThatIsGivenUpIsOnlyPerhapsCutUntilOthersWouldHaveFollowed() {
        Case cut = Case.of(3).bonds(1, "m1", "m3").passes(1).lacks("m1->m3").passes(7);
        cut.ranking()
                .begins(LINK_CUT, POSSIBLE, "m1->m3")
                .doesNotKnow(LINK_CUT, "whether other links of these members will fail");

        cut.passes(1)
                .ranking()
                .begins(LINK_CUT, VERY_LIKELY, "m1->m3")
                .knows(LINK_CUT, "no other link of these members");
    }

    @Test
    void aLinkIsNotAloneForLongThatWasAnotherAMomentAgo() {
        Case.of(4)
                .bonds(2, "m1", "m3")
                .passes(10)
                .bonds(3, "m3")
                .bonds(2, "m2")
                .passes(2)
                .lacks("m1->m2")
                .ranking()
                .begins(LINK_CUT, POSSIBLE, "m1->m2");
    }

    @Test
    void aLinkThatAloneComesAndGoesIsCutOnceItHasBeenMissingForLongEnoughInAll() {
        Case flaps = Case.of(3);
        for (int cut = 0; cut < 2; cut++) {
            flaps.bonds(1, "m1", "m3").passes(5).bonds(2, "m1", "m3").passes(5);
        }
        flaps.bonds(1, "m1", "m3").passes(1).lacks("m1->m3");
        flaps.ranking().begins(LINK_CUT, VERY_LIKELY, "m1->m3");
    }

    @Test
    void aLinkThatWasMissingLongAgoIsNotCountedOn() {
        Case.of(3)
                .bonds(1, "m1", "m3")
                .passes(30)
                .bonds(2, "m1", "m3")
                .passes(80)
                .bonds(1, "m1", "m3")
                .passes(1)
                .lacks("m1->m3")
                .ranking()
                .begins(LINK_CUT, POSSIBLE, "m1->m3");
    }

    @Test
    void aCutLinkOfAnEndThatDoesNotAnswerForAMomentHasBeenAloneAllTheTime() {
        Case.of(3)
                .bonds(1, "m1", "m3")
                .passes(7)
                .isSilent("m3")
                .passes(2)
                .answers("m3")
                .passes(1)
                .lacks("m1->m3")
                .ranking()
                .begins(LINK_CUT, VERY_LIKELY, "m1->m3");
    }

    @Test
    void noLinkIsBlamedWhereNoScrapeShowsLinks() {
        Case.of(3)
                .hides(Signal.BONDS, "m1", "m2", "m3")
                .passes(30)
                .lacks("m1->m3")
                .ranking()
                .doesNotName(LINK_CUT, NETWORK_PARTITION);
    }

    /** The judge repeats its evidence every five seconds; the pages are newer. */
    @Test
    void aMemberThatHasNoLinkLeftByItsPeersPagesIsPartedAndNotItsFirstLinkCut() {
        Case parts = linked(3).link("m1", "m3", false).passes(1).lacks("m1->m3");
        parts.ranking().begins(LINK_CUT, POSSIBLE, "m1->m3");

        parts.link("m2", "m3", false)
                .passes(1)
                .ranking()
                .begins(NETWORK_PARTITION, LIKELY, "m3")
                .doesNotName(LINK_CUT);
    }

    @Test
    void twoLinksThatAreMissingByPagesAreNoCutLink() {
        linked(4)
                .link("m1", "m3", false)
                .passes(1)
                .lacks("m1->m3")
                .link("m2", "m3", false)
                .passes(1)
                .ranking()
                .begins(NETWORK_PARTITION, POSSIBLE)
                .doesNotKnow(NETWORK_PARTITION, "m1->m3, m2->m3 are down")
                .doesNotName(LINK_CUT);
    }

    /** A committee whose pages name their peers. */
    private static Case linked(int size) {
        Case told = Case.of(size);
        for (int one = 1; one <= size; one++) {
            for (int other = 1; other <= size; other++) {
                if (one != other) {
                    told.link("m" + one, "m" + other, true);
                }
            }
        }
        return told.passes(1);
    }

    @Test
    void twoLinksAreCutOnceNoOtherHasFollowedInTheTimeThatBondsTakeToBeGivenUp() {
        Case cut = Case.of(5)
                .cuts("m1->m2", "m4->m5")
                .passes(20)
                .lacks("m1->m2", "m4->m5")
                .passes(7);
        cut.ranking().begins(NETWORK_PARTITION, POSSIBLE).doesNotName(LINK_CUT);

        cut.passes(1)
                .ranking()
                .begins(LINK_CUT, VERY_LIKELY, "m1->m2", "m4->m5")
                .knows(LINK_CUT, "reachable members are down: m1->m2, m4->m5")
                .advises(LINK_CUT, "the same applies to the link from m4 to m5")
                .doesNotName(NETWORK_PARTITION);
    }

    /** Whoever was frozen bonds again with one peer after the other, which takes up to 67.5 s. */
    @Test
    void linksThatAMemberHasNotMadeAgainSinceItIsBackAreNotCut() {
        Case back =
                linked(4).passes(5).isSilent("m2").bonds(2, "m1", "m3", "m4").passes(30);
        back.answers("m2").bonds(1, "m2").bonds(3, "m1").link("m2", "m3", false).link("m2", "m4", false);
        back.passes(2).lacks("m2->m3", "m2->m4").passes(20);
        back.ranking().goesOnOrBegins(LINK_CUT, POSSIBLE);

        back.passes(60).ranking().begins(LINK_CUT, VERY_LIKELY, "m2->m3", "m2->m4");
    }

    @Test
    void whoIsAloneRightAfterAFreezeIsNotYetCutOff() {
        Case frozen = Case.of(3)
                .passes(5)
                .isSilent("m2")
                .bonds(1, "m1", "m3")
                .passes(30)
                .firesFor("m2", "member-down");
        frozen.ranking().begins(MEMBER_FROZEN, VERY_LIKELY, "m2");
        frozen.answers("m2").bonds(0, "m2").passes(10).parts("[2, 1]");
        frozen.ranking().goesOnOrBegins(NETWORK_PARTITION, POSSIBLE);

        frozen.passes(70).ranking().begins(NETWORK_PARTITION, LIKELY, "m2");
    }

    @Test
    void twoLinksThatAreLeftOfAPartitionAreNotCutByThemselvesForAWhile() {
        Case heals = Case.of(5)
                .cuts("m1->m4", "m1->m5", "m2->m4", "m2->m5", "m3->m4", "m3->m5")
                .passes(20)
                .parts("[3, 2]");
        heals.cuts("m1->m4", "m1->m5", "m2->m5")
                .passes(5)
                .cuts("m1->m4", "m2->m5")
                .passes(70);
        heals.ranking().doesNotName(LINK_CUT);
        heals.passes(1).ranking().goesOnOrBegins(LINK_CUT, VERY_LIKELY);
    }

    @Test
    void aCutLinkThatCannotBeSeenIsNotClaimed() {
        Case.of(3)
                .leads("m1", "m3")
                .passes(20)
                .cannotJudge("partition", UnknownReason.NO_SIGNAL)
                .fires("leader-multiple")
                .ranking()
                .doesNotName(LINK_CUT);
    }

    @Test
    void aCommitteeThatLedSideBySideFromItsStartIsSplitAtStart() {
        Case.beginning(3)
                .isOutside("m1", "m2", "m3")
                .passes(5)
                .joins(0, "m1", "m2", "m3")
                .leads("m1", "m3")
                .passes(30)
                .parts("[1, 1, 1]")
                .fires("leader-multiple")
                .ranking()
                .begins(SPLIT_AT_START, VERY_LIKELY)
                .doesNotName(NETWORK_PARTITION, LINK_CUT)
                .advises(SPLIT_AT_START, "SIGTERM")
                .doesNotKnow(SPLIT_AT_START, "whether rival leaders have met");
    }

    @Test
    void aCommitteeOfWhichNobodyRunsHasNotBegunApart() {
        Case.of(3)
                .refuses("m1", "m2", "m3")
                .passes(70)
                .firesFor("m1", "member-down")
                .firesFor("m2", "member-down")
                .firesFor("m3", "member-down")
                .fires("round-stall")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m1", "m2", "m3")
                .doesNotName(SPLIT_AT_START);
    }

    @Test
    void theFirstOfACommitteeThatIsBackIsNotApartFromTheOthers() {
        Case.of(3)
                .refuses("m1", "m2", "m3")
                .passes(20)
                .joins(0, "m1")
                .leads("m1")
                .passes(20)
                .firesFor("m2", "member-down")
                .firesFor("m3", "member-down")
                .fires("round-stall")
                .ranking()
                .begins(MEMBER_STOPPED, VERY_LIKELY, "m2", "m3")
                .doesNotName(SPLIT_AT_START, "attestation-refused");
    }

    @Test
    void rivalsThatMetAtTheStartExplainRoundsThatNeverBegan() {
        Case.beginning(3)
                .logsAreRead()
                .isOutside("m1", "m2", "m3")
                .passes(5)
                .joins(2, "m1", "m2", "m3")
                .leads("m1", "m2")
                .passes(4)
                .logs("m2", EventKind.RIVAL_LEADER)
                .leads("m1")
                .passes(40)
                .fires("round-stall")
                .ranking()
                .begins(SPLIT_AT_START, VERY_LIKELY)
                .knows(SPLIT_AT_START, "rival leaders met at")
                .guesses(SPLIT_AT_START)
                .advises(SPLIT_AT_START, "within a minute");
    }

    private static Case beginsWithTwoLeaders() {
        return Case.beginning(3)
                .isOutside("m1", "m2", "m3")
                .passes(5)
                .joins(2, "m1", "m2", "m3")
                .leads("m1", "m2")
                .passes(10);
    }

    @Test
    void ofTwoLeadersTheOneWithFewerBondsGivesWay() {
        beginsWithTwoLeaders()
                .bonds(1, "m2")
                .passes(1)
                .fires("leader-multiple")
                .ranking()
                .advises(SPLIT_AT_START, "restart m2, the leader with fewer bonds (SIGTERM)");
    }

    @Test
    void ofTwoLeadersWithAsManyBondsTheOneThatHasCommittedLessGivesWay() {
        Case two = beginsWithTwoLeaders().fires("leader-multiple");
        two.ranking().advises(SPLIT_AT_START, "restart one of the leaders m1, m2 (SIGTERM)");
        two.signal(Signal.COMMIT_INDEX, 3, "m2")
                .passes(1)
                .ranking()
                .advises(SPLIT_AT_START, "restart m1, the leader that has committed less (SIGTERM)");
    }

    @Test
    void aCommitteeThatHasJustMergedIsGivenItsTimeToMend() {
        Case merged = beginsWithTwoLeaders().leads("m1").passes(8).fires("round-stall");
        merged.ranking().advises(SPLIT_AT_START, "within a minute");
        merged.passes(60).ranking().advises(SPLIT_AT_START, "started split and has not recovered");
        merged.calms("round-stall", null).fires("bond-missing").ranking().advises(SPLIT_AT_START, "within a minute");
    }

    /** Its own bonds are all that a refused member lacks for that. */
    @Test
    void aTicketThatRunsOutDoesNotHideThatTheOthersAreParted() {
        double past = Case.START.plusSeconds(20).getEpochSecond();
        Case parted = Case.of(5)
                .signal(Signal.ATTESTATION_EXPIRY, past, "m4")
                .bonds(0, "m4")
                .bonds(1, "m1", "m2", "m3", "m5")
                .leads("m1", "m3")
                .passes(15)
                .fires("leader-multiple");
        parted.parts("[2, 2, 1]")
                .ranking()
                .begins("attestation-expired", VERY_LIKELY, "m4")
                .goesOn(NETWORK_PARTITION, VERY_LIKELY);
        parted.cuts("m1->m3", "m1->m5", "m2->m3", "m2->m5", "m4->m1", "m4->m2", "m4->m3", "m4->m5")
                .passes(3)
                .ranking()
                .goesOn(NETWORK_PARTITION, VERY_LIKELY);
        parted.cuts("m4->m1", "m4->m2", "m4->m3", "m4->m5")
                .passes(3)
                .parts("[4, 1]")
                .ranking()
                .doesNotName(NETWORK_PARTITION);
    }

    @Test
    void aLeaderThatIsStuckOnItsWayIsNoPartedNetwork() {
        Case.of("netsy", 3)
                .leads()
                .passes(15)
                .cannotJudge("partition", UnknownReason.NO_SIGNAL)
                .beginsFor("m2", "lead-change-stuck")
                .fires("leader-absent")
                .ranking()
                .begins("lead-change-stuck", LIKELY, "m2")
                .doesNotName(NETWORK_PARTITION)
                .advises("lead-change-stuck", "preflight|drain");
    }

    /** Members that wake are bonded again a moment before they answer us. */
    @Test
    void membersThatStoodStillAndWakeDoNotShowThatWeAreCutOff() {
        Case.of(3)
                .isSilent("m1", "m2")
                .bonds(0, "m3")
                .passes(40)
                .fires("watcher-blind", "quorum-lost")
                .bonds(2, "m3")
                .passes(1)
                .ranking()
                .begins(MEMBER_FROZEN, LIKELY, "m1", "m2")
                .doesNotName(WATCHER_CUT_OFF);
    }

    /** One bond is made late, and the committee works without it. */
    @Test
    void aYoungCommitteeThatWorksIsNotApart() {
        beginsWithoutOneLink(10).ranking().doesNotName(SPLIT_AT_START).goesOnOrBegins(LINK_CUT, POSSIBLE);
    }

    @Test
    void aYoungCommitteeThatDoesNotWorkIsApart() {
        beginsWithoutOneLink(0)
                .ranking()
                .begins(SPLIT_AT_START, LIKELY)
                .knows(SPLIT_AT_START, "since then: partition")
                .advises(SPLIT_AT_START, "within a minute");
    }

    /** One member is started later than the others, which wait for it. */
    @Test
    void aYoungCommitteeThatLacksAMemberButNoBondIsNotApart() {
        Case.beginning(3)
                .isOutside("m1", "m2")
                .refuses("m3")
                .passes(5)
                .joins(1, "m1", "m2")
                .leads("m1")
                .passes(20)
                .fires("round-stall")
                .ranking()
                .begins(MEMBER_NEVER_JOINED, VERY_LIKELY, "m3")
                .doesNotName(SPLIT_AT_START);
    }

    /** Leadership passes on in the first seconds, and the old leader has not heard of it yet when it is looked at. */
    @Test
    void twoThatLeadForAMomentHaveNotSplitTheCommittee() {
        Case.beginning(3)
                .isOutside("m1", "m2", "m3")
                .passes(5)
                .joins(2, "m1", "m2", "m3")
                .leads("m1", "m2")
                .passes(1)
                .leads("m2")
                .passes(10)
                .lacks("m1->m3")
                .fires("round-stall")
                .passes(5)
                .ranking()
                .doesNotName(SPLIT_AT_START);
    }

    private static Case beginsWithoutOneLink(int entries) {
        return Case.beginning(3)
                .isOutside("m1", "m2", "m3")
                .passes(5)
                .joins(2, "m1")
                .joins(1, "m2", "m3")
                .leads("m1")
                .passes(2)
                .lacks("m2->m3")
                .passes(10)
                .signal(Signal.COMMIT_INDEX, entries, "m1", "m2")
                .passes(70);
    }

    // A committee of which everybody was killed begins anew: what was wrong before is not the doing of that.
    @Test
    void aStartThatFollowsAnOutageIsNotItsCause() {
        Case back = Case.of(3)
                .refuses("m1", "m2", "m3")
                .passes(10)
                .fires("round-stall")
                .passes(10);
        back.ranking().begins(MEMBER_STOPPED, VERY_LIKELY, "m1", "m2", "m3");
        back.isOutside("m1", "m2", "m3")
                .passes(2)
                .joins(1, "m1", "m2", "m3")
                .leads("m1")
                .passes(1)
                .ranking()
                .doesNotName(SPLIT_AT_START);
    }

    @Test
    void severalLinksThatAreMissingInAConnectedCommitteeMayBeAPartition() {
        Case.of(4)
                .cuts("m1->m4", "m2->m3")
                .passes(5)
                .lacks("m1->m4", "m2->m3")
                .ranking()
                .begins(NETWORK_PARTITION, POSSIBLE)
                .doesNotKnow(NETWORK_PARTITION, "m1->m4, m2->m3 are down")
                .advises(NETWORK_PARTITION, "ends of m1->m4, m2->m3")
                .doesNotName(LINK_CUT);
    }

    /** A member was cut off from two peers, and one of the two bonds is made again first. */
    @Test
    void theLastLinkThatComesBackIsNotCut() {
        Case healing = Case.of(3).bonds(1, "m2", "m3").bonds(0, "m1").passes(10).parts("[2, 1]");
        healing.passes(20).bonds(1, "m1").bonds(2, "m2").bonds(1, "m3").lacks("m1->m3");
        healing.passes(1).ranking().doesNotName(LINK_CUT);

        healing.passes(70).ranking().goesOnOrBegins(LINK_CUT, VERY_LIKELY);
    }

    /** A look that failed in between makes one cut link look like more, once. */
    @Test
    void aCutLinkThatLookedLikeMoreForAMomentIsCut() {
        Case cut = Case.of(3).bonds(1, "m2", "m3").passes(10).lacks("m2->m3").passes(5);
        cut.parts("[2, 1]").passes(1).lacks("m2->m3").passes(5);
        cut.ranking().begins(LINK_CUT, VERY_LIKELY, "m2->m3");
    }

    /** The judge repeats its evidence every five seconds; the pages are newer. */
    @Test
    void aLinkThatBothEndsNameIsNotMissing() {
        Case cut = Case.of(3)
                .bonds(1, "m2", "m3")
                .link("m2", "m3", false)
                .link("m3", "m2", false)
                .passes(10)
                .lacks("m2->m3");
        cut.ranking().begins(LINK_CUT, VERY_LIKELY, "m2->m3");
        cut.link("m2", "m3", true).link("m3", "m2", true).passes(1).ranking().doesNotName(LINK_CUT);
    }

    @Test
    void aCommitteeThatSettledIsNotSplitAtStart() {
        Case.beginning(3)
                .isOutside("m1", "m2", "m3")
                .passes(5)
                .joins(2, "m1", "m2", "m3")
                .leads("m1")
                .passes(30)
                .splitsOffTheThirdFor(15)
                .fires("leader-multiple")
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY, "m3")
                .doesNotName(SPLIT_AT_START);
    }

    @Test
    void howACommitteeBeganThatRanBeforeTheWatchIsUnknown() {
        Case.beginning(3)
                .leads("m1", "m3")
                .passes(20)
                .fires("leader-multiple")
                .ranking()
                .goesOnOrBegins(SPLIT_AT_START, POSSIBLE)
                .doesNotKnow(SPLIT_AT_START, "how the committee started");
    }

    @Test
    void aCommitteeThatWaitsForItsFirstLeaderAtTheFirstLookHasJustBegun() {
        Case.beginning(3)
                .bonds(1, "m1", "m3")
                .leads()
                .signal(Signal.HEARS_LEADER, 0, "m1", "m2", "m3")
                .passes(3)
                .leads("m1", "m3")
                .signal(Signal.HEARS_LEADER, 1, "m1", "m2", "m3")
                .passes(15)
                .lacks("m1->m3")
                .fires("leader-multiple")
                .ranking()
                .begins(SPLIT_AT_START, VERY_LIKELY)
                .doesNotName(LINK_CUT, NETWORK_PARTITION);
    }

    // facts/mosaik.md 10.3: "The lone leader never gets a commit index"
    @Test
    void aLeaderWithoutACommitBesideOneWithAFewLedFromTheFirstElectionsOn() {
        secondLeaderWithoutACommit(3)
                .ranking()
                .begins(SPLIT_AT_START, VERY_LIKELY)
                .doesNotName(LINK_CUT, NETWORK_PARTITION);
    }

    @Test
    void aLeaderWithoutACommitInACommitteeThatHasDoneMuchProvesNoSplitAtItsStart() {
        secondLeaderWithoutACommit(4096)
                .ranking()
                .goesOnOrBegins(SPLIT_AT_START, POSSIBLE)
                .goesOnOrBegins(LINK_CUT, POSSIBLE);
    }

    /** The watch begins when m1, which has committed so much, and m3 lead without a bond to each other. */
    private static Case secondLeaderWithoutACommit(int entries) {
        return Case.beginning(3)
                .bonds(1, "m1", "m3")
                .leads("m1", "m3")
                .signal(Signal.ELECTIONS, 1, "m1", "m3")
                .signal(Signal.COMMIT_INDEX, entries, "m1", "m2")
                .passes(15)
                .lacks("m1->m3")
                .fires("leader-multiple");
    }

    @Test
    void aCommitteeWithoutACommitOnAnyPageProvesNoSplitAtItsStart() {
        Case.beginning(3)
                .bonds(1, "m1", "m3")
                .leads("m1", "m3")
                .passes(15)
                .lacks("m1->m3")
                .fires("leader-multiple")
                .ranking()
                .goesOnOrBegins(SPLIT_AT_START, POSSIBLE)
                .goesOnOrBegins(LINK_CUT, POSSIBLE)
                .doesNotKnow(LINK_CUT, "whether the link was ever up");
    }

    @Test
    void aLinkThatWasMissingAtTheFirstLookIsOnlyPerhapsCut() {
        Case.beginning(3)
                .bonds(1, "m2", "m3")
                .passes(20)
                .lacks("m2->m3")
                .ranking()
                .begins(LINK_CUT, POSSIBLE, "m2->m3")
                .doesNotKnow(LINK_CUT, "whether the link was ever up");
    }

    @Test
    void aLinkThatIsCutWhileAnotherMemberIsGoneWasThereBefore() {
        Case.of(5)
                .refuses("m5")
                .bonds(3, "m1", "m2", "m3", "m4")
                .passes(20)
                .bonds(2, "m2", "m3")
                .passes(20)
                .lacks("m2->m3")
                .ranking()
                .goesOnOrBegins(LINK_CUT, LIKELY);
    }

    @Test
    void oldLinesOfRivalsDoNotProveASplitAtAStartThatNobodySaw() {
        Case.beginning(3)
                .logsAreRead()
                .logs("m2", EventKind.RIVAL_LEADER)
                .leads("m1", "m3")
                .passes(5)
                .fires("leader-multiple")
                .ranking()
                .goesOnOrBegins(SPLIT_AT_START, POSSIBLE);
    }

    @Test
    void aWatcherThatSawNobodyForAWhileHasNotSeenAStart() {
        Case.of(3)
                .isSilent("m1", "m2", "m3", "aggregator")
                .passes(30)
                .answers("m1", "m2", "m3", "aggregator")
                .splitsOffTheThirdFor(20)
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY, "m3");
    }

    @Test
    void aMemberThatIsLookedAtFirstAndGoneIsNoStartOfTheCommittee() {
        Case.beginning(3)
                .refuses("m1")
                .bonds(1, "m2", "m3")
                .leads("m2")
                .passes(20)
                .lacks("m2->m3")
                .ranking()
                .doesNotName(SPLIT_AT_START);
    }

    @Test
    void membersThatAnswerEmptyAndCannotBootstrapDoNotReachTheirRelay() {
        Case.beginning(3)
                .logsAreRead()
                .isOutside("m1", "m2", "m3")
                .passes(130)
                .logs("m1", EventKind.BOOTSTRAP_FAILED)
                .firesFor("m1", "member-booting")
                .ranking()
                .begins("relay-unreachable", VERY_LIKELY)
                .knows("relay-unreachable", "m1, m2, m3 respond but have not joined their group")
                .advises("relay-unreachable", "bootstrap peers");
    }

    @Test
    void whoWaitedForTheRelayAndWritesThatItIsUpHasNotRestartedAgain() {
        Case.of(3)
                .logsAreRead()
                .refuses("m1", "m2", "m3")
                .passes(3)
                .isOutside("m1", "m2", "m3")
                .restarts("m1", "m2", "m3")
                .passes(200)
                .fires("round-stall")
                .logs("m2", EventKind.NODE_UP)
                .joins(0, "m2")
                .passes(2)
                .ranking()
                .begins("relay-unreachable", LIKELY)
                .doesNotName(Cause.MEMBER_RESTARTED);
    }

    @Test
    void membersThatRefusedBeforeTheyFellSilentDidNotStopAnsweringAtOnce() {
        Case.of(3)
                .refuses("m2", "m3")
                .passes(30)
                .isSilent("m2", "m3")
                .passes(10)
                .fires("watcher-blind")
                .ranking()
                .countsAgainst(WATCHER_CUT_OFF, "did not stop responding at the same time");
    }

    @Test
    void aSystemWithoutAUniverseHasNoRelay() {
        Case.without("netsy", 3)
                .isOutside("m1", "m2", "m3")
                .passes(130)
                .firesFor("m1", "member-booting")
                .ranking()
                .doesNotName("relay-unreachable");
    }

    @Test
    void withoutLogsItIsUnknownWhetherBootstrappingFailed() {
        Case.beginning(3)
                .isOutside("m1", "m2", "m3")
                .passes(130)
                .firesFor("m1", "member-booting")
                .ranking()
                .begins("relay-unreachable", LIKELY)
                .doesNotKnow("relay-unreachable", "whether bootstrapping failed");
    }

    @Test
    void whereTheOthersHaveJoinedTheRelayIsOnlyPossible() {
        Case.beginning(3)
                .logsAreRead()
                .isOutside("m3")
                .bonds(1, "m1", "m2")
                .passes(130)
                .logs("m3", EventKind.BOOTSTRAP_FAILED)
                .fires("discovery-slow")
                .ranking()
                .goesOn("relay-unreachable", POSSIBLE)
                .doesNotKnow("relay-unreachable", "why only m3 has not joined");
    }

    @Test
    void aBootstrapErrorOfACommitteeThatWorksIsItsOwnCause() {
        Case.of(3)
                .logsAreRead()
                .logs("m3", EventKind.BOOTSTRAP_FAILED)
                .fires("discovery-slow")
                .ranking()
                .begins("discovery-slow", LIKELY)
                .advises("discovery-slow", "ZIPNET_BOOTSTRAP");
    }

    @Test
    void membersThatJoinAtTheirUsualPaceDoNotLackARelay() {
        Case.beginning(3)
                .isOutside("m1", "m2", "m3")
                .passes(8)
                .fires("leader-absent")
                .ranking()
                .doesNotName("relay-unreachable");
    }

    @Test
    void whenMembersSeeOneAnotherAndWeDoNotWeAreCutOff() {
        Case.of(5)
                .isSilent("m3", "m4", "m5")
                .passes(40)
                .fires("watcher-blind")
                .ranking()
                .begins(WATCHER_CUT_OFF, VERY_LIKELY)
                .knows(WATCHER_CUT_OFF, "the agent cannot reach 3 of 6 members")
                .advises(WATCHER_CUT_OFF, "from another host");
    }

    @Test
    void membersThatFallSilentOneAfterTheOtherMakeItLessLikelyToBeUs() {
        Case.of(5)
                .isSilent("m3")
                .passes(20)
                .isSilent("m4", "m5")
                .passes(40)
                .fires("watcher-blind")
                .ranking()
                .begins(WATCHER_CUT_OFF, LIKELY)
                .countsAgainst(WATCHER_CUT_OFF, "not stop responding at the same time");
    }

    @Test
    void whenTheirPeersHaveLostThemTooItIsNotUs() {
        Case.of(5)
                .isSilent("m3", "m4", "m5")
                .bonds(1, "m1", "m2")
                .passes(40)
                .fires("watcher-blind")
                .ranking()
                .begins(MEMBER_FROZEN, VERY_LIKELY, "m3", "m4", "m5")
                .doesNotName(WATCHER_CUT_OFF);
    }

    @Test
    void whenNobodyAnswersItMayBeUsAndNobodyIsCalledFrozen() {
        Case.of(3)
                .isSilent("m1", "m2", "m3", "aggregator")
                .passes(40)
                .fires("watcher-blind")
                .ranking()
                .begins(WATCHER_CUT_OFF, POSSIBLE)
                .doesNotKnow(WATCHER_CUT_OFF, "whether the members reach each other")
                .goesOnOrBegins(MEMBER_FROZEN, POSSIBLE)
                .doesNotName(MEMBER_STOPPED);
    }

    @Test
    void whereAHostRefusesAndNobodyElseAnswersItIsReachedAndSoAreWe() {
        Case.of(3)
                .isSilent("m2", "m3", "aggregator")
                .refuses("m1")
                .passes(40)
                .fires("watcher-blind")
                .ranking()
                .doesNotName(WATCHER_CUT_OFF);
    }
}
