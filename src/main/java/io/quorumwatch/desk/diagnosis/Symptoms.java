package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Conditions that have many causes, by what they are about. */
final class Symptoms {

    static final Set<Condition> BONDS = set(
            Condition.BOND_MISSING,
            Condition.PARTITION,
            Condition.BOND_FLAPPING,
            Condition.QUORUM_LOST,
            Condition.QUORUM_MARGIN);

    static final Set<Condition> LEADERSHIP = set(
            Condition.LEADER_ABSENT,
            Condition.LEADER_MULTIPLE,
            Condition.LEADER_CHURN,
            Condition.ELECTION_FRUITLESS,
            Condition.ELECTOR_ABSENT,
            Condition.ELECTOR_MULTIPLE);

    static final Set<Condition> HISTORY = set(Condition.HISTORY_REWRITTEN, Condition.HISTORY_DIVERGING);

    static final Set<Condition> PROGRESS = set(
            Condition.MEMBER_LAGGING, Condition.CATCH_UP_STUCK, Condition.COMMIT_FROZEN, Condition.QUORUM_WRITES_LOST);

    static final Set<Condition> ROUNDS = set(Condition.ROUND_STALL, Condition.ROUND_SLOW, Condition.PARTICIPANTS_ZERO);

    /** What a member has by itself, whatever the others do. */
    static final Set<Condition> OWN = set(
            Condition.MEMBER_DOWN,
            Condition.MEMBER_HUNG,
            Condition.MEMBER_BOOTING,
            Condition.MEMBER_DEGRADED,
            Condition.COMPONENT_AFFECTED,
            Condition.MEMBER_UNREADY,
            Condition.DATA_DIVERGED,
            Condition.SYNC_BEHIND,
            Condition.LEAD_CHANGE_STUCK,
            Condition.MESSAGE_INVALID,
            Condition.CROSS_SAFETY_VIOLATED,
            Condition.MESSAGE_UNDECLARED,
            Condition.MESSAGE_UNVERIFIED,
            Condition.MESSAGES_UNREAD,
            Condition.FINALITY_VIOLATED,
            Condition.CHAIN_STALLED,
            Condition.CRASH_LOOP,
            Condition.FSYNC_SLOW,
            Condition.BACKEND_COMMIT_SLOW,
            Condition.ATTESTATION_REFUSED,
            Condition.ATTESTATION_EXPIRING);

    /** What is no other fault's doing, and says itself what is wrong: it needs no search for its cause. */
    private static final Set<Condition> PLAIN = set(
            Condition.MESSAGE_INVALID,
            Condition.CROSS_SAFETY_VIOLATED,
            Condition.MESSAGE_UNDECLARED,
            Condition.FINALITY_VIOLATED,
            Condition.HISTORY_LOST,
            Condition.DATABASE_FULL);

    /** What a committee that began apart still shows when it is under one leader. */
    static final List<Condition> UNSETTLED = List.of(
            Condition.ROUND_STALL,
            Condition.COMMIT_FROZEN,
            Condition.HISTORY_REWRITTEN,
            Condition.PARTITION,
            Condition.BOND_MISSING);

    private Symptoms() {}

    /** Whether it says itself what is wrong, and needs no search for its cause. */
    static boolean isPlain(Verdict verdict) {
        return PLAIN.contains(Condition.ofKey(verdict.condition()));
    }

    /** Whether the cause that was found brings this about. What a member has by itself is no other member's doing. */
    static boolean explains(RankedCause cause, Topic shown) {
        Condition condition = Condition.ofKey(shown.condition());
        return Cause.of(cause.cause()).explains(condition)
                && (!OWN.contains(condition)
                        || shown.subject() == null
                        || cause.subjects().isEmpty()
                        || cause.subjects().contains(shown.subject()));
    }

    /** Other than {@link Set#of}, it can be asked for {@code null}: for what the catalogue does not know. */
    private static Set<Condition> set(Condition first, Condition... others) {
        return Collections.unmodifiableSet(EnumSet.of(first, others));
    }
}
