package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.CRASH_LOOP;
import static io.quorumwatch.catalogue.Condition.MEMBER_BOOTING;
import static io.quorumwatch.catalogue.Condition.MEMBER_DOWN;
import static io.quorumwatch.catalogue.Condition.MEMBER_HUNG;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.watcher.rule.Scene;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MemberRulesTest {

    private final Scene scene = Scene.committee(3).pagingForAnyCrashLoop();

    @Test
    void threeFailedLooksAreADownMember() {
        scene.run(10);
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(2);
        scene.expect(MEMBER_DOWN, "server-2", VerdictState.OK);
        scene.run(1);
        scene.expectFiring(MEMBER_DOWN, "server-2", Severity.WARNING);
        assertThat(scene.verdict(MEMBER_DOWN, "server-2").evidence()).containsEntry("failure", "refused");
        scene.actor(2).restarts();
        scene.run(7);
        scene.expect(MEMBER_DOWN, "server-2", VerdictState.OK);
    }

    @Test
    void afterAPauseOfTheAgentATimeoutMustLastButAClosedPortNeedNot() {
        scene.run(10);
        scene.agentWasPaused();
        scene.actor(2).fails(ScrapeFailure.TIMEOUT);
        scene.actor(3).fails(ScrapeFailure.REFUSED);
        scene.run(20);
        scene.expectUnknown(MEMBER_DOWN, "server-2", "paused");
        scene.expectFiring(MEMBER_DOWN, "server-3", Severity.WARNING);

        scene.agentWasPaused();
        scene.run(12);
        scene.expectFiring(MEMBER_DOWN, "server-2", Severity.WARNING);
    }

    @Test
    void aLookBesideThoseThatAreDueMakesNobodyDownSooner() {
        scene.run(10);
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(2);
        scene.looksAgainAt(2);
        scene.expect(MEMBER_DOWN, "server-2", VerdictState.OK);
    }

    @Test
    void whoIsDownAndAnswersNowAndThenStaysDown() {
        scene.run(10);
        for (int turn = 0; turn < 5; turn++) {
            scene.actor(2).fails(ScrapeFailure.TIMEOUT);
            scene.run(4);
            scene.expectFiring(MEMBER_DOWN, "server-2", Severity.WARNING);
            scene.actor(2).answers();
            scene.run(3);
            scene.expectFiring(MEMBER_DOWN, "server-2", Severity.WARNING);
        }
        scene.run(3);
        scene.expect(MEMBER_DOWN, "server-2", VerdictState.OK);
        scene.actor(2).fails(ScrapeFailure.TIMEOUT);
        scene.run(2);
        scene.expect(MEMBER_DOWN, "server-2", VerdictState.OK);
    }

    @Test
    void aMemberThatHasNeverAnsweredGetsTenSeconds() {
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(10);
        assertThat(scene.firing()).isEmpty();
        scene.run(1);
        scene.expectFiring(MEMBER_DOWN, "server-2", Severity.WARNING);
    }

    @Test
    void aMemberThatIsNotLookedAtAnyMoreIsUnknown() {
        scene.run(10);
        scene.runBlind(10);
        scene.expectUnknown(MEMBER_DOWN, "server-1", "stale");
    }

    @Test
    void anEmptyPageForTwoMinutesIsAMemberThatHasNotJoined() {
        scene.actor(3).boots();
        scene.run(120);
        scene.expect(MEMBER_BOOTING, "server-3", VerdictState.PENDING);
        scene.run(2);
        scene.expectFiring(MEMBER_BOOTING, "server-3", Severity.WARNING);
        scene.expect(MEMBER_BOOTING, "server-1", VerdictState.OK);
    }

    @Test
    void whoTakesPartByItsLogIsNotSaidToBootBecauseItsPageDoesNotShowTheGroup() {
        scene.actor(3).boots();
        scene.run(5);
        scene.logs(3, EventKind.ROUND_FINALIZED, Map.of());
        scene.run(130);
        scene.expectUnknown(MEMBER_BOOTING, "server-3", "no-signal");

        scene.logs(3, EventKind.NODE_UP, Map.of());
        scene.run(122);
        scene.expectFiring(MEMBER_BOOTING, "server-3", Severity.WARNING);
    }

    @Test
    void whoFinalizesRoundsIsNotSaidToBootBecauseItsPageDoesNotShowTheGroup() {
        scene.run(10);
        scene.actor(3).boots();
        scene.actor(3).finalizes(1.0 / 3);
        scene.run(130);
        scene.expectUnknown(MEMBER_BOOTING, "server-3", "no-signal");
    }

    @Test
    void whatALogShowedOfTheProcessBeforeDoesNotSpeakForOneThatBoots() {
        scene.run(5);
        scene.logs(3, EventKind.ROUND_FINALIZED, Map.of());
        scene.actor(3).fails(ScrapeFailure.REFUSED);
        scene.run(5);
        scene.actor(3).answers();
        scene.actor(3).boots();
        scene.run(122);
        scene.expectFiring(MEMBER_BOOTING, "server-3", Severity.WARNING);
    }

    @Test
    void whatALogShowedDoesNotSpeakForTheNextProcessEitherWhenNobodySawThePortClosed() {
        scene.run(5);
        scene.logs(3, EventKind.ROUND_FINALIZED, Map.of());
        scene.actor(3).restarts();
        scene.actor(3).boots();
        scene.run(122);
        scene.expectFiring(MEMBER_BOOTING, "server-3", Severity.WARNING);
    }

    @Test
    void countersThatStandStillAreAHungGroup() {
        scene.run(10);
        scene.actor(2).freezes();
        scene.run(9);
        scene.expect(MEMBER_HUNG, "server-2", VerdictState.PENDING);
        scene.run(2);
        scene.expectFiring(MEMBER_HUNG, "server-2", Severity.WARNING);
        scene.run(50);
        scene.expectFiring(MEMBER_HUNG, "server-2", Severity.PAGE);
    }

    @Test
    void aLoneMemberHasNobodyToExchangeAnythingWith() {
        scene.run(10);
        scene.actor(2).freezes();
        scene.actor(2).has(0);
        scene.run(60);
        scene.expect(MEMBER_HUNG, "server-2", VerdictState.OK);
    }

    @Test
    void aMemberThatWasAloneIsNotHungTheMomentItHasABondAgain() {
        scene.run(10);
        scene.actor(2).freezes();
        scene.actor(2).has(0);
        scene.run(60);
        scene.actor(2).has(2);
        scene.run(9);
        scene.expect(MEMBER_HUNG, "server-2", VerdictState.PENDING);
        scene.run(3);
        scene.expectFiring(MEMBER_HUNG, "server-2", Severity.WARNING);
    }

    @Test
    void aStaleCountOfBondsMakesNobodyHungWhenItsPeersReturn() {
        scene.run(10);
        scene.actor(1).fails(ScrapeFailure.REFUSED);
        scene.actor(3).fails(ScrapeFailure.REFUSED);
        scene.actor(2).freezes();
        scene.run(60);
        scene.actor(1).answers();
        scene.run(9);
        assertThat(scene.said(MEMBER_HUNG)).noneMatch(Verdict::firing);
    }

    /** A bond was begun and never made: the gauge counts it, and nothing is exchanged over it. */
    @Test
    void aLoneLeaderWithABondThatWasNeverMadeIsNotHung() {
        scene.actor(2).freezes();
        scene.actor(2).says(Signal.GROUP_ACTIVITY, 2);
        scene.actor(2).leads();
        scene.run(60);
        scene.expect(MEMBER_HUNG, "server-2", VerdictState.OK);
    }

    @Test
    void aMemberThatCommitsIsNotHungThoughItExchangesNothing() {
        scene.run(10);
        scene.actor(2).says(Signal.GROUP_ACTIVITY, 700);
        scene.run(60);
        scene.expect(MEMBER_HUNG, "server-2", VerdictState.OK);
    }

    @Test
    void aMemberThatStandsForElectionIsNotHungThoughNobodyAnswersIt() {
        scene.run(10);
        scene.actor(2).freezes();
        scene.actor(2).isLeaderless();
        for (int election = 1; election < 20; election++) {
            scene.actor(2).hasStarted(election);
            scene.run(3);
        }
        scene.expect(MEMBER_HUNG, "server-2", VerdictState.OK);
    }

    @Test
    void aMemberThatDoesNotAnswerIsNotCalledHung() {
        scene.run(10);
        scene.actor(2).fails(ScrapeFailure.TIMEOUT);
        scene.run(60);
        scene.expectUnknown(MEMBER_HUNG, "server-2", "member-unseen");
    }

    @Test
    void aMemberWithoutCountersThatAlwaysMoveIsNotCalledHung() {
        scene.run(10);
        scene.actor(2).freezes();
        scene.actor(2).says(Signal.GROUP_ACTIVITY, Double.NaN);
        scene.run(60);
        scene.expectUnknown(MEMBER_HUNG, "server-2", "no-signal");
        assertThat(scene.said(MEMBER_HUNG)).noneMatch(Verdict::firing);
    }

    @Test
    void aMemberThatSaysLateThatItIsUpHasStartedOnce() {
        scene.run(10);
        scene.actor(2).restarts();
        scene.run(40);
        scene.logs(2, EventKind.NODE_UP, Map.of());
        scene.run(10);
        scene.expect(CRASH_LOOP, "server-2", VerdictState.OK);
        scene.actor(2).restarts();
        scene.run(4);
        scene.expectFiring(CRASH_LOOP, "server-2", Severity.WARNING);
    }

    @Test
    void aLineAndAPageWithARefusedLookBetweenAreTwoStarts() {
        scene.run(30);
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(2);
        scene.logs(2, EventKind.NODE_UP, Map.of());
        scene.run(20);
        scene.actor(2).restarts();
        scene.run(4);
        scene.expectFiring(CRASH_LOOP, "server-2", Severity.WARNING);
    }

    @Test
    void aLineAndAPageAreOneStartWhenNobodyLookedBetween() {
        scene.run(30);
        scene.actor(2).fails(ScrapeFailure.TIMEOUT);
        scene.run(20);
        scene.logs(2, EventKind.NODE_UP, Map.of());
        scene.run(20);
        scene.actor(2).restarts();
        scene.run(1);
        scene.expect(CRASH_LOOP, "server-2", VerdictState.OK);
    }

    @Test
    void aMemberThatWaitsBeforeItSaysForTheFirstTimeThatItIsUpHasNotStartedAgain() {
        scene.actor(2).boots();
        scene.run(40);
        scene.logs(2, EventKind.NODE_UP, Map.of());
        scene.actor(2).joins();
        scene.run(60);
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(3);
        scene.logs(2, EventKind.NODE_UP, Map.of());
        scene.actor(2).restarts();
        scene.run(10);
        scene.expect(CRASH_LOOP, "server-2", VerdictState.OK);
    }

    @Test
    void aMemberOfWhichNothingWouldTellAStartIsABlindSpot() {
        scene.all(actor -> actor.finalizes(Double.NaN));
        scene.all(actor -> actor.says(Signal.GROUP_ACTIVITY, Double.NaN));
        scene.run(10);
        scene.expectUnknown(CRASH_LOOP, "server-2", "no-signal");
        scene.logs(2, EventKind.NODE_UP, Map.of());
        scene.expect(CRASH_LOOP, "server-2", VerdictState.OK);
        scene.expectUnknown(CRASH_LOOP, "server-3", "no-signal");
        scene.actor(3).says(Signal.START_TIME, 1_000_000);
        scene.run(1);
        scene.expect(CRASH_LOOP, "server-3", VerdictState.OK);
    }

    @Test
    void aMemberThatHasNeverAnsweredTellsOfNoStart() {
        scene.actor(2).fails(ScrapeFailure.TIMEOUT);
        scene.run(10);
        scene.expectUnknown(CRASH_LOOP, "server-2", "member-unseen");
    }

    @Test
    void connectionsAcceptedBetweenRefusalsAreFailedStarts() {
        scene.run(30);
        for (ScrapeFailure between : List.of(ScrapeFailure.TIMEOUT, ScrapeFailure.CLOSED)) {
            scene.expect(CRASH_LOOP, "server-2", VerdictState.OK);
            for (int start = 0; start < 3; start++) {
                scene.actor(2).fails(ScrapeFailure.REFUSED);
                scene.run(5);
                scene.actor(2).fails(between);
                scene.run(1);
            }
            scene.actor(2).fails(ScrapeFailure.REFUSED);
            scene.run(5);
        }
        scene.expectFiring(CRASH_LOOP, "server-2", Severity.PAGE);
        assertThat(scene.verdict(CRASH_LOOP, "server-2").number("failed_starts"))
                .isEqualTo(3);
    }

    @Test
    @Tag("simulation")
    void rollingRestartsInAnyOrderAreNoCrashLoopButRepeatedExitsAfterThemAre() {
        for (int seed = 0; seed < 25; seed++) {
            Random random = new Random(seed);
            int size = 2 + random.nextInt(4);
            boolean logged = random.nextBoolean();
            Scene rolled = Scene.committee(size).pagingForAnyCrashLoop().limitTo(CRASH_LOOP);
            rolled.run(30);
            List<Integer> order =
                    new ArrayList<>(IntStream.rangeClosed(1, size).boxed().toList());
            for (int pass = random.nextInt(5); pass >= 0; pass--) {
                Collections.shuffle(order, random);
                for (int member : order) {
                    if (logged) {
                        rolled.logs(member, EventKind.SHUTTING_DOWN, Map.of());
                    }
                    restart(rolled, List.of(member), 1 + random.nextInt(5), 4 + random.nextInt(25));
                }
            }
            assertThat(rolled.said(CRASH_LOOP)).as("seed %d", seed).noneMatch(Verdict::firing);
            for (int exit = 0; exit < 3; exit++) {
                restart(rolled, List.of(1), 2, 20);
            }
            rolled.expectFiring(CRASH_LOOP, "server-1", Severity.PAGE);
            rolled.expect(CRASH_LOOP, "server-2", VerdictState.OK);
        }
    }

    @Test
    void membersThatKeepExitingTogetherAreACrashLoop() {
        scene.run(30);
        for (int exit = 0; exit < 3; exit++) {
            restart(scene, List.of(1, 2, 3), 2, 20);
        }
        // The third start ended an outage, and counts with the next exit.
        scene.expectFiring(CRASH_LOOP, "server-3", Severity.WARNING);
        List.of(1, 2, 3).forEach(member -> scene.actor(member).fails(ScrapeFailure.REFUSED));
        scene.run(2);
        scene.expectFiring(CRASH_LOOP, "server-3", Severity.PAGE);
    }

    @Test
    void membersThatNeverStopExitingInTurnAreACrashLoop() {
        scene.run(30);
        for (int exit = 0; exit < 8 * 3; exit++) {
            restart(scene, List.of(1 + exit % 3), 2, 10);
        }
        scene.expectFiring(CRASH_LOOP, "server-3", Severity.PAGE);
    }

    private static void restart(Scene scene, List<Integer> members, int downSeconds, int upSeconds) {
        members.forEach(member -> scene.actor(member).fails(ScrapeFailure.REFUSED));
        scene.run(downSeconds);
        members.forEach(member -> scene.actor(member).restarts());
        scene.run(upSeconds);
    }

    @Test
    void orderlyRestartsCountFromTheFourth() {
        scene.run(30);
        for (int restart = 1; restart <= 6; restart++) {
            scene.logs(2, EventKind.SHUTTING_DOWN, Map.of());
            scene.run(1);
            scene.actor(2).restarts();
            scene.run(30);
            assertThat(scene.verdict(CRASH_LOOP, "server-2").firing()).isEqualTo(restart >= 5);
        }
        scene.expectFiring(CRASH_LOOP, "server-2", Severity.PAGE);
    }

    @Test
    void aNewIdEndsACrashLoopOnlyWhereIdsComeFromAMemberList() {
        Scene listed = Scene.cluster(3).pagingForAnyCrashLoop();
        listed.useRulesOf("etcd");
        for (Scene each : List.of(scene, listed)) {
            each.actor(2).isKnownAs("old");
            for (int start = 0; start < 3; start++) {
                each.run(30);
                each.actor(2).restarts();
            }
            each.run(5);
            each.expectFiring(CRASH_LOOP, "server-2", Severity.PAGE);
            each.actor(2).restarts();
            each.actor(2).isKnownAs("new");
            each.run(90);
        }
        scene.expectFiring(CRASH_LOOP, "server-2", Severity.PAGE);
        listed.expect(CRASH_LOOP, "server-2", VerdictState.OK);
    }

    @Test
    void twoStartsInTenMinutesWarnAndThreeInThirtyPage() {
        scene.run(10);
        scene.actor(2).restarts();
        scene.run(30);
        scene.expect(CRASH_LOOP, "server-2", VerdictState.OK);
        scene.actor(2).restarts();
        scene.run(30);
        scene.expectFiring(CRASH_LOOP, "server-2", Severity.WARNING);
        scene.actor(2).restarts();
        scene.run(2);
        scene.expectFiring(CRASH_LOOP, "server-2", Severity.PAGE);
        scene.run(31 * 60);
        scene.expect(CRASH_LOOP, "server-2", VerdictState.OK);
    }
}
