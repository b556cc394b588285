package io.quorumwatch.recovery;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Plan;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.recovery.DataCheck.Result;
import io.quorumwatch.recovery.LastKnownMembers.Entry;
import io.quorumwatch.recovery.LastKnownMembers.Role;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the next {@link LastKnownMembers}. Once the cluster has had a leader, only a leader with its data changes who belongs to it. */
final class LastKnownUpdate {

    /** A leader's member list can be missing for a while after an election, and just before it steps down. */
    private static final Duration LIST_GRACE = Duration.ofMinutes(1);

    /** Bounds the stored names where replicas keep changing theirs. The oldest go first. */
    private static final int MAX_REGISTERED = 256;

    private final ClusterState state;
    private final LastKnownMembers before;
    private final DataCheck check;
    private final @Nullable ObservedMember leader;

    /** Whether the remembered roles and addresses stay, because nothing with the same authority replaces them. */
    private final boolean keepsList;

    private final Map<String, Entry> entries = new LinkedHashMap<>();

    LastKnownUpdate(LastKnownMembers stored, Set<String> confirmed, ClusterState state, Instant now) {
        this.state = state;
        DataCheck known = new DataCheck(stored, confirmed, state, now);
        boolean succeeded = hasSuccessor(stored, known);
        before = succeeded ? LastKnownMembers.EMPTY : stored;
        check = succeeded ? new DataCheck(before, confirmed, state, now) : known;
        List<ObservedMember> leaders = check.leaders();
        leader = leaders.size() == 1 ? leaders.get(0) : null;
        Duration grace = LIST_GRACE.plus(
                Objects.requireNonNullElse(state.plan().cluster().options().probeEvery(), Duration.ZERO));
        keepsList = state.topology() != Topology.EXTERNAL
                && (leader == null
                        ? before.leader() != null
                        : leader.status().members() == null
                                && before.ledAt() != null
                                && now.isBefore(before.ledAt().plus(grace)));
    }

    /** Whether another cluster has taken over: all members follow its leader, or it was restored from this one, of which none responds. */
    private boolean hasSuccessor(LastKnownMembers stored, DataCheck known) {
        List<ObservedMember> responding = known.responding();
        List<ObservedMember> leaders =
                responding.stream().filter(DataCheck::leads).toList();
        if (leaders.size() != 1 || !known.of(leaders.get(0)).isOther()) {
            return false;
        }
        if (responding.size() == state.membership().group().size()
                && responding.stream()
                        .allMatch(member ->
                                DataCheck.leads(member) || member.signals().isTrue(Signal.HEARS_LEADER))) {
            return true;
        }
        long highest = stored.members().stream()
                .flatMap(entry -> Stream.ofNullable(entry.position()))
                .reduce(0L, Math::max);
        return responding.stream().allMatch(member -> known.of(member).isOther())
                && Objects.requireNonNullElse(known.position(leaders.get(0)), 0L) > highest;
    }

    LastKnownMembers result() {
        for (ObservedMember member : state.members()) {
            if (DataCheck.isInGroup(state, member)) {
                entries.put(member.name(), updated(member));
            }
        }
        int votes = before.votes();
        if (!keepsList) {
            votes = assignRoles();
        } else {
            before.members().stream()
                    .filter(entry -> entry.role() != Role.NONE)
                    .filter(entry -> entry.identity() == null || !isConfigured(entry))
                    .forEach(entry -> entries.putIfAbsent(entry.member(), entry));
        }
        Instant at = entries.values().stream()
                .flatMap(entry -> Stream.ofNullable(entry.seenAt()))
                .max(Comparator.naturalOrder())
                .orElse(before.at());
        return new LastKnownMembers(
                at,
                votes,
                leader == null ? before.leader() : leader.name(),
                confirmedAt(at),
                hasSeveralAddresses(),
                List.copyOf(entries.values()),
                registered());
    }

