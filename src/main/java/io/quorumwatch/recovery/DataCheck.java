package io.quorumwatch.recovery;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether members have the data of the last known cluster. A response proves nothing, because empty replacements respond too. */
final class DataCheck {

    /** What a member's last successful scrape shows. */
    enum Result {
        DATA,
        /** No data, or another cluster's. */
        OTHER,
        UNKNOWN
    }

    private final LastKnownMembers lastKnown;
    private final RecoveryBook.Data data;
    private final List<ObservedMember> responding;

    DataCheck(LastKnownMembers lastKnown, ClusterState state, Instant now) {
        this.lastKnown = lastKnown;
        data = RecoveryBook.of(state.plan().catalogue()).data();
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
        if (differ(known.id(), id(member))
                || differ(knownCluster(known), cluster(member))
                || (data.present() != null && member.signals().get(data.present()) == 0)) {
            return Result.OTHER;
        }
        if (position == null) {
            return data.present() != null && member.signals().isTrue(data.present()) ? Result.DATA : Result.UNKNOWN;
        }
        return position == 0 || hasFallen(known.position(), position) || servesOlderData(member, position)
                ? Result.OTHER
                : Result.DATA;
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

    /** Whether it leads or hears a leader. */
    static boolean isLed(ObservedMember member) {
        return leads(member) || member.signals().isTrue(Signal.HEARS_LEADER);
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
