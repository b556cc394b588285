package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.LIKELY;
import static io.quorumwatch.bus.Likelihood.POSSIBLE;
import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;
import static io.quorumwatch.catalogue.runbook.Cause.NETWORK_PARTITION;
import static io.quorumwatch.catalogue.runbook.Cause.WRONG_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Signal;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunbookTrustTest {

    private static final double FUTURE = Case.START.plusSeconds(86_400).getEpochSecond();
    private static final double PAST = Case.START.plusSeconds(30).getEpochSecond();

    /** m3 lives alone, and leads itself. */
    private static Case expelled() {
        return Case.of(3).splitsOffTheThirdFor(15);
    }

    private static Case refused() {
        return expelled()
                .logsAreRead()
                .logs("m3", EventKind.REFUSED_BY_PEER, "m1")
                .logs("m3", EventKind.REFUSED_BY_PEER, "m2")
                .passes(10)
                .logs("m3", EventKind.REFUSED_BY_PEER, "m1")
                .firesFor("m3", "attestation-refused");
    }

    @Test
    void aTicketThatPeersSayRanOutHasExpired() {
        refused()
                .logs("m1", EventKind.TICKET_EXPIRED, "m3")
                .ranking()
                .begins("attestation-expired", VERY_LIKELY, "m3")
                .knows("attestation-expired", "is refused as unauthorized by m1, m2")
                .doesNotName(NETWORK_PARTITION, "image-mismatch")
                .advises("attestation-expired", "restart m3")
                .advises("attestation-expired", "attestation service");
    }

    /** All were redeployed with other settings, and the configuration still names the group that they made before. */
    @Test
    void aGroupThatIsConfiguredAndThatNobodyIsInIsAMistakeOfTheConfiguration() {
        Case.with(3, Map.of("group", "5d0c91e7a2"))
                .passes(30)
                .isOutside("m1", "m2", "m3")
                .group("77aa01bc9e", "m1", "m2", "m3")
                .passes(130)
                .firesFor("m1", "member-booting")
                .ranking()
                .begins(WRONG_GROUP, LIKELY)
                .knows(WRONG_GROUP, "the members are in group 77aa01bc9e, and the configuration says 5d0c91e7a2")
                .doesNotName("relay-unreachable")
                .advises(WRONG_GROUP, "`group` of acme (now 5d0c91e7a2)");
    }

    @Test
    void whereNoNetworkIsKnownOnlyTheGroupIsNamed() {
        Case.of(3)
                .hasNoNetwork("m1", "m2", "m3")
                .group("elsewhere", "m3")
                .passes(5)
                .fires("quorum-margin")
                .ranking()
                .knows(WRONG_GROUP, "m3 is in group elsewhere, the others are in group 5d0c91e7a2");
    }

    @Test
    void aQuoteThatTheMemberItselfCallsExpiredHasExpired() {
        refused().logs("m3", EventKind.QUOTE_EXPIRED).ranking().begins("attestation-expired", VERY_LIKELY, "m3");
    }

    @Test
    void aRefusalThatNobodyExplainsMayBeAnExpiryASkewOrAnImageInTheRunbooksOrder() {
        Ranking ranking = refused()
                .ranking()
                .begins("attestation-refused", VERY_LIKELY, "m3")
                .goesOn("attestation-expired", POSSIBLE, "m3")
                .goesOn("clock-skew", POSSIBLE, "m3")
                .goesOn("image-mismatch", POSSIBLE, "m3")
                .doesNotKnow("attestation-expired", "when the ticket of m3 expires")
                .doesNotKnow("clock-skew", "whether the clocks of m3 and its peers agree")
                .doesNotKnow("image-mismatch", "whether the image of m3 matches the committee's");
        assertThat(ranking.causes.stream().map(cause -> cause.cause()))
                .containsSubsequence("attestation-expired", "clock-skew", "image-mismatch");
    }

    @Test
    void aTicketThatIsStillGoodHasNotExpired() {
        refused()
                .signal(Signal.ATTESTATION_EXPIRY, FUTURE, "m3")
                .passes(1)
                .ranking()
                .begins("attestation-refused", VERY_LIKELY, "m3")
                .doesNotName("attestation-expired");
    }

    @Test
    void aTicketThatRanOutByThePageOfALonelyMemberNeedsNoLog() {
        expelled()
                .signal(Signal.ATTESTATION_EXPIRY, PAST, "m3")
                .passes(1)
                .ranking()
                .begins("attestation-expired", VERY_LIKELY, "m3")
                .knows("attestation-expired", "expired at 2026-05-01T12:00:30Z")
                .doesNotName(NETWORK_PARTITION, "clock-skew");
    }

    @ParameterizedTest
    @ValueSource(doubles = {-1e18, -1, 0, 1e18, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY})
    void aNumberThatIsNoDateSaysNothingOfATicket(double nonsense) {
        refused()
                .signal(Signal.ATTESTATION_EXPIRY, nonsense, "m3")
                .passes(1)
                .ranking()
                .begins("attestation-refused", VERY_LIKELY, "m3")
                .goesOn("attestation-expired", POSSIBLE, "m3")
                .goesOn("clock-skew", POSSIBLE, "m3")
                .doesNotKnow("attestation-expired", "when the ticket of m3 expires");
    }

    @Test
    void aTicketThatRanOutWhileTheBondsStandHasDoneNothingYet() {
        Case.of(3)
                .logsAreRead()
                .signal(Signal.ATTESTATION_EXPIRY, PAST, "m3")
                .passes(20)
                .fires("round-stall")
                .ranking()
                .doesNotName("attestation-expired");
    }

    @Test
    void withoutLogsARefusalIsOnlyPossible() {
        expelled()
                .calms("partition", null)
                .fires("leader-multiple")
                .ranking()
                .begins("attestation-refused", POSSIBLE, "m3")
                .doesNotKnow("attestation-refused", "whether m3 is refused as unauthorized (no log is read)")
                .doesNotName("attestation-expired", "clock-skew", "image-mismatch");
    }

    @Test
    void whereTheLogOfAJudgeTellsOfBondsAndOfNoRefusalNobodyWasExpelled() {
        Case.of(3)
                .logsAreRead()
                .logs("m1", EventKind.BOND_FORMED, "m2")
                .splitsOffTheThirdFor(15)
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY, "m3")
                .doesNotName("attestation-expired", "attestation-refused", "clock-skew", "image-mismatch");
    }

    @Test
    void aLogThatWouldNotTellOfARefusalIsNoWitnessAgainstAnExpiry() {
        Case.of(3)
                .logs("m1", EventKind.LOG_FOLLOWED)
                .logs("m2", EventKind.LOG_FOLLOWED)
                .splitsOffTheThirdFor(100)
                .signal(Signal.ATTESTATION_EXPIRY, PAST, "m3")
                .passes(1)
                .ranking()
                .begins("attestation-expired", VERY_LIKELY, "m3")
                .goesOn("attestation-refused", POSSIBLE, "m3")
                .doesNotKnow("attestation-refused", "the logs that are read would not show it")
                .doesNotName(NETWORK_PARTITION);
    }

    @Test
    void aLogThatTellsOfBondsOnlySinceTheMemberIsAloneIsNoWitness() {
        expelled()
                .logsAreRead()
                .logs("m1", EventKind.BOND_FORMED, "m2")
                .ranking()
                .goesOn("attestation-refused", POSSIBLE, "m3");
    }

    @Test
    void aProcessThatBeganAnewMayNotTellOfBondsAnyMore() {
        Case.of(3)
                .logsAreRead()
                .logs("m1", EventKind.BOND_FORMED, "m2")
                .logs("m1", EventKind.NODE_UP)
                .splitsOffTheThirdFor(15)
                .ranking()
                .goesOn("attestation-refused", POSSIBLE, "m3");
    }

    @Test
    void theLogOfALonelyMemberIsAWitnessOnceItMustHaveTriedAgain() {
        Case lonely = Case.of(3).logs("m3", EventKind.LOG_FOLLOWED).passes(1).splitsOffTheThirdFor(67);
        lonely.ranking().begins(NETWORK_PARTITION, VERY_LIKELY, "m3").goesOn("attestation-refused", POSSIBLE, "m3");
        lonely.passes(5).ranking().begins(NETWORK_PARTITION, VERY_LIKELY, "m3").doesNotName("attestation-refused");
    }

    @Test
    void whereThereAreNoTicketsNobodyIsRefused() {
        Case.without(3, "attestation-refused", "attestation-expiring")
                .passes(30)
                .splitsOffTheThirdFor(15)
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY, "m3")
                .saysNothingOf("unauthorized")
                .doesNotName("attestation-expired", "attestation-refused", "clock-skew", "image-mismatch");
    }

    @Test
    void aMemberThatBondsAgainIsNotExpelledAnyMore() {
        refused().bonds(2, "m1", "m2", "m3").passes(2).ranking().doesNotName("attestation-refused");
    }

    @Test
    void aClockThatALogCallsOffIsSkewedEvenWhereTheTicketLooksExpired() {
        refused()
                .logs("m1", EventKind.TICKET_EXPIRED, "m3")
                .logs("m3", EventKind.CLOCK_OFF)
                .ranking()
                .begins("clock-skew", VERY_LIKELY, "m3")
                .goesOn("attestation-expired", POSSIBLE, "m3")
                .advises("clock-skew", "its peers with `chronyc");
    }

    @Test
    void aTicketThatPeersCallExpiredBeforeItIsShowsThatClocksDiffer() {
        refused()
                .signal(Signal.ATTESTATION_EXPIRY, FUTURE, "m3")
                .logs("m1", EventKind.TICKET_EXPIRED, "m3")
                .passes(1)
                .ranking()
                .begins("clock-skew", VERY_LIKELY, "m3")
                .knows("clock-skew", "valid by the agent's clock")
                .doesNotName("attestation-expired");
    }

    @Test
    void measurementsThatDifferAreAnotherImage() {
        refused()
                .logs("m3", EventKind.IMAGE_REFUSED)
                .ranking()
                .begins("image-mismatch", VERY_LIKELY, "m3")
                .goesOn("attestation-expired", POSSIBLE, "m3")
                .advises("image-mismatch", "release");
    }

    @Test
    void aPeerThatTellsOfAnotherImageMeansTheMemberThatItNames() {
        refused().logs("m1", EventKind.IMAGE_REFUSED, "m3").ranking().begins("image-mismatch", VERY_LIKELY, "m3");
    }

    @Test
    void aTicketThatWasRefusedAsExpiredIsNoOtherImage() {
        refused().logs("m2", EventKind.TICKET_EXPIRED, "m3").ranking().doesNotName("image-mismatch");
    }

    @Test
    void aPeerThatIsAuthorizedNoLongerMayHaveAnExpiredTicketOrAnotherImage() {
        refused()
                .logs("m1", EventKind.PEER_REFUSED, "m3")
                .ranking()
                .begins("attestation-refused", VERY_LIKELY, "m3")
                .goesOn("attestation-expired", POSSIBLE, "m3")
                .goesOn("image-mismatch", POSSIBLE, "m3");
    }

    @Test
    void aMemberOfAnotherGroupIsNamed() {
        Case.of(3)
                .group("77aa01bc9e", "m3")
                .bonds(1, "m1", "m2")
                .bonds(0, "m3")
                .passes(20)
                .parts("[2, 1]")
                .ranking()
                .begins(WRONG_GROUP, LIKELY, "m3")
                .knows(WRONG_GROUP, "group 77aa01bc9e, the others are in network b82b6f3b4a group 5d0c91e7a2")
                .advises(WRONG_GROUP, "committee secret");
    }

    @Test
    void aSecretThatPeersRefuseIsAnotherGroupEvenWherePagesDoNotNameIt() {
        expelled()
                .logsAreRead()
                .logs("m1", EventKind.SECRET_REFUSED, "m3")
                .logs("m3", EventKind.REFUSED_BY_PEER, "m1")
                .ranking()
                .begins(WRONG_GROUP, VERY_LIKELY, "m3")
                .knows(WRONG_GROUP, "peers refused its group secret");
    }

    @Test
    void membersOfOneGroupAreNotInTheWrongOne() {
        Case.of(3).passes(5).fires("partition").ranking().doesNotName(WRONG_GROUP);
    }

    @Test
    void ofTwoMembersNobodyKnowsWhoIsInTheWrongGroup() {
        Case.of(2)
                .group("77aa01bc9e", "m2")
                .bonds(0, "m1", "m2")
                .leads("m1", "m2")
                .passes(20)
                .parts("[1, 1]")
                .ranking()
                .doesNotName(WRONG_GROUP);
    }

    @Test
    void attemptsAreCountedAndNotTheLinesAboutThem() {
        Case twice = expelled().logsAreRead();
        for (int attempt = 0; attempt < 2; attempt++) {
            twice.logs("m3", EventKind.REFUSED_BY_PEER, "m1")
                    .logs("m1", EventKind.PEER_REFUSED, "m3")
                    .passes(1)
                    .logs("m3", EventKind.REFUSED_BY_PEER, "m2")
                    .logs("m2", EventKind.PEER_REFUSED, "m3")
                    .passes(9);
        }
        twice.firesFor("m3", "attestation-refused").ranking().knows("attestation-refused", "was refused 2 times");
    }

    @Test
    void aRefusalByANameThatIsNoMembersIsKeptAsItIs() {
        expelled()
                .logsAreRead()
                .logs("m3", EventKind.REFUSED_BY_PEER, Map.of("peer", "4c210e8340"))
                .firesFor("m3", "attestation-refused")
                .ranking()
                .knows("attestation-refused", "refused as unauthorized by 4c210e8340");
    }

    @Test
    void refusalsAreCountedAnewAfterAPeace() {
        Case.of(3)
                .logsAreRead()
                .logs("m3", EventKind.REFUSED_BY_PEER, "m1")
                .passes(200)
                .bonds(0, "m3")
                .logs("m3", EventKind.REFUSED_BY_PEER, "m2")
                .passes(5)
                .firesFor("m3", "attestation-refused")
                .ranking()
                .begins("attestation-refused", LIKELY, "m3")
                .knows("attestation-refused", "unauthorized by m2")
                .countsAgainst("attestation-refused", "refused no more than once");
    }

    @Test
    void whoHasAllItsBondsAgainIsNotRefusedAnyMore() {
        Case healed = refused()
                .logs("m1", EventKind.TICKET_EXPIRED, "m3")
                .calms("partition", null)
                .calms("attestation-refused", "m3")
                .leads("m1")
                .bonds(2, "m1", "m2", "m3")
                .passes(8);
        healed.fires("round-stall").ranking().goesOnOrBegins("attestation-expired", LIKELY);
        healed.passes(5).ranking().doesNotName("attestation-expired", "attestation-refused", "clock-skew");
        healed.splitsOffTheThirdFor(15)
                .ranking()
                .begins(NETWORK_PARTITION, VERY_LIKELY, "m3")
                .doesNotName("attestation-expired");
    }

    @Test
    void aRefusalStandsWhereThePagesTellOfNoBonds() {
        refused()
                .logs("m1", EventKind.TICKET_EXPIRED, "m3")
                .hides(Signal.BONDS, "m3")
                .passes(30)
                .ranking()
                .goesOnOrBegins("attestation-expired", LIKELY);
    }

    @Test
    void whoIsRefusedAnewAfterItWasTakenBackIsRefused() {
        refused()
                .bonds(2, "m1", "m2", "m3")
                .passes(15)
                .splitsOffTheThirdFor(15)
                .logs("m3", EventKind.REFUSED_BY_PEER, "m2")
                .logs("m2", EventKind.TICKET_EXPIRED, "m3")
                .ranking()
                .begins("attestation-expired", VERY_LIKELY, "m3")
                .knows("attestation-expired", "is refused as unauthorized by m2");
    }
}
