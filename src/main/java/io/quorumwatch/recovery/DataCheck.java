package io.quorumwatch.recovery;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.data.DataLedger;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether members have the data of the last known cluster. A response proves nothing, because empty replacements respond too.
 *
 * <p>A member counts as empty if its position falls to less than half while the agent watches, and a ZooKeeper server after any fall.
 */
final class DataCheck {

    /** What a member's last successful scrape shows. */
    enum Result {
        DATA,
        /** It has no data, far less than another member has now, or far less than it had while the agent watched. */
        EMPTY,
        /** It differs from what the agent remembers, which may be outdated. */
        CHANGED,
        UNKNOWN;

        boolean isOther() {
            return this == EMPTY || this == CHANGED;
        }
    }

    /** The position of a store without writes is at most this. */
    private static final long FIRST_POSITION = 1;

    private final Set<String> confirmed;
    private final LastKnownMembers lastKnown;
    private final RecoveryBook.Data data;
    private final DataLedger ledger;
    private final List<ObservedMember> responding;

    /** The operator has confirmed that some members have the data, which overrules what the agent only remembers of them. */
    DataCheck(LastKnownMembers lastKnown, Set<String> confirmed, ClusterState state, Instant now) {
        this.confirmed = confirmed;
        this.lastKnown = lastKnown;
        data = RecoveryBook.of(state.plan().catalogue()).data();
        ledger = state.ledger();
        responding = state.members().stream()
                .filter(member -> isInGroup(state, member) && member.reachable(now))
                .toList();
    }

    static boolean isInGroup(ClusterState state, ObservedMember member) {
        return state.membership().group().contains(member.name());
    }

    List<ObservedMember> responding() {
        return responding;
    }

    Result of(ObservedMember member) {
        LastKnownMembers.Entry known = lastKnown.entry(member.name());
        Long position = position(member);
        if (isEmpty(member, known, position)) {
            return Result.EMPTY;
        }
        if (!confirmed.contains(member.name()) && hasChanged(member, known, position)) {
            return Result.CHANGED;
        }
        return position != null || (data.present() != null && member.signals().isTrue(data.present()))
                ? Result.DATA
                : Result.UNKNOWN;
    }

    /** Whether it belongs to a reported loss. It may still be the best copy that is left, which only the operator can confirm. */
    boolean isShortOfData(ObservedMember member) {
        return ledger.lacksData(member.name()) && !confirmed.contains(member.name());
    }

    private boolean isEmpty(ObservedMember member, LastKnownMembers.Entry known, @Nullable Long position) {
        if (data.present() != null && member.signals().get(data.present()) == 0) {
            return true;
        }
        return position != null
                && (position == 0
                        || servesOlderData(member, position)
                        || (hasFallen(known.position(), position)
                                && (position <= FIRST_POSITION || isWatchedSince(member, known))));
    }

    private boolean hasChanged(ObservedMember member, LastKnownMembers.Entry known, @Nullable Long position) {
        if (differ(knownCluster(known), cluster(member))
                || (position != null && hasFallen(known.position(), position))) {
            return true;
        }
        // A member that was rebuilt while the agent was away has another id, and continues the log.
        boolean continuesLog = position != null && known.position() != null && position >= known.position();
        boolean rebuiltUnseen = continuesLog && !isWatchedSince(member, known) && !isLed(member);
        return differ(known.id(), id(member)) && !rebuiltUnseen;
    }

    /** False for an entry from before the agent restarted or took the cluster over. */
    private static boolean isWatchedSince(ObservedMember member, LastKnownMembers.Entry known) {
        Instant first = member.connectivity().firstSuccessAt();
        return first != null && known.seenAt() != null && !known.seenAt().isBefore(first);
    }

    /** A member that the agent has never seen is compared with the others. */
    private @Nullable String knownCluster(LastKnownMembers.Entry known) {
        return Stream.concat(Stream.of(known), lastKnown.members().stream())
                .flatMap(entry -> Stream.ofNullable(entry.cluster()))
                .findFirst()
                .orElse(null);
    }

    /** A restart or a new leader can take back the last entries, but not most of them. */
    private boolean hasFallen(@Nullable Long before, long now) {
        return before != null && now < (data.neverFalls() ? before : before / 2);
    }

    /** This finds a cluster of replacements even if the agent never saw the original one. */
    private boolean servesOlderData(ObservedMember member, long position) {
        return isLed(member)
                && responding.stream()
                        .filter(other -> !isLed(other))
                        .flatMap(other -> Stream.ofNullable(position(other)))
                        .anyMatch(its -> position < its / 2);
    }

    /** The members with the cluster's data that lead. */
    List<ObservedMember> leaders() {
        return responding.stream()
                .filter(member -> leads(member) && of(member) == Result.DATA)
                .toList();
    }

    /** Whether it leads or hears a leader. A learner holds no elections, so it keeps reporting a leader that is gone. */
    static boolean isLed(ObservedMember member) {
        return leads(member)
                || (member.signals().isTrue(Signal.HEARS_LEADER)
                        && !member.signals().isTrue(Signal.LEARNER));
    }

    static boolean leads(ObservedMember member) {
        return member.signals().isTrue(Signal.LEADS);
    }

    @Nullable
    Long position(ObservedMember member) {
        return data.position().isEmpty()
                        || !member.signals().has(data.position().get(0))
                ? null
                : (long) member.signals().get(data.position().get(0));
    }

    /** Null unless it is certain: where the profile reads an id of its own, the identity is only a name. */
    static @Nullable String id(ObservedMember member) {
        return member.status().attributes().get("id");
    }

    static @Nullable String cluster(ObservedMember member) {
        MemberStatus status = member.status();
        return status.clusterId() != null
                ? status.clusterId()
                : status.attributes().get("cluster");
    }

    static boolean differ(@Nullable String one, @Nullable String other) {
        return one != null && other != null && !one.equals(other);
    }
}
