package io.quorumwatch.profile.etcd;

import io.quorumwatch.profile.etcd.HeartbeatRate.Shortfall;
import io.quorumwatch.state.link.UnheardPeers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Assigns the shortfalls of one window to links. Members are named by their ids, and a link is the set of its ends. */
final class HeartbeatFindings {

    private final Map<String, HeartbeatReceiver> members;
    private final Map<String, Shortfall> shortfalls;
    private final Set<Set<String>> silent;
    private final Map<String, Integer> unassigned = new HashMap<>();
    private final boolean complete;

    /**
     * The default rate also finds a link that was cut before the agent started. A longer read timeout lowers the rate too, so that needs a
     * member that has the full rate, and shortfalls that fit links.
     *
     * @param slowed whether the cluster is known to use a longer read timeout
     */
    HeartbeatFindings(Map<String, HeartbeatReceiver> members, Map<String, Shortfall> shortfalls, boolean slowed) {
        this.members = members;
        this.shortfalls = shortfalls;
        boolean byDefault = !slowed
                && shortfalls.values().stream().allMatch(each -> each.byDefault() != null)
                && members.keySet().stream().anyMatch(this::hearsAll);
        Set<Set<String>> links = byDefault ? assign(each -> Objects.requireNonNull(each.byDefault())) : null;
        complete = links != null;
        links = links == null ? assign(Shortfall::byOwn) : links;
        silent = links == null ? Set.of() : links;
        if (links == null) {
            unassigned.putAll(unexplained(Shortfall::byOwn));
        }
    }

    /** Whether every link is known either to work or to be missing. */
    boolean areComplete() {
        return complete;
    }

    /** Whether neither end has restarted since, and no Raft message has crossed the link. */
    boolean isSilent(HeartbeatReceiver member, HeartbeatReceiver peer) {
        return covers(member)
                && covers(peer)
                && silent.contains(Set.of(member.id, peer.id))
                && !carriesMessages(member.id, peer.id);
    }

    /** Whether the member's gauge was zero throughout a window in which both ends heard all their peers. */
    boolean hasStaleGauge(HeartbeatReceiver member, HeartbeatReceiver peer) {
        return covers(member)
                && covers(peer)
                && hearsAll(member.id)
                && hearsAll(peer.id)
                && member.gaugeIsZeroSince(peer.id, shortfall(member.id).from())
                && member.gaugeIsZeroSince(peer.id, shortfall(peer.id).from());
    }

    UnheardPeers of(HeartbeatReceiver member, List<HeartbeatReceiver> peers) {
        int count = covers(member) ? unassigned.getOrDefault(member.id, 0) : 0;
        return new UnheardPeers(
                peers.stream()
                        .filter(peer -> isSilent(member, peer))
                        .map(peer -> peer.name)
                        .toList(),
                count,
                peers.stream()
                        .filter(peer -> count > 0 && covers(peer) && !carriesMessages(member.id, peer.id))
                        .map(peer -> peer.name)
                        .toList());
    }

    private boolean covers(HeartbeatReceiver member) {
        return member.equals(members.get(member.id));
    }

    private boolean hearsAll(String member) {
        return Objects.equals(shortfall(member).byDefault(), 0);
    }

    /** Returns the silent links, including those that are already known to be down; null if a shortfall remains. */
    private @Nullable Set<Set<String>> assign(ToIntFunction<Shortfall> count) {
        Set<Set<String>> links = new HashSet<>();
        for (String one : members.keySet()) {
            for (String other : members.keySet()) {
                if (!one.equals(other)
                        && isDown(one, other)
                        && Math.min(count.applyAsInt(shortfall(one)), count.applyAsInt(shortfall(other))) > 0) {
                    links.add(Set.of(one, other));
                }
            }
        }
        Map<String, Integer> left = unexplained(count);
        while (!left.isEmpty()) {
            String member = left.keySet().stream()
                    .filter(each -> isForced(each, left, links))
                    .sorted()
                    .findFirst()
                    .orElse(null);
            if (member == null) {
                return null;
            }
            for (String peer : candidates(member, left, links)) {
                links.add(Set.of(member, peer));
                left.computeIfPresent(peer, (key, lacking) -> lacking > 1 ? lacking - 1 : null);
            }
            left.remove(member);
        }
        return links;
    }

    /** The positive shortfalls beyond the links that are already known to be down. */
    private Map<String, Integer> unexplained(ToIntFunction<Shortfall> count) {
        Map<String, Integer> left = new HashMap<>();
        members.forEach((id, member) -> {
            int down =
                    (int) member.peers.stream().filter(peer -> isDown(id, peer)).count();
            int lacking = count.applyAsInt(shortfall(id)) - down;
            if (lacking > 0) {
                left.put(id, lacking);
            }
        });
        return left;
    }

    private boolean isForced(String member, Map<String, Integer> left, Set<Set<String>> assigned) {
        List<String> candidates = candidates(member, left, assigned);
        return candidates.size() == left.getOrDefault(member, 0)
                && members.keySet().containsAll(candidates);
    }

    /** A cut silences both ends, so the other end lacks a peer too, or is not scraped. */
    private List<String> candidates(String member, Map<String, Integer> left, Set<Set<String>> assigned) {
        return Objects.requireNonNull(members.get(member)).peers.stream()
                .filter(peer -> left.containsKey(peer) || !members.containsKey(peer))
                .filter(peer -> !isDown(member, peer) && !carriesMessages(member, peer))
                .filter(peer -> !assigned.contains(Set.of(member, peer)))
                .toList();
    }

    private boolean isDown(String one, String other) {
        return lacksLink(one, other) || lacksLink(other, one);
    }

    private boolean lacksLink(String member, String peer) {
        HeartbeatReceiver receiver = members.get(member);
        return receiver != null && !receiver.linked.contains(peer);
    }

    /** Without a stream, etcd still sends Raft messages over separate requests. */
    private boolean carriesMessages(String one, String other) {
        return hasMessage(one, other) || hasMessage(other, one);
    }

    private boolean hasMessage(String member, String sender) {
        HeartbeatReceiver receiver = members.get(member);
        return receiver != null
                && receiver.hasMessageSince(sender, shortfall(member).from());
    }

    private Shortfall shortfall(String member) {
        return Objects.requireNonNull(shortfalls.get(member));
    }
}
