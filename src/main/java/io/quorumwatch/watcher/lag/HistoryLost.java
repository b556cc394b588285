package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.HISTORY_LOST;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.data.DataLedger;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.Map;

/**
 * True when the leader and a majority have restarted, and stay below the position that they had. Such a cluster looks healthy otherwise.
 * The {@link DataLedger} decides that.
 */
final class HistoryLost implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        MemberView leader = view.singleLeader(now);
        if (leader == null) {
            findings.reportUnknown(HISTORY_LOST, null, Followers.noLeader(now, view), Map::of);
            return;
        }
        switch (view.state().ledger().finding(view.state(), leader.observed(), now)) {
            case INTACT -> findings.reportFalse(HISTORY_LOST, null, Map::of);
            case NO_INDEX -> findings.reportUnknown(HISTORY_LOST, null, UnknownReason.NO_SIGNAL, Map::of);
            case UNPROVEN -> findings.reportUnknown(HISTORY_LOST, null, UnknownReason.NO_COMMIT_YET, Map::of);
            case LOST -> findings.reportTrue(HISTORY_LOST, null, now, () -> evidence(HISTORY_LOST, view, leader));
        }
    }

    static Map<String, Object> evidence(Condition condition, ClusterView view, MemberView leader) {
        Evidence evidence = new Evidence();
        for (var fact : view.state()
                .ledger()
                .evidence(condition, view.state(), leader.observed())
                .entrySet()) {
            evidence = evidence.with(fact.getKey(), fact.getValue());
        }
        return evidence.get();
    }
}
