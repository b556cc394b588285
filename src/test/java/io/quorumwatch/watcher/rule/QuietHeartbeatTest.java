package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.state.verdict.VerdictUpdate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What heartbeats evaluate in a steady cluster. */
class QuietHeartbeatTest {

    private final Case cluster = Case.of(3).passes(60);
    private final List<VerdictUpdate> updates = new ArrayList<>();
    private int fullAssessments;
    private boolean holds;

    /** Rules that leave {@link Rules#assessHeartbeat} alone. */
    private class Plain implements Rules {

        @Override
        public Concern concern() {
            return Concern.LEADER;
        }

        @Override
        public void assess(Instant now, ClusterView view, Findings findings) {
            fullAssessments++;
            findings.reportSeen(holds, Condition.LEADER_CHURN, null, now, Map::of);
        }

        @Override
        public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {}
    }

    private final class Sparing extends Plain {

        @Override
        public void assessHeartbeat(Instant now, ClusterView view, Findings findings) {}
    }

    /** Counts the full assessments in 24 heartbeats, after the evaluator has seen every member. */
    private int assessmentsInTwoMinutes(Rules rules) {
        ConcernEvaluator evaluator =
                new ConcernEvaluator(new ConcernJudge(cluster.state().plan(), new UserRules(rules)), 0, updates::add);
        cluster.onState(state -> evaluator.accept(state, cluster.now(), 0)).passes(5);
        evaluator.heartbeat(cluster.now());
        fullAssessments = 0;
        updates.clear();
        for (int heartbeat = 0; heartbeat < 24; heartbeat++) {
            evaluator.heartbeat(cluster.passes(5).now());
        }
        assertThat(updates).filteredOn(VerdictUpdate::isHeartbeat).hasSize(24);
        return fullAssessments;
    }

    @Test
    void aQuietClusterIsEvaluatedInFullOnceAMinute() {
        assertThat(assessmentsInTwoMinutes(new Sparing())).isEqualTo(2);
    }

    @Test
    void rulesThatDoNotOptInAreEvaluatedAtEveryHeartbeat() {
        assertThat(assessmentsInTwoMinutes(new Plain())).isEqualTo(24);
    }

    @Test
    void aTrueConditionEndsTheQuiet() {
        holds = true;

        assertThat(assessmentsInTwoMinutes(new Sparing())).isGreaterThan(24);
    }
}
