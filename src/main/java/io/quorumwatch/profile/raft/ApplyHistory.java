package io.quorumwatch.profile.raft;

import io.quorumwatch.bus.Signals;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.SelfReport;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Whether one process applies the entries in its log. Some libraries stop the commit index together with the state machine, so the end of
 * the log shows what waits. Not thread-safe.
 */
final class ApplyHistory {

    /** The signal of a member whose applied index has risen within {@link #MAX_WAIT}. */
    static final String APPLYING = "applying";

    /** The signal of a leader that has applied its log, at least as far as that reached at the previous reply. */
    static final String KEEPING_UP = "keeping-up";

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private double applied = Double.NaN;
    private Instant appliedAt = Instant.MIN;
    private double previousLastIndex = Double.NaN;

    /** It may have led before its first reply, so only entries that arrive after that can wait. */
    private boolean led = true;

    private @Nullable String leader;
    private @Nullable Instant waitingSince;

    /** How many pending proposals remain from its time as the leader. Nobody may ever commit those. */
    private double abandoned;

    /** Records a reply, and adds {@link #APPLYING}, {@link #KEEPING_UP} and {@link SelfReport#ENTRIES_WAITING} to its signals. */
    void accept(Reply reply, Instant now, Signals.Builder signals) {
        double index = reply.number(reply.has("applied_index") ? "applied_index" : "commit_index");
        double pending = reply.has("pending_proposals") ? reply.number("pending_proposals") : 0;
        abandoned = led ? pending : Math.min(abandoned, pending);
        double lastIndex = reply.number("commit_index") + pending;
        double end = lastIndex - abandoned;
        appliedAt = index > applied ? now : appliedAt;
        String follows = reply.leads() ? null : reply.id("leader");
        boolean continues = index == applied && follows != null && follows.equals(leader);
        waitingSince = Instants.since(continues ? waitingSince : null, index < end, now);
        applied = index;
        led = reply.leads();
        leader = follows;

        if (led && reply.has("applied_index") && (index >= lastIndex || index >= previousLastIndex)) {
            signals.set(KEEPING_UP, 1);
        }
        previousLastIndex = lastIndex;
        if (now.isBefore(appliedAt.plus(MAX_WAIT))) {
            signals.set(APPLYING, 1);
        }
        if (waitingSince != null && !now.isBefore(waitingSince.plus(MAX_WAIT))) {
            signals.set(SelfReport.ENTRIES_WAITING, 1);
        }
    }
}