    /** A member that stops soon disappears from an external store, but keeps what it has received from this leader. */
    private List<String> registered() {
        boolean newLeader = leader != null && !leader.name().equals(before.leader());
        Set<String> ids = new LinkedHashSet<>(newLeader ? List.of() : before.registered());
        check.responding().stream()
                .flatMap(
                        member -> Stream.ofNullable(member.status().attributes().get(Plan.REGISTERED)))
                .flatMap(String::lines)
                .forEach(ids::add);
        return ids.stream().skip(Math.max(0, ids.size() - MAX_REGISTERED)).toList();
    }

    private @Nullable Instant confirmedAt(Instant at) {
        if (leader == null || keepsList) {
            return before.ledAt();
        }
        if (state.topology() == Topology.EXTERNAL) {
            return at;
        }
        MemberStatus status = leader.status();
        if (status.members() == null) {
            return null;
        }
        // A list without a date came with the latest probe.
        return Optional.ofNullable(status.attributes().get(Plan.LISTED_AT))
                .map(Instant::parse)
                .orElse(status.connection() == null ? at : status.connection().at());
    }

    private boolean hasSeveralAddresses() {
        List<ObservedMember> listing = check.responding().stream()
                .filter(member ->
                        member.status().members() != null && !check.of(member).isOther())
                .toList();
        return listing.isEmpty()
                ? before.severalAddresses()
                : listing.stream()
                        .anyMatch(member -> member.status().attributes().containsKey(Plan.SEVERAL_ADDRESSES));
    }

    private boolean isConfigured(Entry entry) {
        return entries.values().stream().anyMatch(other -> Objects.equals(other.identity(), entry.identity()));
    }

    private Entry updated(ObservedMember member) {
        Entry known = known(member);
        MemberReading reading = member.lastSuccess();
        Result found = check.of(member);
        if (reading == null || member.loadBalanced() || (found.isOther() && !hasJoined(member))) {
            return known;
        }
        if (!member.up() && known.seenAt() != null && !reading.answeredAt().isAfter(known.seenAt())) {
            // The member list may have changed since that scrape.
            return known;
        }
        Map<String, String> attributes = member.status().attributes();
        String identity = first(member.identity(), known.identity());
        Long position = check.position(member);
        boolean keepsPosition = position == null || (!found.isOther() && isBelowItsBest(known, position));
        String address = attributes.getOrDefault(Plan.LISTED_ADDRESS, attributes.get("address"));
        return new Entry(
                member.name(),
                known.role(),
                identity,
                Objects.equals(identity, known.identity()) ? first(known.name(), identity) : identity,
                first(DataCheck.id(member), known.id()),
                keepsList ? first(known.address(), address) : first(address, known.address()),
                first(attributes.get("url"), known.url()),
                first(DataCheck.cluster(member), known.cluster()),
                keepsPosition ? known.position() : position,
                keepsPosition ? known.seenAt() : reading.answeredAt(),
                member.up() ? null : known.movedFrom());
    }

    /** A restarted member can report less than its files have. Only a leader that is behind that position shows that it is outdated. */
    private boolean isBelowItsBest(Entry known, long position) {
        Long best = known.position();
        Long leading = leader == null ? null : check.position(leader);
        return best != null && position < best && (leading == null || leading >= best);
    }

    /** A member that was renamed in the configuration keeps its entry. */
    private Entry known(ObservedMember member) {
        return before.members().stream()
                .filter(entry -> entry.member().equals(member.name())
                        || (state.member(entry.member()) == null
                                && entry.identity() != null
                                && entry.identity().equals(member.identity())))
                .max(Comparator.comparing(entry -> entry.member().equals(member.name())))
                .map(entry -> entry.named(member.name()))
                .orElseGet(() -> Entry.unknown(member.name()));
    }

    private boolean hasJoined(ObservedMember member) {
        return leader != null
                && member.up()
                && member.signals().isTrue(Signal.HEARS_LEADER)
                && check.responding().stream().filter(DataCheck::leads).count() == 1
                && !DataCheck.differ(DataCheck.cluster(member), DataCheck.cluster(leader));
    }

