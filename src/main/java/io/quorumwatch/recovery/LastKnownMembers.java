package io.quorumwatch.recovery;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.state.ClusterState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster as they were last seen with its data. An empty replacement does not change it until it has joined, so it still
 * describes the lost members after they are gone. It is stored as JSON.
 *
 * @param at the latest scrape that it includes
 * @param votes how many voters the cluster has, including any that the agent cannot name
 * @param leader the member that led last; null if none has been seen leading
 * @param ledAt when a leader last confirmed the member list, or was last seen where the system has no list; null if none has
 * @param severalAddresses whether a member has more than one peer address
 * @param registered the identities that an external store has listed since the last leader took over
 */
public record LastKnownMembers(
        Instant at,
        int votes,
        @JsonSetter(nulls = Nulls.SET) @Nullable String leader,
        @JsonSetter(nulls = Nulls.SET) @Nullable Instant ledAt,
        @JsonSetter(nulls = Nulls.SET) boolean severalAddresses,
        List<Entry> members,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> registered) {

    /** A member's place in the cluster's own list. */
    public enum Role {
        VOTER,
        LEARNER,
        NONE
    }

    /**
     * One member. Null means unknown.
     *
     * @param member its configured name, or else the cluster's
     * @param identity how the member list identifies it
     * @param name what the cluster calls it
     * @param id what a change of membership calls it, where the profile reads that apart from the identity
     * @param address where its peers connect to it
     * @param url where its clients do
     * @param cluster the id of the cluster whose data it had
     * @param position the highest that it has reported of the data that it has now
     * @param seenAt when it had that position
     * @param movedFrom where the agent scraped it when it started at another address; null once it responds again
     */
    public record Entry(
            String member,
            Role role,
            @JsonSetter(nulls = Nulls.SET) @Nullable String identity,
            @JsonSetter(nulls = Nulls.SET) @Nullable String name,
            @JsonSetter(nulls = Nulls.SET) @Nullable String id,
            @JsonSetter(nulls = Nulls.SET) @Nullable String address,
            @JsonSetter(nulls = Nulls.SET) @Nullable String url,
            @JsonSetter(nulls = Nulls.SET) @Nullable String cluster,
            @JsonSetter(nulls = Nulls.SET) @Nullable Long position,
            @JsonSetter(nulls = Nulls.SET) @Nullable Instant seenAt,
            @JsonSetter(nulls = Nulls.SET) @Nullable String movedFrom) {

        static Entry unknown(String member) {
            return new Entry(member, Role.NONE, null, null, null, null, null, null, null, null, null);
        }

        Entry with(Role next) {
            return new Entry(member, next, identity, name, id, address, url, cluster, position, seenAt, movedFrom);
        }

        Entry named(String configured) {
            return new Entry(configured, role, identity, name, id, address, url, cluster, position, seenAt, movedFrom);
        }

        private Entry withoutPosition() {
            return new Entry(member, role, identity, name, id, address, url, cluster, null, null, movedFrom);
        }
    }

    static final LastKnownMembers EMPTY =
            new LastKnownMembers(Instant.EPOCH, 0, null, null, false, List.of(), List.of());

    public LastKnownMembers {
        members = List.copyOf(members);
        registered = List.copyOf(registered);
    }

    /** Adds what the state shows. Null for a profile without recovery plans. */
    public static @Nullable LastKnownMembers next(@Nullable LastKnownMembers stored, ClusterState state, Instant now) {
        return RecoveryBook.of(state.plan().catalogue()).plans().isEmpty()
                ? null
                : new LastKnownUpdate(stored == null ? EMPTY : stored, Set.of(), state, now).result();
    }

    /** The highest position that a majority of the voters has reported; 0 if unknown. */
    public long majorityPosition() {
        return members.stream()
                .filter(entry -> entry.role() == Role.VOTER)
                .flatMap(entry -> Stream.ofNullable(entry.position()))
                .sorted(Comparator.reverseOrder())
                .skip(votes / 2)
                .findFirst()
                .orElse(0L);
    }

    /** Whether more than positions have changed. */
    public boolean differsFrom(@Nullable LastKnownMembers saved) {
        return saved == null || !withoutPositions().equals(saved.withoutPositions());
    }

    private LastKnownMembers withoutPositions() {
        return new LastKnownMembers(
                Instant.EPOCH,
                votes,
                leader,
                null,
                severalAddresses,
                members.stream().map(Entry::withoutPosition).toList(),
                registered);
    }

    /** Those of {@link #registered} that match no configured member. Each may have writes that all others lack. */
    List<String> unconfigured() {
        return registered.stream()
                .filter(id -> members.stream()
                        .noneMatch(entry -> id.equals(Objects.requireNonNullElse(entry.identity(), entry.member()))))
                .sorted()
                .toList();
    }

    /** An entry without facts if the member is unknown. */
    Entry entry(String member) {
        return members.stream()
                .filter(entry -> entry.member().equals(member))
                .findFirst()
                .orElseGet(() -> Entry.unknown(member));
    }
}
