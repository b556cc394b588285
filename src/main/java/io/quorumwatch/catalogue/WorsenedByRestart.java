package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;
import org.jspecify.annotations.Nullable;

/**
 * Which restarts can make a condition worse. Restart advice refuses only those while the condition is active.
 *
 * @hidden
 */
public enum WorsenedByRestart implements Word {
    /** The restart of any member. This is the default of a profile's own conditions. */
    ANY,
    /** The restart of a peer of the affected member, because the cluster would then depend on that member. */
    PEER,
    /** No restart. */
    NONE;

    /** Whether restarting the member can worsen the condition of this subject, which is null for the whole cluster. */
    public boolean appliesTo(String member, @Nullable String subject) {
        return this == ANY || (this == PEER && !member.equals(subject));
    }

    /** The declaration of a built-in condition. There is no default, so that a new condition needs a decision. */
    static WorsenedByRestart of(Condition condition) {
        return switch (condition) {
            // Restart advice has more precise checks: it counts unwatched voters as down, and refuses if a certificate
            // has expired or
            // a failing check may affect clients.
            case VOTER_UNWATCHED, CERTIFICATE_EXPIRING, CLIENT_CHECK_FAILING -> NONE;
            // These concern the workload or the surroundings.
            case CATALOG_SHIFT,
                    CLIENTS_MISSING,
                    PARTICIPANTS_ZERO,
                    TRAFFIC_OUTSIDE_BASELINE,
                    DATABASE_QUOTA_LOW,
                    DATABASE_FULL,
                    QUORUM_WRITES_LOST -> NONE;
            // It counts outages that are over, and a restart may be what ends them.
            case OUTAGES_REPEATED -> NONE;
            // A restart is how a voter moves to another host.
            case VOTERS_SHARE_HOST -> NONE;
            // The restore is over, and has lost nothing.
            case LOG_RESTARTED -> NONE;
            case FSYNC_SLOW, RESOURCES_OUTSIDE_BASELINE, BACKEND_COMMIT_SLOW -> PEER;
            case LEADER_ABSENT,
                    LEADER_MULTIPLE,
                    SPLIT_BRAIN_RISK,
                    LEADER_CHURN,
                    ELECTION_FRUITLESS,
                    ELECTOR_ABSENT,
                    ELECTOR_MULTIPLE,
                    BOND_MISSING,
                    PARTITION,
                    BOND_FLAPPING,
                    QUORUM_LOST,
                    QUORUM_MARGIN,
                    HISTORY_REWRITTEN,
                    HISTORY_DIVERGING,
                    HISTORY_LOST,
                    MEMBER_LAGGING,
                    CATCH_UP_STUCK,
                    COMMIT_FROZEN,
                    PROPOSALS_FAILING,
                    PEER_ROUND_TRIP_SLOW,
                    CORRUPTION_ALARM,
                    REVISION_DIVERGED,
                    APPLY_STALLED,
                    NO_SERVING_MEMBER,
                    MEMBER_NOT_SERVING,
                    OBJECT_STORAGE_BEHIND,
                    ROUND_STALL,
                    ROUND_SLOW,
                    SERVER_REGISTRY_INCOMPLETE,
                    DISCOVERY_SLOW,
                    ATTESTATION_EXPIRING,
                    ATTESTATION_REFUSED,
                    MEMBER_DOWN,
                    CONNECTIONS_FAILING,
                    MEMBER_BOOTING,
                    MEMBER_HUNG,
                    MEMBER_DEGRADED,
                    COMPONENT_AFFECTED,
                    MEMBER_UNREADY,
                    DATA_DIVERGED,
                    SYNC_BEHIND,
                    LEAD_CHANGE_STUCK,
                    MEMBER_UNSTABLE,
                    CRASH_LOOP,
                    MESSAGE_INVALID,
                    CROSS_SAFETY_VIOLATED,
                    MESSAGE_UNDECLARED,
                    MESSAGE_UNVERIFIED,
                    MESSAGES_UNREAD,
                    FINALITY_VIOLATED,
                    CHAIN_STALLED,
                    UNIVERSE_INCIDENT,
                    ESCALATION,
                    WATCHER_BLIND,
                    WATCHER_PAUSED,
                    JOURNAL_UNWRITABLE,
                    NOTIFIER_FAILING,
                    CONFIG_RELOAD_FAILED,
                    MEMBER_LIMIT_EXCEEDED,
                    GUARD_BYPASSED,
                    CLUSTER_NOT_READY -> ANY;
        };
    }
}
