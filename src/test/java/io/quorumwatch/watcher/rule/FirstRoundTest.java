package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.watcher.Watchers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstRoundTest {

    private final List<ClusterState> states = new ArrayList<>();
    private final Case cluster = Case.of(3).onState(states::add).passes(1);
    private final WatchPlan plan = cluster.state().plan();
    private final List<VerdictUpdate> updates = new ArrayList<>();
    private final ConcernEvaluator evaluator = new ConcernEvaluator(
                    new ConcernJudge(
                            plan, Watchers.rulesFor(plan, ConcernRules.ALL).get(0)),
                    0,
                    updates::add)
            .afterFirstRound();
    private final ClusterState oneScraped =
            ClusterState.initial(plan).with(states.get(0).reading());

    @Test
    void aHangingMemberDelaysTheOthersByOneScrapeAtMost() {
        evaluator.accept(oneScraped, cluster.now(), 0);
        assertThat(updates).isEmpty();

        evaluator.accept(oneScraped, cluster.now(), 0);
        assertThat(updates).hasSize(1);
    }

    @Test
    void aRoundTimesOutAtTheNextHeartbeat() {
        evaluator.accept(oneScraped, cluster.now(), 0);
        evaluator.heartbeat(cluster.now());

        assertThat(updates).hasSize(1);
    }

    @Test
    void aClusterThatIsNeverScrapedIsEvaluatedAfterAMinute() {
        for (int heartbeat = 0; heartbeat < 12; heartbeat++) {
            evaluator.heartbeat(cluster.now());
        }
        assertThat(updates).isEmpty();

        evaluator.heartbeat(cluster.now());
        assertThat(updates).hasSize(1);
    }
}
