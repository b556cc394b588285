package io.quorumwatch.state.history;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.LinkState;
import io.quorumwatch.state.picture.PeerLinks;
import io.quorumwatch.state.picture.Picture;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The latest {@link ClusterState}, with the history of its members and links. Bounded by the members, pure and not thread-safe. */
public final class ClusterHistory {

    /** The signals whose change can alter a diagnosis at once. The others may move with every scrape. */
    private static final List<Signal> SIGNIFICANT = List.of(
            Signal.LEADS,
            Signal.IN_GROUP,
            Signal.BONDS,
            Signal.COMMITTEE_SIZE,
            Signal.ATTESTATION_EXPIRY,
            Signal.CLIENTS_REGISTERED);

    private final Map<String, MemberHistory> members = new LinkedHashMap<>();

    /** Members stay removed until they respond: another one soon takes their place, and restores the member count. */
    private final Set<MemberHistory> removed = new HashSet<>();

    private List<MemberHistory> group = List.of();
    private List<LinkHistory> links = List.of();
    private WatchPlan plan;
    private ClusterState state;
    private Instant observedAt = Instant.MIN;

    public ClusterHistory(WatchPlan plan) {
        this.plan = plan;
        state = ClusterState.initial(plan);
        updateMembers();
    }

    /** Applies another plan. Members with an unchanged configuration keep their history. */
    public void reconfigure(WatchPlan changed) {
        plan = changed;
        state = state.withPlan(changed);
        updateMembers();
    }

    private void updateMembers() {
        Map<String, MemberHistory> before = Map.copyOf(members);
        members.clear();
        for (ObservedMember member : state.members()) {
            MemberHistory known = before.get(member.name());
            boolean same = known != null && known.observed().config().isSameMember(member.config());
            members.put(member.name(), same ? known : new MemberHistory(member));
        }
        removed.retainAll(members.values());
        List<MemberHistory> previous = group;
        group = members.values().stream()
                .filter(member -> state.membership().group().contains(member.name()))
                .toList();
        if (!plan.catalogue().has("directed-links")) {
            links = List.of();
        } else if (links.isEmpty() || !group.equals(previous)) {
            links = LinkHistory.among(group);
        }
    }

    /**
     * Records the state after a scrape, and returns whether the scrape showed something new.
     *
     * @param partitioned whether a partition is pending or firing
     */
    public boolean accept(ClusterState next, boolean partitioned) {
        MemberReading reading = next.reading();
        Membership membership = state.membership();
        observedAt = reading.answeredAt();
        // During a reload, the state can have an older or newer plan.
        state = next.withPlan(plan);
        boolean changed = !membership.equals(state.membership());
        if (changed) {
            updateMembers();
        }
        MemberHistory member = members.get(reading.member());
        ObservedMember observed = state.member(reading.member());
        if (member == null || observed == null || observed.latest() == null) {
            return changed;
        }
        changed |= differs(member.observed().latest(), reading);
        member.accept(next, observed);
        if (group.contains(member)) {
            if (reading.seen()) {
                long known = group.stream()
                        .filter(peer -> peer.observed().participation().firstInGroupAt() != null)
                        .count();
                member.compare(next, known, partitioned);
            }
            group.forEach(this::trackOutage);
            member.classifyInterruption(reading, plan.catalogue().topology() != Topology.MESH);
            if (changed) {
                links.forEach(link -> link.update(picture().links(), observedAt));
            }
        }
        return changed;
    }

    private static boolean differs(@Nullable MemberReading before, MemberReading after) {
        return before == null
                || after.restarted()
                || before.failure() != after.failure()
                || before.reachesNobody() != after.reachesNobody()
                || !before.links().equals(after.links())
                || !Objects.equals(before.identity(), after.identity())
                || !Objects.equals(before.group(), after.group())
                || !Objects.equals(before.network(), after.network())
                || SIGNIFICANT.stream()
                        .anyMatch(signal -> Double.compare(
                                        before.signals().get(signal),
                                        after.signals().get(signal))
                                != 0);
    }

    private void trackOutage(MemberHistory member) {
        if (member.outage().since() == null) {
            removed.remove(member);
            return;
        }
        PeerLinks peers = picture().links().peersOf(member.name());
        member.outage().accept(peers, observedAt);
        if (peers.allLost() && Objects.equals(isRemoved(member), true)) {
            removed.add(member);
        }
    }

    /**
     * Whether the cluster has removed a member that does not respond; null if that is unknown. Without a member list from a probe, a leader
     * that is linked to as many peers as it counts does not count the member that it lacks.
     */
    public @Nullable Boolean isRemoved(MemberHistory history) {
        boolean unlisted = state.membership().removed().contains(history.name());
        if (unlisted || !plan.catalogue().has("membership-list")) {
            return unlisted;
        }
        ObservedMember member = history.observed();
        List<String> names = leaders();
        List<ObservedMember> leaders = state.members().stream()
                .filter(peer -> names.contains(peer.name()) && !peer.name().equals(member.name()))
                .toList();
        List<MemberStatus.Peer> listed =
                leaders.size() == 1 ? leaders.get(0).status().members() : null;
        String id = member.identity();
        if (removed.contains(history)
                || (listed != null
                        && id != null
                        && listed.stream().noneMatch(peer -> peer.id().equals(id)))) {
            return true;
        }
        // The ids in the leader's metrics change before its list is probed again, but may also omit a stopped member.
        List<String> known = leaders.size() == 1 ? leaders.get(0).status().knownIds() : List.of();
        boolean omitted = id != null && !known.isEmpty() && !known.contains(id);
        if (!omitted && leaders.stream().allMatch(leader -> leader.current(Signal.COMMITTEE_SIZE) >= group.size())) {
            // Without a leader, the member has to be started in any case.
            return false;
        }
        // A member that never responded has no id, so any link may lead to it.
        boolean proven =
                member.lastSuccess() != null && leaders.stream().allMatch(leader -> countsOnlyOthers(leader, member));
        return proven ? true : null;
    }

    private boolean countsOnlyOthers(ObservedMember leader, ObservedMember member) {
        double size = leader.current(Signal.COMMITTEE_SIZE);
        return (size == 1 || leader.current(Signal.BONDS) + 1 == size)
                && picture().links().reported(leader.name(), member.name()) != LinkState.UP;
    }

    public WatchPlan plan() {
        return plan;
    }

    public ClusterState state() {
        return state;
    }

    /** In configuration order. */
    public Collection<MemberHistory> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    /** The members of the consensus group. The same list is returned until the members or the membership change. */
    public List<MemberHistory> group() {
        return group;
    }

    /** The links within the group; none unless a member's link is up exactly while it receives from the peer. */
    public List<LinkHistory> links() {
        return links;
    }

    /** The picture at the time of the latest scrape. */
    public Picture picture() {
        return state.picture(observedAt);
    }

    /** The leaders at the time of the latest scrape. */
    public List<String> leaders() {
        return picture().leadership().leaders();
    }
}
