package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** An agent that is started anew goes on where the one before it stopped. */
class ResumptionTest {

    private static final Duration AWAY = Duration.ofSeconds(100);

    private final Scene scene = Scene.committee(3);

    private void nobodyLeadsFor(int seconds) {
        scene.run(30);
        scene.all(Scene.Actor::isLeaderless);
        scene.all(actor -> {
            actor.commits(0);
            actor.finalizes(0);
        });
        scene.run(seconds);
    }

    @Test
    void whatFiredFiresAgainAsSoonAsItIsSeenSinceItsOldTimeAndAsLoudly() {
        nobodyLeadsFor(70);
        Instant since = scene.verdict(Condition.LEADER_ABSENT).since();
        scene.expectFiring(Condition.LEADER_ABSENT, Severity.PAGE);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.run(2);
        scene.expectFiring(Condition.LEADER_ABSENT, Severity.PAGE);
        assertThat(scene.verdict(Condition.LEADER_ABSENT).since()).isEqualTo(since);
    }

    @Test
    void aHoldGoesOnWhereItStoodWithoutTheTimeInWhichNobodyLooked() {
        nobodyLeadsFor(40);
        scene.expectFiring(Condition.LEADER_ABSENT, Severity.WARNING);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.run(10);
        scene.expectFiring(Condition.LEADER_ABSENT, Severity.WARNING);
        scene.run(15);
        scene.expectFiring(Condition.LEADER_ABSENT, Severity.PAGE);
    }

    @Test
    void whatHasNotFiredYetGoesOnLikewise() {
        nobodyLeadsFor(6);
        scene.expect(Condition.LEADER_ABSENT, VerdictState.PENDING);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.run(1);
        scene.expect(Condition.LEADER_ABSENT, VerdictState.PENDING);
        scene.run(6);
        scene.expectFiring(Condition.LEADER_ABSENT, Severity.WARNING);
    }

    @Test
    void whatHasHealedMeanwhileNeverFiresAgain() {
        nobodyLeadsFor(70);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.all(Scene.Actor::follows);
        scene.actor(1).leads();
        scene.all(actor -> {
            actor.commits(1);
            actor.finalizes(1.0 / 3);
        });
        int before = scene.everFired().size();
        scene.run(3);
        scene.heartbeat();
        scene.expect(Condition.LEADER_ABSENT, VerdictState.UNKNOWN);
        scene.run(120);
        assertThat(scene.everFired()).hasSize(before);
        scene.expect(Condition.LEADER_ABSENT, VerdictState.OK);
    }

    @Test
    void whatTakesLongToShowIsNotCalledOverBefore() {
        scene.run(30);
        scene.all(actor -> actor.finalizes(0));
        scene.run(40);
        scene.expectFiring(Condition.ROUND_STALL, Severity.PAGE);
        Instant since = scene.verdict(Condition.ROUND_STALL).since();
        scene.agentRestartsWithItsJournal(Duration.ofSeconds(2));
        scene.run(40);
        assertThat(scene.saidSinceRestart(Condition.ROUND_STALL, null))
                .extracting(Verdict::state)
                .doesNotContain(VerdictState.OK);
        scene.expectFiring(Condition.ROUND_STALL, Severity.PAGE);
        assertThat(scene.verdict(Condition.ROUND_STALL).since()).isEqualTo(since);
    }

    @Test
    void ofWhatOneMemberHasNoOtherMemberHasAnything() {
        scene.run(30);
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(10);
        scene.expectFiring(Condition.MEMBER_DOWN, "server-2", Severity.WARNING);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.run(15);
        scene.expectFiring(Condition.MEMBER_DOWN, "server-2", Severity.WARNING);
        scene.expect(Condition.MEMBER_DOWN, "server-1", VerdictState.OK);
        scene.expect(Condition.MEMBER_DOWN, "server-3", VerdictState.OK);
    }

    private void leadOneAfterTheOther(int... members) {
        for (int member : members) {
            scene.all(Scene.Actor::follows);
            scene.actor(member).leads();
            scene.run(20);
        }
    }

    @Test
    void changesOfTheLeaderThatWereCountedBeforeCountOn() {
        scene.limitTo(Condition.LEADER_CHURN);
        scene.run(10);
        leadOneAfterTheOther(2, 3, 2);
        scene.expect(Condition.LEADER_CHURN, VerdictState.OK);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.run(10);
        leadOneAfterTheOther(1, 3);
        scene.expectFiring(Condition.LEADER_CHURN, Severity.WARNING);
        scene.run(15 * 60);
        scene.expect(Condition.LEADER_CHURN, VerdictState.OK);
    }

    @Test
    void aCrashLoopIsOverWhenItsTimeIsAndNotWhenTheAgentIsStartedAnew() {
        scene.pagingForAnyCrashLoop().limitTo(Condition.CRASH_LOOP);
        scene.run(10);
        for (int start = 0; start < 3; start++) {
            scene.actor(3).restarts();
            scene.run(150);
        }
        scene.expectFiring(Condition.CRASH_LOOP, "server-3", Severity.PAGE);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.run(30);
        scene.expectFiring(Condition.CRASH_LOOP, "server-3", Severity.PAGE);
        scene.expect(Condition.CRASH_LOOP, "server-1", VerdictState.OK);
        scene.run(4 * 60);
        scene.expect(Condition.CRASH_LOOP, "server-3", VerdictState.OK);
        scene.actor(3).restarts();
        scene.run(10);
        scene.expectFiring(Condition.CRASH_LOOP, "server-3", Severity.PAGE);
    }

    @Test
    void bondsThatWereLostBeforeCountOn() {
        scene.run(10);
        losesBonds(2);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.run(10);
        losesBonds(2);
        scene.expectFiring(Condition.BOND_FLAPPING, "server-2", Severity.WARNING);
    }

    private void losesBonds(int times) {
        for (int loss = 0; loss < times; loss++) {
            scene.actor(2).has(1);
            scene.run(5);
            scene.actor(2).has(2);
            scene.run(5);
        }
    }

    @Test
    void aCatalogueThatHasShiftedHasNotBecomeUsualByARestart() {
        scene.limitTo(Condition.CATALOG_SHIFT);
        scene.all(actor -> actor.says(Signal.CATALOG_SIZE, 40));
        scene.run(200);
        scene.all(actor -> actor.says(Signal.CATALOG_SIZE, 30));
        scene.run(100);
        scene.expectFiring(Condition.CATALOG_SHIFT, Severity.WARNING);
        scene.agentRestartsWithItsJournal(AWAY);
        scene.run(300);
        scene.expectFiring(Condition.CATALOG_SHIFT, Severity.WARNING);
    }

    @Test
    void whatAnotherClockSaysToComeIsNotCounted() {
        scene.run(10);
        leadOneAfterTheOther(2, 3, 2, 3, 2);
        scene.expectFiring(Condition.LEADER_CHURN, Severity.WARNING);
        scene.agentRestartsWithItsJournal(Duration.ofHours(-2));
        scene.run(60);
        scene.expect(Condition.LEADER_CHURN, VerdictState.OK);
    }
}
