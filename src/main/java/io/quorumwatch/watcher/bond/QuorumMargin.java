package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.QUORUM_MARGIN;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.picture.Quorum;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/** True when the quorum holds, but failures have used up its margin: one more would lose it. */
final class QuorumMargin implements Rule {

    private final QuorumHistory history;
    private int lastTolerance = -1;
    private long toleranceChanges;

    QuorumMargin(QuorumHistory history) {
        this.history = history;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Quorum quorum = history.quorum(now, view);
        int tolerance = FailureTolerance.of(view.state(), quorum, now);
        Supplier<Map<String, Object>> evidence = () -> QuorumHistory.evidence(now, view, quorum);
        if (quorum.status() == Quorum.Status.UNKNOWN) {
            findings.reportUnknown(QUORUM_MARGIN, null, QuorumHistory.whyUnseen(view, quorum.voters()), evidence);
        } else if (quorum.isShortByCount()) {
            findings.reportSeen(quorum.isHeld(), QUORUM_MARGIN, null, now, evidence);
        } else if (quorum.margin().isUsedUp() && !view.allLooked()) {
            findings.reportUnknown(QUORUM_MARGIN, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else {
            findings.reportSeen(quorum.margin().isUsedUp(), QUORUM_MARGIN, null, now, evidence);
        }
        toleranceChanges += tolerance == lastTolerance ? 0 : 1;
        lastTolerance = tolerance;
    }

    /** Metrics and restart advice show how many more voters may fail. */
    @Override
    public long figureChanges() {
        return toleranceChanges;
    }
}
