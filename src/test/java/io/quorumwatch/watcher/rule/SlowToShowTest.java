package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What shows only over some time is not over because an agent that has begun anew has not seen it yet. */
class SlowToShowTest {

    private static final Duration AWAY = Duration.ofSeconds(3);

    private Scene scene = Scene.committee(3, Map.of("broadcast-bytes", 16384L, "expected-clients", 12L));

    @Test
    void aLogThatStandsStill() {
        outlastsARestart(Condition.COMMIT_FROZEN, null, actor -> actor.commits(0));
    }

    @Test
    void followersAboveTheirLeaderWhereElectionsTakeLong() {
        scene = Scene.committee(3, Map.of("election-timeout", Duration.ofSeconds(10)));
        outlastsARestart(
                Condition.HISTORY_REWRITTEN, null, actor -> scene.actor(1).commits(0));
    }

    @Test
    void slowRounds() {
        outlastsARestart(Condition.ROUND_SLOW, null, actor -> actor.finalizes(1.0 / 8));
    }

    @Test
    void emptyRoundsThatAreShorterThanAGossipCycle() {
        scene = Scene.committee(
                3,
                Map.of(
                        "round-period", Duration.ofSeconds(1),
                        "round-deadline", Duration.ofSeconds(2),
                        "expected-clients", 12L));
        outlastsARestart(Condition.PARTICIPANTS_ZERO, null, actor -> actor.says(Signal.PARTICIPANTS, 0));
    }

    @Test
    void electionsThatBringNoLeader() {
        outlastsARestart(Condition.ELECTION_FRUITLESS, null, actor -> {
            actor.isLeaderless();
            actor.commits(0);
            actor.finalizes(0);
            actor.hasStarted(Math.floor(scene.second() / 3.0));
        });
    }

    @Test
    void aMemberThatFindsNoPeer() {
        scene.actor(2).has(0);
        outlastsARestart(Condition.DISCOVERY_SLOW, "server-2", actor -> {});
    }

    @Test
    void tooMuchProcessorTime() {
        outlastsARestart(
                Condition.RESOURCES_OUTSIDE_BASELINE,
                "server-2",
                actor -> actor.says(Signal.CPU_SECONDS, 0.2 * scene.second()));
    }

    @Test
    void tooMuchTraffic() {
        outlastsARestart(Condition.TRAFFIC_OUTSIDE_BASELINE, "server-2", actor -> {
            actor.says(Signal.INGRESS_BYTES, 1000.0 * scene.second());
            actor.says(Signal.EGRESS_BYTES, 60_000.0 * scene.second());
        });
    }

    @Test
    void whatHasHealedMeanwhileIsOverWhenItWouldHaveShownAndNeverFiresAgain() {
        scene.run(10);
        eachSecond(40, actor -> actor.commits(0));
        scene.expect(Condition.COMMIT_FROZEN, VerdictState.FIRING);
        scene.agentRestartsWithItsJournal(AWAY);

        eachSecond(30, actor -> actor.commits(1));

        assertThat(scene.saidSinceRestart(Condition.COMMIT_FROZEN, null))
                .extracting(Verdict::state)
                .containsExactly(VerdictState.UNKNOWN, VerdictState.OK);
    }

    private void outlastsARestart(Condition condition, @Nullable String subject, Consumer<Scene.Actor> fault) {
        scene.limitTo(condition);
        scene.run(10);
        eachSecond(400, fault);
        scene.expect(condition, subject, VerdictState.FIRING);
        Verdict before = scene.verdict(condition, subject);

        scene.agentRestartsWithItsJournal(AWAY);
        eachSecond(200, fault);

        List<Verdict> said = scene.saidSinceRestart(condition, subject);
        assertThat(said).extracting(Verdict::reason).containsExactly("not-looked-yet", condition.key());
        scene.expectFiring(condition, subject, before.severity());
        assertThat(scene.verdict(condition, subject).since()).isEqualTo(before.since());
    }

    private void eachSecond(int seconds, Consumer<Scene.Actor> everybody) {
        for (int second = 0; second < seconds; second++) {
            scene.all(everybody);
            scene.run(1);
        }
    }
}
