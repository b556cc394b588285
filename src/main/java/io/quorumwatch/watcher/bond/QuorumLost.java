package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.QUORUM_LOST;

import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.picture.Quorum;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/** True when no majority of the voters can be connected to one another. It is unknown while unseen voters could make up a majority. */
record QuorumLost(QuorumHistory history) implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Quorum quorum = history.quorum(now, view);
        Supplier<Map<String, Object>> evidence = () -> QuorumHistory.evidence(now, view, quorum);
        if (quorum.status() == Quorum.Status.UNKNOWN) {
            findings.reportUnknown(QUORUM_LOST, null, QuorumHistory.whyUnseen(view, quorum.voters()), evidence);
        } else {
            findings.reportSeen(quorum.isLost(), QUORUM_LOST, null, now, evidence);
        }
    }
}
