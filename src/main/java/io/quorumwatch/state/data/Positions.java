package io.quorumwatch.state.data;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.RecoveryBook;

/**
 * The signals that measure a profile's data.
 *
 * @param committed the index up to which the log is committed
 * @param stored the position to keep for the next agent. A revision or zxid outlasts a restore, and an index does not
 * @param ofRecovery the position that recovery plans compare; empty without any
 * @param excusesRestore whether a new log at the same revision is no loss
 * @param commitsWholeLog whether a new leader's commit index covers its whole log at once, however slowly it applies that
 */
record Positions(Signal committed, String stored, String ofRecovery, boolean excusesRestore, boolean commitsWholeLog) {

    static Positions of(Catalogue catalogue) {
        RecoveryBook.Data data = RecoveryBook.of(catalogue).data();
        return catalogue.parsed(Positions.class, same -> read(same, data));
    }

    private static Positions read(Catalogue catalogue, RecoveryBook.Data data) {
        // A log's last index also counts entries that a former leader could not commit, and may discard.
        Signal committed = catalogue.has("uncommitted-index") ? Signal.APPLIED_INDEX : Signal.COMMIT_INDEX;
        boolean hasRevision = catalogue.enables(Condition.LOG_RESTARTED);
        String ofRecovery = data.position().stream().findFirst().orElse("");
        String stored = data.neverFalls() ? ofRecovery : (hasRevision ? Signal.REVISION : committed).word();
        return new Positions(committed, stored, ofRecovery, hasRevision, catalogue.has("commits-whole-log"));
    }

    /** The highest index that the member is known to have. */
    double index(Signals signals) {
        double applied = signals.get(Signal.APPLIED_INDEX);
        return applied > signals.get(committed) ? applied : signals.get(committed);
    }
}
