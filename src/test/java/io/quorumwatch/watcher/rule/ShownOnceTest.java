package io.quorumwatch.watcher.rule;

import static io.quorumwatch.catalogue.Condition.ATTESTATION_REFUSED;
import static io.quorumwatch.catalogue.Condition.DATABASE_FULL;
import static io.quorumwatch.catalogue.Condition.ESCALATION;
import static io.quorumwatch.catalogue.Condition.HISTORY_REWRITTEN;
import static io.quorumwatch.catalogue.Condition.QUORUM_LOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What no later look or line shows again is taken over by the next agent, and ends as it would have without a restart. */
class ShownOnceTest {

    private static final Duration AWAY = Duration.ofSeconds(3);
    private static final String MEMBER = "server-2";

    private final Scene scene = Scene.committee(3);

    @Test
    void anEscalationStandsForTheRestOfItsHalfHourWithItsLine() {
        scene.limitTo(ESCALATION);
        scene.logs(2, EventKind.DUPLICATE_CLIENT, Map.of());
        scene.run(1000);
        Map<String, Object> evidence = scene.verdict(ESCALATION, MEMBER).evidence();
        outlastsTwoRestarts(ESCALATION, MEMBER);
        assertThat(scene.verdict(ESCALATION, MEMBER).evidence()).isEqualTo(evidence);
        scene.run(720);
        scene.expect(ESCALATION, MEMBER, VerdictState.FIRING);
        scene.run(30);
        scene.expect(ESCALATION, MEMBER, VerdictState.OK);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, -120})
    void anEscalationIsOverWhenItsTimeWentByMeanwhileOrIsOfAnotherClock(int minutesAway) {
        scene.logs(2, EventKind.DUPLICATE_CLIENT, Map.of());
        agentRestarts(Duration.ofMinutes(minutesAway));
        endsWithoutFiring(ESCALATION, MEMBER);
    }

    @Test
    void aMemberStaysRefusedBetweenTwoOfItsAttemptsAndForTheSameCause() {
        isRefused();
        Map<String, Object> evidence =
                scene.verdict(ATTESTATION_REFUSED, MEMBER).evidence();
        outlastsTwoRestarts(ATTESTATION_REFUSED, MEMBER);
        assertThat(scene.verdict(ATTESTATION_REFUSED, MEMBER).evidence())
                .isEqualTo(evidence)
                .containsEntry("cause", "expired");
        scene.run(80);
        scene.expect(ATTESTATION_REFUSED, MEMBER, VerdictState.OK);
    }

    @Test
    void aMemberThatHasItsBondsAgainIsRefusedNoMore() {
        isRefused();
        agentRestarts(AWAY);
        scene.actor(2).has(2);
        endsWithoutFiring(ATTESTATION_REFUSED, MEMBER);
    }

    @Test
    void anIndexThatFellStaysFallenUntilItIsRegained() {
        indexFalls();
        outlastsTwoRestarts(HISTORY_REWRITTEN, null);
        scene.all(actor -> actor.commitIndex(9000));
        scene.run(10);
        scene.expect(HISTORY_REWRITTEN, VerdictState.OK);
    }

    @ParameterizedTest
    @ValueSource(ints = {9000, 2})
    void anIndexThatWasRegainedMeanwhileOrHasBegunAnewIsNothing(int index) {
        indexFalls();
        agentRestarts(AWAY);
        scene.all(actor -> actor.commitIndex(index));
        endsWithoutFiring(HISTORY_REWRITTEN, null);
    }

    @ParameterizedTest
    @ValueSource(ints = {1336, 0})
    void aDatabaseThatWasFullRefusesWritesUntilOneSucceedsInWhicheverProcess(int writes) {
        databaseWasFull();
        agentRestarts(AWAY);
        scene.actor(2).says(Signal.DATABASE_WRITES, writes);
        scene.run(3);
        outlastsTwoRestarts(DATABASE_FULL, MEMBER);
        scene.actor(2).says(Signal.DATABASE_WRITES, writes + 1);
        scene.run(7);
        scene.expect(DATABASE_FULL, MEMBER, VerdictState.OK);
    }

    @ParameterizedTest
    @ValueSource(ints = {1337, 1})
    void aDatabaseThatHasTakenAWriteMeanwhileIsNotFull(int writes) {
        databaseWasFull();
        agentRestarts(AWAY);
        scene.actor(2).says(Signal.DATABASE_WRITES, writes);
        endsWithoutFiring(DATABASE_FULL, MEMBER);
    }

    @Test
    void aCommitteeThatDidNotComeBackToItsGroupHasNoMajorityUntilItDoes() {
        nobodyComesBack();
        outlastsTwoRestarts(QUORUM_LOST, null);
        scene.all(Scene.Actor::joins);
        scene.run(17);
        scene.expect(QUORUM_LOST, VerdictState.OK);
    }

    @Test
    void aCommitteeThatHasComeBackMeanwhileHasItsTimeForTheNextStart() {
        nobodyComesBack();
        agentRestarts(AWAY);
        scene.all(Scene.Actor::joins);
        endsWithoutFiring(QUORUM_LOST, null);
        scene.all(Scene.Actor::boots);
        scene.run(60);
        scene.expectUnknown(QUORUM_LOST, null, "booting");
    }

    private void isRefused() {
        scene.actor(2).has(0);
        for (int attempt = 0; attempt < 4; attempt++) {
            scene.logs(1, EventKind.TICKET_EXPIRED, Map.of("peer", MEMBER));
            scene.run(20);
        }
        scene.heartbeat();
    }

    private void indexFalls() {
        scene.all(actor -> actor.commitIndex(5000));
        scene.run(10);
        scene.all(actor -> actor.commitIndex(3000));
        scene.run(20);
    }

    private void databaseWasFull() {
        scene.useRulesOf("etcd");
        scene.actor(2).says(Signal.DATABASE_QUOTA_BYTES, 2e9);
        scene.actor(2).says(Signal.DATABASE_BYTES, 2e9);
        scene.actor(2).says(Signal.DATABASE_WRITES, 1336);
        scene.run(3);
        scene.actor(2).says(Signal.DATABASE_BYTES, 1e8);
        scene.run(10);
    }

    private void nobodyComesBack() {
        scene.run(10);
        scene.all(Scene.Actor::restarts);
        scene.all(Scene.Actor::boots);
        scene.run(140);
    }

    private void agentRestarts(Duration away) {
        scene.agentRestartsWithItsJournal(away);
        scene.logs(2, EventKind.LOG_FOLLOWED, Map.of());
    }

    /** Two, because what was taken over has to be handed on as well. */
    private void outlastsTwoRestarts(Condition condition, @Nullable String subject) {
        scene.expect(condition, subject, VerdictState.FIRING);
        Verdict before = scene.verdict(condition, subject);
        for (int restart = 0; restart < 2; restart++) {
            agentRestarts(AWAY);
            scene.run(30);
            scene.heartbeat();
            scene.expectFiring(condition, subject, before.severity());
            assertThat(scene.verdict(condition, subject).since()).isEqualTo(before.since());
        }
    }

    private void endsWithoutFiring(Condition condition, @Nullable String subject) {
        scene.run(15);
        assertThat(scene.saidSinceRestart(condition, subject))
                .extracting(Verdict::state)
                .containsExactly(VerdictState.UNKNOWN, VerdictState.OK);
    }
}
