package io.quorumwatch.health;

import static io.quorumwatch.health.HealthScene.START;
import static io.quorumwatch.health.HealthScene.second;
import static io.quorumwatch.restart.RestartAdvice.Reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.restart.RestartAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RestartAdviceTest {

    private final ClusterLedger ledger = Committee.wellSeen(3, START);

    @Test
    void isSafeWhenTheOthersAreAMajority() {
        RestartAdvice advice = advice("server-2");
        assertThat(advice).satisfies(has(true, Reason.TOLERATED, 3, 2, 2, 1, false, List.of()));
    }

    @Test
    void saysThatALeadersRestartCostsAnElection() {
        assertThat(advice("server-1").safe()).isTrue();
        assertThat(advice("server-1").leads()).isTrue();
    }

    @Test
    void isNotSafeWhenItWouldCostTheMajority() {
        ledger.hear(Reading.of("server-3").at(second(1)).failed(ScrapeFailure.REFUSED));
        refuses("server-2", Reason.MAJORITY_AT_RISK, "server-2");
        assertThat(advice("server-2").failureTolerance()).isZero();
    }

    @Test
    void missesVotersThatAreConfiguredButNotFound() {
        // A discovery that finds only the living has found three of five.
        WatchPlan five = Committee.withParameters(3, new Parameters(Map.of("committee-size", 5L)));
        ClusterLedger found = new ClusterLedger(five, START);
        for (int member = 1; member <= 3; member++) {
            found.hear(Committee.look(3, member, START).reading());
        }
        assertThat(RestartAdvice.of(found.snapshot(START), "server-2", START))
                .satisfies(has(false, Reason.MAJORITY_AT_RISK, 5, 3, 0, 0, false, List.of("server-2")));
    }

    @Test
    void aLearnerIsNotMissedAmongTheConfiguredVoters() {
        WatchPlan four = Committee.withParameters(4, new Parameters(Map.of("committee-size", 4L)));
        ClusterLedger learning = new ClusterLedger(four, START);
        for (int member = 1; member <= 3; member++) {
            learning.hear(Committee.look(4, member, START).reading());
        }
        learning.hear(Committee.look(4, 4, START).with(Signal.LEARNER, 1).reading());
        assertThat(RestartAdvice.of(learning.snapshot(START), "server-2", START))
                .satisfies(has(true, Reason.TOLERATED, 3, 2, 2, 1, false, List.of()));
    }

    @Test
    void whoVotesIsWhatTheProfileSays() {
        WatchPlan nodes = WatchPlan.of(Committee.of(3).cluster(), Set.of("aggregator"), Map.of());
        ClusterLedger others = new ClusterLedger(nodes, START);
        others.hear(Committee.look(3, 1, START).reading());
        others.hear(Reading.of("aggregator").role("aggregator").at(START).reading());

        RestartAdvice advice = RestartAdvice.of(others.snapshot(START), "server-1", START);
        assertThat(advice.voters()).isOne();
        assertThat(advice.blocking()).containsExactly("server-1");
        assertThat(advice.reason()).isEqualTo(Reason.NO_VOTE);
    }

    @Test
    void neverLetsALoneMemberGo() {
        ClusterLedger alone = Committee.wellSeen(1, START);
        assertThat(RestartAdvice.of(alone.snapshot(START), "server-1", START).reason())
                .isEqualTo(Reason.MAJORITY_AT_RISK);
    }

    @Test
    void countsOnlyThoseThatStayBondedAmongThemselves() {
        // The link between 1 and 3 is cut, so that both hang on 2.
        ledger.hear(Committee.look(3, 1, START).linked("server-3", false).reading());
        ledger.hear(Committee.look(3, 3, START).linked("server-1", false).reading());
        refuses("server-2", Reason.MAJORITY_AT_RISK, "server-2");
        assertThat(advice("server-3").safe()).isTrue();
    }

    @Test
    void countsBondsWherePeersAreNotNamed() {
        for (int member = 1; member <= 3; member++) {
            ledger.hear(bonds(member, 2));
        }
        assertThat(advice("server-2").safe()).isTrue();
        ledger.hear(bonds(3, 1));
        refuses("server-2", Reason.MAJORITY_AT_RISK, "server-2");
    }

    @Test
    void doesNotTrustACommitteeWhoseBondsItCannotSee() {
        for (int member = 1; member <= 3; member++) {
            ledger.hear(bonds(member, Double.NaN));
        }
        refuses("server-2", Reason.MAJORITY_AT_RISK, "server-2");
    }

    @Test
    void refusesWhileAConditionFiresOrAVitalOneBegins() {
        ledger.hear(Saying.firing(Severity.WARNING)
                .by(Concern.ROUND)
                .about("round-slow")
                .verdict(START, START));
        refuses("server-2", Reason.CONDITION_TRUE, "round-slow");
        ledger.hear(Saying.pending().by(Concern.ROUND).about("round-slow").verdict(START, START));
        assertThat(advice("server-2").safe()).isTrue();
        ledger.hear(Saying.pending().by(Concern.BOND).about("bond-missing").verdict(START, START));
        refuses("server-2", Reason.CONDITION_TRUE, "bond-missing");
    }

    @Test
    void whatIsOnlyWorthKnowingStandsInNobodysWay() {
        ledger.hear(Saying.firing(Severity.INFO)
                .by(Concern.ATTESTATION)
                .about("attestation-expiring")
                .on("server-1")
                .verdict(START, START));
        assertThat(advice("server-2").safe()).isTrue();
    }

    @Test
    void whatNeedsMinutesToFireStandsInTheWayOnlyWhenTheyAreNearlyOver() {
        // It warns after five minutes.
        ledger.hear(Saying.pending()
                .by(Concern.MEMBER)
                .about("resources-outside-baseline")
                .verdict(START, START.minusSeconds(269)));
        assertThat(advice("server-2").safe()).isTrue();
        ledger.hear(Saying.pending()
                .by(Concern.MEMBER)
                .about("resources-outside-baseline")
                .verdict(START, START.minusSeconds(270)));
        refuses("server-2", Reason.CONDITION_TRUE, "resources-outside-baseline");
    }

    @Test
    void refusesWhileAMemberHasNotJoinedYet() {
        ClusterLedger five = Committee.wellSeen(5, START);
        five.hear(Committee.look(5, 3, START).with(Signal.IN_GROUP, 0).reading());
        RestartAdvice advice = RestartAdvice.of(five.snapshot(START), "server-2", START);
        assertThat(advice.reason()).isEqualTo(Reason.NOT_CAUGHT_UP);
        assertThat(advice.blocking()).containsExactly("server-3");
    }

    @Test
    void refusesWhileSomethingVitalCannotBeJudged() {
        ledger.hear(Saying.unknown("no-signal").by(Concern.BOND).verdict(START, START));
        ledger.hear(
                Saying.unknown("not-seen").by(Concern.ROUND).about("round-slow").verdict(START, START));
        assertThat(advice("server-2").safe()).isTrue();
        ledger.hear(
                Saying.unknown("not-seen").by(Concern.BOND).about("partition").verdict(START, START));
        refuses("server-2", Reason.UNKNOWN, "partition");
    }

    @Test
    void refusesOnOldData() {
        assertThat(RestartAdvice.of(ledger.snapshot(second(3)), "server-2", second(3))
                        .safe())
                .isTrue();
        assertThat(RestartAdvice.of(ledger.snapshot(second(4)), "server-2", second(4))
                        .reason())
                .isEqualTo(Reason.STALE);
    }

    @Test
    void refusesBeforeEverybodyHasBeenLookedAt() {
        ClusterLedger fresh = new ClusterLedger(Committee.of(3), START);
        fresh.hear(Committee.look(3, 1, START).reading());
        RestartAdvice advice = RestartAdvice.of(fresh.snapshot(START), "server-1", START);
        assertThat(advice.reason()).isEqualTo(Reason.NOT_LOOKED_YET);
        assertThat(advice.blocking()).containsExactly("server-2", "server-3");
    }

    @Test
    void refusesWhileAMemberIsStillBehind() {
        ledger.hear(Saying.pending()
                .by(Concern.RAFT)
                .about("catch-up-stuck")
                .on("server-3")
                .verdict(START, START));
        refuses("server-2", Reason.NOT_CAUGHT_UP, "server-3");
    }

    @Test
    void refusesWithoutExactlyOneLeader() {
        ledger.hear(Committee.look(3, 2, START).with(Signal.LEADS, 1).reading());
        refuses("server-3", Reason.NO_SINGLE_LEADER, "server-1", "server-2");
        ledger.hear(Committee.look(3, 1, START).with(Signal.LEADS, 0).reading());
        ledger.hear(Committee.look(3, 2, START).reading());
        refuses("server-3", Reason.NO_SINGLE_LEADER, "server-1", "server-2", "server-3");
    }

    @Test
    void letsMembersWithoutAVoteGoWhileAllIsWell() {
        RestartAdvice advice = advice("aggregator");
        assertThat(advice.safe()).isTrue();
        assertThat(advice.reason()).isEqualTo(Reason.NO_VOTE);
    }

    @Test
    void doesNotCountLearners() {
        ledger.hear(Committee.look(3, 3, START).with(Signal.LEARNER, 1).reading());
        assertThat(advice("server-3").reason()).isEqualTo(Reason.NO_VOTE);
        assertThat(advice("server-2").reason()).isEqualTo(Reason.MAJORITY_AT_RISK);
    }

    @Test
    void aDeadLearnerStandsInNobodysWay() {
        ClusterLedger learning = threeVotersAndALearner("committee");
        learning.hear(Committee.look(4, 4, START).with(Signal.LEARNER, 1).reading());
        learning.hear(Reading.of("server-4").at(START).failed(ScrapeFailure.REFUSED));
        learning.hear(isDown("server-4"));
        assertThat(RestartAdvice.of(learning.snapshot(START), "server-2", START))
                .satisfies(has(true, Reason.TOLERATED, 3, 2, 2, 1, false, List.of()));
    }

    @Test
    void neitherDoesALearnerThatWasNeverSeen() {
        ClusterLedger learning = threeVotersAndALearner("learner");
        learning.hear(Reading.of("server-4").role("learner").at(START).failed(ScrapeFailure.REFUSED));
        learning.hear(isDown("server-4"));
        assertThat(RestartAdvice.of(learning.snapshot(START), "server-2", START))
                .satisfies(has(true, Reason.TOLERATED, 3, 2, 2, 1, false, List.of()));
    }

    /** Nobody can know that it is a learner, so it may be the vote that is missing. */
    @Test
    void aMemberThatWasNeverSeenMayHaveAVote() {
        ClusterLedger learning = threeVotersAndALearner("committee");
        learning.hear(Reading.of("server-4").at(START).failed(ScrapeFailure.REFUSED));
        learning.hear(isDown("server-4"));
        assertThat(RestartAdvice.of(learning.snapshot(START), "server-2", START).reason())
                .isEqualTo(Reason.CONDITION_TRUE);
    }

    @Test
    void aVoterThatIsDownStandsInTheWayOfTheOthers() {
        ledger.hear(isDown("server-3"));
        refuses("server-2", Reason.CONDITION_TRUE, "member-down");
    }

    @Test
    void aMemberThatIsDeadMayBeStarted() {
        dies("server-2");
        ledger.hear(isDown("server-2"));
        ledger.hear(quorumMargin());
        assertThat(advice("server-2")).satisfies(has(true, Reason.ALREADY_DOWN, 3, 2, 2, 0, false, List.of()));
        refuses("server-3", Reason.CONDITION_TRUE, "member-down", "quorum-margin");
    }

    @Test
    void aMemberMayBeDeadWherePeersAreNotNamed() {
        ledger.hear(bonds(1, 1));
        ledger.hear(bonds(3, 1));
        ledger.hear(Reading.of("server-2").at(START).failed(ScrapeFailure.REFUSED));
        ledger.hear(isDown("server-2"));
        assertThat(advice("server-2").reason()).isEqualTo(Reason.ALREADY_DOWN);
        ledger.hear(bonds(1, 2));
        refuses("server-2", Reason.CONDITION_TRUE, "member-down");
    }

    /** Its page may have moved or be shut off while the member does its part. */
    @Test
    void aMemberThatAPeerIsBondedToIsNotDead() {
        dies("server-2");
        ledger.hear(Committee.look(3, 3, START).reading());
        ledger.hear(isDown("server-2"));
        refuses("server-2", Reason.CONDITION_TRUE, "member-down");
    }

    @Test
    void aMemberThatMerelyDoesNotAnswerIsNotDead() {
        dies("server-2");
        ledger.hear(Reading.of("server-2").at(START).failed(ScrapeFailure.TIMEOUT));
        ledger.hear(isDown("server-2"));
        refuses("server-2", Reason.CONDITION_TRUE, "member-down");
    }

    @Test
    void aDeadMemberMayBeStartedWhateverElseIsWrong() {
        // The link between 1 and 3 is cut, so that nobody has a majority, and rounds stood still before that.
        ledger.hear(Reading.of("server-2").at(START).failed(ScrapeFailure.REFUSED));
        ledger.hear(alone(1, "server-3"));
        ledger.hear(alone(3, "server-1"));
        ledger.hear(isDown("server-2"));
        ledger.hear(quorumMargin());
        ledger.hear(Saying.firing(Severity.PAGE)
                .by(Concern.ROUND)
                .about("round-stall")
                .verdict(START, START.minusSeconds(9)));
        ledger.hear(
                Saying.unknown("not-seen").by(Concern.BOND).about("partition").verdict(START, START));
        assertThat(advice("server-2")).satisfies(has(true, Reason.ALREADY_DOWN, 3, 2, 0, 0, false, List.of()));
    }

    @Test
    void eachOfSeveralDeadMembersMayBeStarted() {
        ClusterLedger five = Committee.wellSeen(5, START);
        for (int member = 1; member <= 3; member++) {
            five.hear(Committee.look(5, member, START)
                    .linked("server-4", false)
                    .linked("server-5", false)
                    .reading());
        }
        for (String dead : List.of("server-4", "server-5")) {
            five.hear(Reading.of(dead).at(START).failed(ScrapeFailure.REFUSED));
            five.hear(isDown(dead));
        }
        five.hear(quorumMargin());
        ClusterSnapshot seen = five.snapshot(START);
        assertThat(RestartAdvice.of(seen, "server-4", START).reason()).isEqualTo(Reason.ALREADY_DOWN);
        assertThat(RestartAdvice.of(seen, "server-5", START).reason()).isEqualTo(Reason.ALREADY_DOWN);
        assertThat(RestartAdvice.of(seen, "server-3", START).reason()).isEqualTo(Reason.CONDITION_TRUE);
    }

    @Test
    void aLostMajorityIsReasonToStartTheDead() {
        for (String dead : List.of("server-1", "server-2", "server-3")) {
            ledger.hear(Reading.of(dead).at(START).failed(ScrapeFailure.REFUSED));
        }
        ledger.hear(Saying.firing(Severity.PAGE)
                .by(Concern.BOND)
                .about("quorum-lost")
                .verdict(START, START));
        assertThat(advice("server-2").reason()).isEqualTo(Reason.ALREADY_DOWN);
    }

    @Test
    void aDeadMemberMayBeStartedWhileAnotherIsFrozenOrStale() {
        ledger.hear(Reading.of("server-2").at(second(9)).failed(ScrapeFailure.REFUSED));
        ledger.hear(Reading.of("server-1").at(START).failed(ScrapeFailure.TIMEOUT));
        ledger.hear(Reading.of("server-3").at(second(9)).with(Signal.BONDS, 1).reading());
        assertThat(RestartAdvice.of(ledger.snapshot(second(9)), "server-2", second(9))
                        .reason())
                .isEqualTo(Reason.ALREADY_DOWN);

        ledger.hear(Reading.of("server-3").at(second(9)).with(Signal.BONDS, 2).reading());
        assertThat(RestartAdvice.of(ledger.snapshot(second(9)), "server-2", second(9))
                        .safe())
                .isFalse();
    }

    @Test
    void nobodyIsKnownToBeDeadFromOldLooks() {
        dies("server-2");
        assertThat(RestartAdvice.of(ledger.snapshot(second(4)), "server-2", second(4))
                        .reason())
                .isEqualTo(Reason.STALE);
    }

    @Test
    void aDeadMemberWithoutAVoteMayBeStarted() {
        ledger.hear(Reading.of("aggregator").role("aggregator").at(START).failed(ScrapeFailure.REFUSED));
        ledger.hear(isDown("aggregator"));
        assertThat(advice("aggregator").reason()).isEqualTo(Reason.NO_VOTE);
        refuses("server-2", Reason.CONDITION_TRUE, "member-down");
    }

    @Test
    void aBondToALearnerMakesNoMajority() {
        // The link between 1 and 2 is cut: without 3 each of them has the learner only.
        ClusterLedger learning = threeVotersAndALearner("committee");
        learning.hear(Committee.look(4, 1, START).linked("server-2", false).reading());
        learning.hear(Committee.look(4, 2, START).linked("server-1", false).reading());
        learning.hear(Committee.look(4, 4, START).with(Signal.LEARNER, 1).reading());
        RestartAdvice advice = RestartAdvice.of(learning.snapshot(START), "server-3", START);
        assertThat(advice.reason()).isEqualTo(Reason.MAJORITY_AT_RISK);
        assertThat(advice.remaining()).isZero();
    }

    @Test
    void showsTheToleranceThatTheJudgeShows() {
        ledger.hear(Saying.ok()
                .by(Concern.BOND)
                .about("quorum-margin")
                .with(Map.of(Figures.FAILURE_TOLERANCE, 7))
                .verdict(START, START));
        assertThat(advice("server-2").failureTolerance()).isEqualTo(7);
    }

    @Test
    void knowsOnlyMembersOfTheCluster() {
        assertThatThrownBy(() -> advice("server-9")).isInstanceOf(IllegalArgumentException.class);
    }

    private static ClusterLedger threeVotersAndALearner(String roleOfTheLearner) {
        List<MemberConfig> members = new ArrayList<>(Committee.of(3).members());
        members.add(Committee.member("server-4", roleOfTheLearner));
        ClusterLedger learning = new ClusterLedger(Committee.named("acme", members), START);
        for (int member = 1; member <= 3; member++) {
            learning.hear(Committee.look(4, member, START).reading());
        }
        return learning;
    }

    /** Nobody listens there any more, and the others have lost their bonds to it. */
    private void dies(String member) {
        for (int peer = 1; peer <= 3; peer++) {
            ledger.hear(Committee.look(3, peer, START).linked(member, false).reading());
        }
        ledger.hear(Reading.of(member).at(START).failed(ScrapeFailure.REFUSED));
    }

    private static MemberReading alone(int member, String other) {
        return Committee.look(3, member, START)
                .linked("server-2", false)
                .linked(other, false)
                .reading();
    }

    private static Verdict quorumMargin() {
        return Saying.firing(Severity.WARNING)
                .by(Concern.BOND)
                .about("quorum-margin")
                .with(Map.of(Figures.FAILURE_TOLERANCE, 0))
                .verdict(START, START);
    }

    private static Verdict isDown(String member) {
        return Saying.firing(Severity.WARNING)
                .by(Concern.MEMBER)
                .about("member-down")
                .on(member)
                .verdict(START, START);
    }

    private static MemberReading bonds(int member, double bonds) {
        return Reading.of("server-" + member)
                .with(Signal.LEADS, member == 1 ? 1 : 0)
                .with(Signal.BONDS, bonds)
                .reading();
    }

    private static Consumer<RestartAdvice> has(
            boolean safe,
            Reason reason,
            int voters,
            int majority,
            int remaining,
            long tolerance,
            boolean leads,
            List<String> blocking) {
        return advice -> assertThat(advice)
                .usingRecursiveComparison()
                .ignoringFields("explanation")
                .isEqualTo(new RestartAdvice(
                        safe, reason, voters, majority, remaining, tolerance, leads, blocking, "", List.of()));
    }

    private RestartAdvice advice(String member) {
        return RestartAdvice.of(ledger.snapshot(START), member, START);
    }

    private void refuses(String member, Reason reason, String... blocking) {
        RestartAdvice advice = advice(member);
        assertThat(advice.safe()).as(advice.toString()).isFalse();
        assertThat(advice.reason()).isEqualTo(reason);
        assertThat(advice.blocking()).containsExactly(blocking);
    }
}