    /** Returns the number of votes. */
    private int assignRoles() {
        List<Peer> list = memberList();
        if (list == null) {
            entries.replaceAll((name, entry) ->
                    entry.with(state.membership().voters().contains(name) ? Role.VOTER : Role.LEARNER));
            return state.membership().votes();
        }
        List<Entry> unassigned = new ArrayList<>(entries.values());
        entries.replaceAll((name, entry) -> entry.with(Role.NONE));
        List<Peer> unmatched = new ArrayList<>();
        for (Peer listed : list) {
            Peer peer = withKnownName(listed, list);
            only(unassigned, entry -> peer.id().equals(entry.identity()))
                    .ifPresentOrElse(entry -> assign(entry, peer, unassigned), () -> unmatched.add(peer));
        }
        for (Peer peer : unmatched) {
            Entry entry = only(unassigned, each -> isProbably(each, peer)).orElseGet(() -> unwatched(peer));
            assign(entry, peer, unassigned);
        }
        return (int) list.stream().filter(peer -> !peer.learner()).count();
    }

    /** The list can have a member under its id, because the cluster has forgotten its name. */
    private Peer withKnownName(Peer peer, List<Peer> list) {
        return entries.values().stream()
                .filter(entry -> peer.id().equals(entry.id()))
                .flatMap(entry -> Stream.ofNullable(entry.identity()))
                .filter(name -> list.stream().noneMatch(other -> other.id().equals(name)))
                .findFirst()
                .map(name -> new Peer(name, name, peer.learner(), peer.peerUrl()))
                .orElse(peer);
    }

    /** Where an external store elects the leader, the list shows who runs, and not who belongs. */
    private @Nullable List<Peer> memberList() {
        if (state.topology() == Topology.EXTERNAL) {
            return null;
        }
        return (leader != null ? Stream.of(leader) : check.responding().stream())
                .filter(member -> !check.of(member).isOther())
                .flatMap(member -> Stream.ofNullable(member.status().members()))
                .max(Comparator.comparingInt(List::size))
                .orElse(null);
    }

    /** For a member that has not responded under this id: it is down, or was added and has not started. */
    private boolean isProbably(Entry entry, Peer peer) {
        ObservedMember member = Objects.requireNonNull(state.member(entry.member()));
        URI scraped = member.config().metrics();
        if (member.up() && member.identity() != null && check.of(member) == Result.DATA) {
            return false;
        }
        return peer.name().equals(entry.member())
                || peer.name().equals(entry.name())
                || (peer.peerUrl() != null && peer.peerUrl().equals(entry.address()))
                || (entry.identity() == null
                        && peer.peerUrl() != null
                        && scraped != null
                        && Objects.equals(UrlHost.host(scraped), UrlHost.host(URI.create(peer.peerUrl()))));
    }

    private Entry unwatched(Peer peer) {
        String name = peer.started() && !entries.containsKey(peer.name()) ? peer.name() : peer.id();
        return Entry.unknown(entries.containsKey(name) ? "id-" + name : name);
    }

    private void assign(Entry entry, Peer peer, List<Entry> unassigned) {
        unassigned.remove(entry);
        entries.put(
                entry.member(),
                new Entry(
                        entry.member(),
                        peer.learner() ? Role.LEARNER : Role.VOTER,
                        peer.id(),
                        peer.started() ? peer.name() : entry.name(),
                        peer.id().equals(entry.identity()) ? entry.id() : null,
                        first(peer.peerUrl(), entry.address()),
                        entry.url(),
                        entry.cluster(),
                        entry.position(),
                        entry.seenAt(),
                        movedFrom(entry, peer)));
    }

    private @Nullable String movedFrom(Entry entry, Peer peer) {
        ObservedMember member = state.member(entry.member());
        return member != null && !member.up() && peer.started() && DataCheck.differ(entry.address(), peer.peerUrl())
                ? Sight.scrapedOrigin(member)
                : entry.movedFrom();
    }

    private static Optional<Entry> only(List<Entry> entries, Predicate<Entry> filter) {
        List<Entry> matches = entries.stream().filter(filter).toList();
        return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
    }

    private static @Nullable String first(@Nullable String preferred, @Nullable String otherwise) {
        return preferred != null ? preferred : otherwise;
    }
}
