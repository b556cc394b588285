package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.ELECTOR_ABSENT;

import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;

/** True when no member reports being the Elector, in a system where one member runs the elections for all. */
final class ElectorAbsent implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        if (view.plan().timing(ELECTOR_ABSENT) == null) {
            return;
        }
        Electors electors = Electors.of(now, view);
        if (electors.doubt() != null) {
            findings.reportUnknown(ELECTOR_ABSENT, null, electors.doubt(), electors::evidence);
        } else {
            findings.reportSeen(electors.names().isEmpty(), ELECTOR_ABSENT, null, now, electors::evidence);
        }
    }
}
