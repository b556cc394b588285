package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.LOG_RESTARTED;

import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.Map;

/** True when a cluster has returned with a shorter log at exactly the revision that it had, as after a restore that lost nothing. */
final class LogRestarted implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        MemberView leader = view.singleLeader(now);
        if (leader == null) {
            findings.reportUnknown(LOG_RESTARTED, null, Followers.noLeader(now, view), Map::of);
        } else if (view.state().ledger().hasRestartedLog()) {
            findings.reportTrue(LOG_RESTARTED, null, now, () -> HistoryLost.evidence(LOG_RESTARTED, view, leader));
        } else {
            findings.reportFalse(LOG_RESTARTED, null, Map::of);
        }
    }
}
