package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Finds a leader that applies nothing while committed entries wait, or that reports an overdue proposal. Where the leader replies to a client
 * only after it has applied the entry, that is an outage, even if every write still commits and the followers still advance.
 */
public final class StuckLeader {

    /** The capability of a system whose clients get their replies from the leader's state machine. */
    private static final String LEADER_REPLIES = "leader-replies";

    private StuckLeader() {}

    /** Returns the sole leader if it is stuck, and otherwise null. */
    public static @Nullable ObservedMember of(ClusterState cluster, Instant now) {
        ObservedMember leader = cluster.soleLeader(now);
        return leader != null && isStuck(cluster, leader) ? leader : null;
    }

    /** Whether this leader fails the clients of the whole group, however well its followers work. */
    static boolean failsAllClients(ClusterState cluster, ObservedMember leader) {
        return isStuck(cluster, leader)
                || (repliesToClients(cluster) && leader.signals().isTrue(Signal.UNREADY));
    }

    private static boolean isStuck(ClusterState cluster, ObservedMember leader) {
        MemberReading last = leader.lastSuccess();
        ServingHistory history = cluster.servingHistory(leader.name());
        if (SelfReport.hasOverdueProposal(cluster.plan(), leader)) {
            return history.isAttached();
        }
        // In some libraries the leader's own commit index stops with its state machine, so that of any member counts.
        return repliesToClients(cluster)
                && last != null
                && history.isAttached()
                && history.progress().isStalled(last.answeredAt(), ServingHistory.deadline(cluster.plan()))
                && cluster.members().stream()
                        .anyMatch(member -> member.signals().get(Signal.COMMIT_INDEX)
                                > history.progress().index());
    }

    private static boolean repliesToClients(ClusterState cluster) {
        return cluster.plan().catalogue().has(LEADER_REPLIES);
    }
}
