package io.quorumwatch.state.history;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Whether a member has resumed replication since its latest restart. Not thread-safe. */
final class RejoinHistory {

    private boolean pending;
    private @Nullable Instant waitingSince;

    /** Records the member's successful scrape, which produced this state. */
    void accept(ClusterState state, ObservedMember member) {
        Instant now = state.reading().answeredAt();
        boolean restarted = state.reading().restarted() || wasJustStopped(member);
        if (restarted) {
            pending = true;
            waitingSince = null;
        }
        if (!pending) {
            return;
        }
        ObservedMember leader = state.soleLeader(now);
        Signals signals = member.signals();
        boolean advanced = !restarted && member.increase(Signal.COMMIT_INDEX) > 0;
        boolean replicates = !signals.isFalse(Signal.HEARS_LEADER)
                && (advanced || (leader != null && isCurrent(signals, leader.signals())));
        pending = !replicates && !signals.isTrue(Signal.LEADS);
        // A member that is sealed or still loading is not trying to rejoin yet.
        waitingSince =
                Instants.since(waitingSince, pending && leader != null && !signals.isFalse(Signal.IN_GROUP), now);
    }

    /** Not every system reports its start time. */
    private static boolean wasJustStopped(ObservedMember member) {
        Instant refused = member.connectivity().refusedAt();
        MemberReading previous = member.previousSuccess();
        return refused != null && previous != null && refused.isAfter(previous.askedAt());
    }

    private static boolean isCurrent(Signals member, Signals leader) {
        return !leader.has(Signal.COMMIT_INDEX) || member.get(Signal.COMMIT_INDEX) >= leader.get(Signal.COMMIT_INDEX);
    }

    @Nullable
    Instant waitingSince() {
        return waitingSince;
    }
}
