package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.ELECTOR_MULTIPLE;

import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;

/** True when two or more members report being the Elector, in a system where one member runs the elections for all. */
final class ElectorMultiple implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        if (view.plan().timing(ELECTOR_MULTIPLE) == null) {
            return;
        }
        Electors electors = Electors.of(now, view);
        if (electors.doubt() != null) {
            findings.reportUnknown(ELECTOR_MULTIPLE, null, electors.doubt(), electors::evidence);
        } else {
            findings.reportSeen(electors.names().size() > 1, ELECTOR_MULTIPLE, null, now, electors::evidence);
        }
    }
}
