package io.quorumwatch.state.data;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A position that a member had before a restart, and has not reached again. Unknown figures are NaN.
 *
 * @param signal the one that must reach {@code required}; null for the index
 * @param term that of the leader before the restart
 * @param revision the highest that the cluster had before the restart
 * @param leaderRevision that of the last leader, which is lower if a stopped member still has the data from before a restore
 * @param until when it is no longer held against the member, because the loss may have been intended
 */
record Shortfall(
        @Nullable String signal,
        double required,
        double term,
        double revision,
        double leaderRevision,
        boolean identityChanged,
        Instant until) {

    double missing(Signals signals, Positions positions) {
        return required - (signal == null ? positions.index(signals) : signals.get(signal));
    }

    boolean isOver(Signals signals, Positions positions, Instant now) {
        return missing(signals, positions) <= 0 || now.isAfter(until);
    }

    /** Continues in revisions once the index is reached. A restored log is short, so an emptied cluster soon has as long a one. */
    Shortfall orInRevisions(Signals signals, Positions positions) {
        return missing(signals, positions) <= 0 && signals.get(Signal.REVISION) < leaderRevision
                ? new Shortfall(
                        Signal.REVISION.word(), leaderRevision, term, revision, leaderRevision, identityChanged, until)
                : this;
    }

    Shortfall until(Instant end) {
        return new Shortfall(signal, required, term, revision, leaderRevision, identityChanged, end);
    }
}
