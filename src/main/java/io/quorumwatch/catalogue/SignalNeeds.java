package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Signal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Which conditions cannot be judged without a signal.
 *
 * @hidden
 */
public final class SignalNeeds {

    private static final Map<Signal, List<Condition>> NEEDS = new EnumMap<>(Signal.class);

    static {
        needed(
                Signal.LEADS,
                Condition.LEADER_ABSENT,
                Condition.LEADER_MULTIPLE,
                Condition.SPLIT_BRAIN_RISK,
                Condition.LEADER_CHURN,
                Condition.HISTORY_DIVERGING,
                Condition.HISTORY_REWRITTEN,
                Condition.HISTORY_LOST,
                Condition.MEMBER_LAGGING);
        needed(Signal.ELECTIONS, Condition.ELECTION_FRUITLESS);
        needed(
                Signal.BONDS,
                Condition.BOND_MISSING,
                Condition.PARTITION,
                Condition.BOND_FLAPPING,
                Condition.MEMBER_HUNG);
        needed(Signal.CLIENTS_REGISTERED, Condition.CLIENTS_MISSING);
        needed(Signal.SERVERS_REGISTERED, Condition.SERVER_REGISTRY_INCOMPLETE);
        needed(Signal.CATALOG_SIZE, Condition.CATALOG_SHIFT);
        needed(Signal.ATTESTATION_EXPIRY, Condition.ATTESTATION_EXPIRING);
        needed(Signal.CPU_SECONDS, Condition.RESOURCES_OUTSIDE_BASELINE);
        needed(Signal.RESIDENT_BYTES, Condition.RESOURCES_OUTSIDE_BASELINE);
        needed(Signal.INGRESS_BYTES, Condition.TRAFFIC_OUTSIDE_BASELINE);
        needed(Signal.EGRESS_BYTES, Condition.TRAFFIC_OUTSIDE_BASELINE);
        needed(
                Signal.COMMIT_INDEX,
                Condition.HISTORY_DIVERGING,
                Condition.HISTORY_REWRITTEN,
                Condition.HISTORY_LOST,
                Condition.MEMBER_LAGGING,
                Condition.CATCH_UP_STUCK,
                Condition.COMMIT_FROZEN);
        needed(Signal.IN_GROUP, Condition.MEMBER_BOOTING, Condition.MEMBER_NOT_SERVING);
        needed(Signal.GROUP_ACTIVITY, Condition.MEMBER_HUNG);
        needed(
                Signal.ROUNDS_FINALIZED,
                Condition.ROUND_STALL,
                Condition.ROUND_SLOW,
                Condition.TRAFFIC_OUTSIDE_BASELINE);
        needed(Signal.PARTICIPANTS, Condition.PARTICIPANTS_ZERO);
        needed(Signal.PROPOSALS_PENDING, Condition.COMMIT_FROZEN);
        needed(Signal.PROPOSALS_FAILED, Condition.PROPOSALS_FAILING);
        needed(Signal.FSYNC_P99, Condition.FSYNC_SLOW);
        needed(Signal.BACKEND_COMMIT_P99, Condition.BACKEND_COMMIT_SLOW);
        needed(Signal.PEER_ROUND_TRIP_P99, Condition.PEER_ROUND_TRIP_SLOW);
        needed(Signal.DATABASE_BYTES, Condition.DATABASE_QUOTA_LOW, Condition.DATABASE_FULL);
        needed(Signal.DATABASE_QUOTA_BYTES, Condition.DATABASE_QUOTA_LOW, Condition.DATABASE_FULL);
        needed(Signal.ELECTOR, Condition.ELECTOR_ABSENT, Condition.ELECTOR_MULTIPLE);
        needed(Signal.QUORUM_WRITES, Condition.QUORUM_WRITES_LOST);
        needed(Signal.STORAGE_DELAY, Condition.OBJECT_STORAGE_BEHIND);
        needed(Signal.DEGRADED, Condition.MEMBER_DEGRADED, Condition.COMPONENT_AFFECTED);
        needed(Signal.UNREADY, Condition.MEMBER_UNREADY);
        needed(Signal.DIVERGED, Condition.DATA_DIVERGED);
        needed(Signal.SYNC_GAP, Condition.SYNC_BEHIND);
        needed(Signal.CHANGES_LEAD, Condition.LEAD_CHANGE_STUCK);
        needed(Signal.HEAD_AGE, Condition.CHAIN_STALLED);
        needed(Signal.MESSAGES_UNREAD, Condition.MESSAGES_UNREAD);
        needed(Signal.MESSAGES_INVALID, Condition.MESSAGE_INVALID);
        needed(Signal.MESSAGES_INVALID_SAFE, Condition.CROSS_SAFETY_VIOLATED);
        needed(Signal.MESSAGES_UNDECLARED, Condition.MESSAGE_UNDECLARED);
        needed(Signal.MESSAGES_UNDECIDED, Condition.MESSAGE_UNVERIFIED);
        needed(Signal.FINALITY_BROKEN, Condition.FINALITY_VIOLATED);
    }

    private SignalNeeds() {}

    private static void needed(Signal signal, Condition... by) {
        NEEDS.put(signal, List.of(by));
    }

    /** The conditions that are blind without the signal, where they are judged; empty when none is. */
    public static List<Condition> blindedWithout(Signal signal) {
        return NEEDS.getOrDefault(signal, List.of());
    }
}
