package io.quorumwatch.state.picture;

import io.quorumwatch.bus.UnknownReason;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Whether enough voters work together.
 *
 * @param basis what decides the status
 * @param since when the status began; null before the first scrape
 * @param applies whether the members of this cluster need a majority at all
 * @param connected the most voters that can be linked to each other, unseen ones included
 * @param blindSpot why nothing can be said about the group as a whole; null if a majority has joined or commits
 */
public record Quorum(
        Basis basis,
        @Nullable Instant since,
        boolean applies,
        Voters voters,
        int connected,
        Margin margin,
        @Nullable UnknownReason blindSpot) {

    /** The conclusion. */
    public enum Status {
        HELD,
        LOST,
        UNKNOWN
    }

    /** The evidence for a status. */
    public enum Basis {
        /** The leader commits entries that need a majority. */
        LEADER_COMMITS(Status.HELD),
        /** The leader has committed without the missing voters, is still in office and passes its checks. */
        LEADER_COMMITTED(Status.HELD),
        /** Some voters are known only from metrics and may be learners, and the leader stays in office without them. */
        LEADER_STAYS(Status.HELD),
        /** The leader has kept checking its lease since the missing members were lost, so they cannot all be voters. */
        LEADER_KEEPS_LEASE(Status.HELD),
        /** A paused primary, which needs no other member, passes its checks although its manager has stopped. */
        PRIMARY_SERVES(Status.HELD),
        /** A majority is linked, as far as the members report. */
        MAJORITY_LINKED(Status.HELD),
        /** Too many voters have stopped or left the group. */
        TOO_FEW_VOTERS(Status.LOST),
        /** No group of linked voters is a majority. */
        TOO_FEW_LINKED(Status.LOST),
        /** Unseen or starting voters may form a majority. */
        TOO_FEW_SEEN(Status.UNKNOWN);

        private final Status status;

        Basis(Status status) {
            this.status = status;
        }

        public Status status() {
            return status;
        }
    }

    public Status status() {
        return basis.status();
    }

    public boolean isHeld() {
        return status() == Status.HELD;
    }

    public boolean isLost() {
        return status() == Status.LOST;
    }

    /** Whether the leader's commits prove that a majority runs, however few members respond. */
    public boolean commits() {
        return basis == Basis.LEADER_COMMITS || basis == Basis.LEADER_COMMITTED;
    }

    /** Whether the leader's lease proves contact with a quorum, though not that it can commit. */
    public boolean keepsLease() {
        return basis == Basis.LEADER_KEEPS_LEASE;
    }

    /** Whether the voters and their links alone would make no majority. If the quorum is held even so, the count of voters is wrong. */
    public boolean isShortByCount() {
        return voters.possible() < voters.majority() || connected < voters.majority();
    }
}
