package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Finds a leader that applies nothing while committed entries wait, that reports an overdue proposal, or that commits none of its writes.
 * Where the leader replies to a client
 * only after it has applied the entry, that is an outage, even if every write still commits and the followers still advance.
 */
public final class StuckLeader {

    /** The capability of a system whose clients get their replies from the leader's state machine. */
    private static final String LEADER_REPLIES = "leader-replies";

    /**
     * A leader that was found stuck, and has not been seen to recover or lose its role. Its followers advanced all along, so their progress
     * proves nothing while it does not reply, or has only just replied again.
     *
     * @param index the last entry that it had applied
     */
    record Stall(String leader, double index) {

        /** Returns the stall after the latest reading, or null if there is none. */
        static @Nullable Stall next(@Nullable Stall before, ClusterState cluster, Instant now) {
            ObservedMember stuck = of(cluster, now);
            if (stuck != null) {
                return new Stall(stuck.name(), stuck.index());
            }
            return before != null && before.mayContinue(cluster) ? before : null;
        }

        private boolean mayContinue(ClusterState cluster) {
            ObservedMember member = cluster.member(leader);
            if (member == null
                    || !cluster.claimants().contains(member)
                    || cluster.claimants().stream().anyMatch(other -> !other.equals(member) && other.up())) {
                return false;
            }
            return !member.up()
                    || (member.index() == index
                            && (hasCommittedBeyond(cluster, index)
                                    || cluster.servingHistory(leader).attempts().areStuck()));
        }
    }

    private StuckLeader() {}

    /** Returns the sole leader if it is stuck, and otherwise null. */
    public static @Nullable ObservedMember of(ClusterState cluster, Instant now) {
        ObservedMember leader = cluster.soleLeader(now);
        return leader != null && isStuck(cluster, leader) ? leader : null;
    }

    /** Returns the sole leader if it keeps receiving writes and commits none, and otherwise null. */
    public static @Nullable ObservedMember withWaitingWrites(ClusterState cluster, Instant now) {
        ObservedMember leader = of(cluster, now);
        return leader != null
                        && cluster.servingHistory(leader.name()).attempts().areStuck()
                ? leader
                : null;
    }

    /** Whether this leader fails the clients of the whole group, however well its followers work. */
    static boolean failsAllClients(ClusterState cluster, ObservedMember leader) {
        return isStuck(cluster, leader)
                || (repliesToClients(cluster) && leader.signals().isTrue(Signal.UNREADY));
    }

    private static boolean isStuck(ClusterState cluster, ObservedMember leader) {
        MemberReading last = leader.lastSuccess();
        ServingHistory history = cluster.servingHistory(leader.name());
        if (last != null
                && !StalledStandbys.blocking(cluster, leader, last.answeredAt()).isEmpty()) {
            return true;
        }
        if (SelfReport.hasOverdueProposal(cluster.plan(), leader)
                || history.attempts().areStuck()) {
            return history.isAttached();
        }
        return repliesToClients(cluster)
                && last != null
                && history.isAttached()
                && history.progress().isStalled(last.answeredAt(), ServingHistory.deadline(cluster.plan()))
                && hasCommittedBeyond(cluster, history.progress().index());
    }

    /** In some libraries the leader's own commit index stops with its state machine, so that of any member counts. */
    private static boolean hasCommittedBeyond(ClusterState cluster, double index) {
        return cluster.members().stream().anyMatch(member -> member.signals().get(Signal.COMMIT_INDEX) > index);
    }

    private static boolean repliesToClients(ClusterState cluster) {
        return cluster.plan().catalogue().has(LEADER_REPLIES);
    }
}
