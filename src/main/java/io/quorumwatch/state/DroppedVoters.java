package io.quorumwatch.state;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.DroppedVoter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The voters that one change of the member list has dropped, if they were a majority of it. Their data may still have the earlier list, under
 * which they can elect a leader. Separate removals never add up, because a majority has stored each of them. Immutable.
 *
 * <p>Two removals between consecutive reads of the list look like one change. Patroni is exempt, because its nodes do not vote. The change raises
 * no alert, but an open incident withdraws its step to start these voters. The cluster's record keeps them across a restart of the agent.
 */
public final class DroppedVoters {

    /** The cause under which an incident keeps such a member stopped. */
    public static final String CAUSE = "voter-dropped";

    static final DroppedVoters NONE = new DroppedVoters(List.of(), Map.of(), Set.of(), false);

    private final List<Peer> list;

    /** How each member was last listed, by its configured name. */
    private final Map<String, Peer> entries;

    private final Set<String> dropped;

    /** The list of an empty leader holds nobody back, because those that it lacks have the data. */
    private final boolean ofEmptyLeader;

    private DroppedVoters(List<Peer> list, Map<String, Peer> entries, Set<String> dropped, boolean ofEmptyLeader) {
        this.list = list;
        this.entries = entries;
        this.dropped = dropped;
        this.ofEmptyLeader = ofEmptyLeader;
    }

    /** Continues from what an earlier agent has {@linkplain #toStore stored}. */
    static DroppedVoters restored(List<DroppedVoter> stored) {
        Map<String, Peer> entries = new HashMap<>();
        Set<String> names = new HashSet<>();
        for (DroppedVoter each : stored) {
            names.add(each.member());
            if (!each.id().isEmpty()) {
                entries.put(
                        each.member(),
                        new Peer(each.id(), each.member(), false, each.peerUrl().isEmpty() ? null : each.peerUrl()));
            }
        }
        return new DroppedVoters(List.of(), entries, names, false);
    }

    /** What to keep for the next agent. */
    public List<DroppedVoter> toStore() {
        return dropped.stream()
                .filter(this::contains)
                .sorted()
                .map(name -> Optional.ofNullable(entries.get(name))
                        .map(entry ->
                                new DroppedVoter(name, entry.id(), Objects.requireNonNullElse(entry.peerUrl(), "")))
                        .orElseGet(() -> new DroppedVoter(name, "", "")))
                .toList();
    }

    /** Whether the member is one of them, and has not been listed since. */
    public boolean contains(String member) {
        return !ofEmptyLeader && dropped.contains(member);
    }

    /** Whether this agent has seen the member in a list, and so would know if it had been dropped. */
    public boolean wasListed(String member) {
        return entries.containsKey(member);
    }

    /** Whether the latest list shows that the member is not one of them, whatever an earlier agent has seen. */
    public boolean clears(String member) {
        return ofEmptyLeader || has(list, entries.get(member));
    }

    /** Whether it has started a cluster without the data that another member has. */
    static boolean isEmptyLeader(ObservedMember member) {
        return member.signals().isTrue(Signal.LEADS) && member.isAlone();
    }

    /** Only a leader changes the list, because any other member may report an outdated one. */
    DroppedVoters with(List<ObservedMember> members, Membership membership) {
        List<Peer> next = membership.listAmong(members);
        if (next == null || next.isEmpty() || !((list.isEmpty() && dropped.isEmpty()) || isOfLeader(next, members))) {
            return this;
        }
        Map<String, Peer> known = new HashMap<>(entries);
        known.keySet().retainAll(dropped);
        for (ObservedMember member : members) {
            entryOf(member, next)
                    .or(() -> Optional.ofNullable(entries.get(member.name())))
                    .or(() -> entryOf(member, list))
                    .ifPresent(entry -> known.put(member.name(), entry));
        }
        Set<String> names = new HashSet<>(dropped);
        List<Peer> gone = droppedMajority(next);
        // A member that has never responded may be any voter that no other member stands for.
        boolean anyUnmatched = !known.values().containsAll(gone);
        for (String name : membership.group()) {
            Peer entry = known.get(name);
            if (entry == null ? anyUnmatched && !membership.voters().contains(name) : gone.contains(entry)) {
                names.add(name);
            }
        }
        names.removeIf(name -> has(next, known.get(name)));
        boolean empty = members.stream()
                .anyMatch(member ->
                        isEmptyLeader(member) && next.equals(member.status().members()));
        return new DroppedVoters(next, known, names, empty);
    }

    /** The voters that the next list lacks; none unless they are a majority. */
    private List<Peer> droppedMajority(List<Peer> next) {
        List<Peer> voters = list.stream().filter(peer -> !peer.learner()).toList();
        List<Peer> gone = voters.stream().filter(voter -> !has(next, voter)).toList();
        return gone.size() > voters.size() / 2 ? gone : List.of();
    }

    private static boolean isOfLeader(List<Peer> list, List<ObservedMember> members) {
        return members.stream()
                .anyMatch(member -> member.current(Signal.LEADS) > 0
                        && list.equals(member.status().members()));
    }

    private static Optional<Peer> entryOf(ObservedMember member, List<Peer> list) {
        return list.stream()
                .filter(peer -> peer.id().equals(member.identity()))
                .findFirst()
                .or(() -> list.stream()
                        .filter(peer -> peer.name().equals(member.name()))
                        .findFirst());
    }

    /** A member that is added again can have a new id, and has no name until it starts. */
    private static boolean has(List<Peer> list, @Nullable Peer entry) {
        return entry != null
                && list.stream()
                        .anyMatch(peer -> peer.id().equals(entry.id())
                                || (peer.peerUrl() != null && peer.peerUrl().equals(entry.peerUrl())));
    }
}
