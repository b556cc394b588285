package io.quorumwatch.state;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which members form the consensus group and which of them vote. The cluster's own member list takes precedence, then the
 * {@code committee-size} parameter, then the configured members plus any others that their metrics reveal.
 *
 * @param group the configured members that replicate the log, without duplicates
 * @param voters those of the group that vote
 * @param duplicates for each member that reports the id of another configured member, that member
 * @param size the size of the group, including members that are not configured
 * @param votes the number of voters, including members that are not configured
 * @param unconfirmed how many of the votes are known only from metrics, and may belong to learners
 * @param listed whether the cluster's own member list is known
 * @param majority the number of votes that a quorum needs
 * @param removed the configured members that do not respond and that the cluster no longer lists, sorted
 * @param unwatched the listed voters that have started and that no configured member stands for
 */
public record Membership(
        Set<String> group,
        Set<String> voters,
        Map<String, String> duplicates,
        int size,
        int votes,
        int unconfirmed,
        boolean listed,
        int majority,
        List<String> removed,
        List<MemberStatus.Peer> unwatched) {

    /** The capability of a system whose members each read their list from their own configuration. */
    public static final String CONFIGURED_LISTS = "configured-member-list";

    public Membership {
        group = Set.copyOf(group);
        voters = Set.copyOf(voters);
        duplicates = Map.copyOf(duplicates);
        removed = List.copyOf(removed);
        unwatched = List.copyOf(unwatched);
    }

    static Membership of(WatchPlan plan, List<ObservedMember> members, int unwatchedPeers) {
        Map<String, String> duplicates = findDuplicates(plan, members);
        List<ObservedMember> distinct = distinct(members, duplicates);
        MemberStatus report = bestReport(distinct);
        return report.members() == null
                ? fromMetrics(plan, distinct, duplicates, report.knownIds(), unwatchedPeers)
                : fromList(plan, distinct, duplicates, report.members());
    }

    /** The member list that this membership of these members follows; null without one. */
    @Nullable
    List<MemberStatus.Peer> listAmong(List<ObservedMember> members) {
        return listed ? bestReport(distinct(members, duplicates)).members() : null;
    }

    private static List<ObservedMember> distinct(List<ObservedMember> members, Map<String, String> duplicates) {
        return members.stream()
                .filter(member -> !duplicates.containsKey(member.name()))
                .toList();
    }

    /** Whether a reading changed any input of {@link #of}. */
    static boolean isAffected(ObservedMember before, ObservedMember after) {
        return before.up() != after.up()
                || before.loadBalanced() != after.loadBalanced()
                || before.signals().isTrue(Signal.LEARNER) != after.signals().isTrue(Signal.LEARNER)
                || before.signals().isTrue(Signal.LEADS) != after.signals().isTrue(Signal.LEADS)
                || Double.compare(
                                before.signals().get(Topology.ELECTED_EXTERNALLY),
                                after.signals().get(Topology.ELECTED_EXTERNALLY))
                        != 0
                || !ReportedPeers.areUnchanged(before.signals(), after.signals())
                || !Objects.equals(before.identity(), after.identity())
                || !Objects.equals(before.status().members(), after.status().members())
                || !before.status().knownIds().equals(after.status().knownIds());
    }

    static List<String> reportedIds(MemberStatus status) {
        return status.members() == null
                ? status.knownIds()
                : status.members().stream().map(MemberStatus.Peer::id).toList();
    }

    private static Map<String, String> findDuplicates(WatchPlan plan, List<ObservedMember> members) {
        List<ObservedMember> preferredFirst = new ArrayList<>(members);
        preferredFirst.sort(Comparator.comparing(ObservedMember::loadBalanced)
                .thenComparing(member -> !plan.inCommittee(member.name()))
                .thenComparing(member -> !member.up()));
        Map<String, String> namesById = new HashMap<>();
        Map<String, String> duplicates = new HashMap<>();
        for (ObservedMember member : preferredFirst) {
            String id = member.identity();
            String original = id == null ? null : namesById.putIfAbsent(id, member.name());
            if (original != null) {
                duplicates.put(member.name(), original);
            }
        }
        return duplicates;
    }

    /** Prefers the report that covers the most responding members, so that a member of another cluster cannot redefine this one. */
    private static MemberStatus bestReport(List<ObservedMember> members) {
        Set<String> responding = members.stream()
                .filter(ObservedMember::up)
                .map(ObservedMember::identity)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        return members.stream()
                .filter(member -> !reportedIds(member.status()).isEmpty())
                .max(Comparator.comparing(ObservedMember::up)
                        // When none responds, the last one to stop had the latest list.
                        .thenComparing(member -> Objects.requireNonNullElse(member.failingSince(), Instant.MIN))
                        .thenComparingLong(member -> reportedIds(member.status()).stream()
                                .filter(responding::contains)
                                .count())
                        .thenComparing(member -> member.status().members() != null)
                        .thenComparing(member -> member.signals().isTrue(Signal.LEADS))
                        .thenComparingInt(member -> reportedIds(member.status()).size()))
                .map(ObservedMember::status)
                .orElse(MemberStatus.NONE);
    }

    private static Membership fromList(
            WatchPlan plan,
            List<ObservedMember> members,
            Map<String, String> duplicates,
            List<MemberStatus.Peer> list) {
        Set<String> voterIds = list.stream()
                .filter(peer -> !peer.learner())
                .map(MemberStatus.Peer::id)
                .collect(Collectors.toSet());
        Set<String> voters = names(members, member -> voterIds.contains(member.identity()));
        // A member that never responded has no id. It is taken for one of the voters that are still unaccounted for.
        for (ObservedMember member : members) {
            if (member.identity() == null && plan.inCommittee(member.name()) && voters.size() < voterIds.size()) {
                voters.add(member.name());
            }
        }
        Set<String> group = names(members, member -> plan.inCommittee(member.name()) || voters.contains(member.name()));
        int missing = voterIds.size() - voters.size();
        // Where an external store elects the leader, the list shows who runs, not who belongs.
        Set<String> removed = names(
                members,
                member -> plan.catalogue().topology() != Topology.EXTERNAL
                        && group.contains(member.name())
                        && !member.up()
                        && member.identity() != null
                        && list.stream()
                                .noneMatch(peer -> peer.id().equals(member.identity())
                                        || peer.name().equals(member.name())));
        List<MemberStatus.Peer> unwatched = list.stream()
                .filter(peer -> !peer.learner() && peer.started() && !voters.contains(peer.name()))
                .filter(peer -> members.stream().noneMatch(member -> peer.id().equals(member.identity())))
                .toList();
        return new Membership(
                group,
                voters,
                duplicates,
                group.size() + missing,
                voterIds.size(),
                0,
                true,
                quorum(plan, members, voterIds.size()),
                removed.stream().sorted().toList(),
                // More candidates than missing voters: some are members that have never responded.
                unwatched.size() > missing ? List.of() : unwatched);
    }

    private static Membership fromMetrics(
            WatchPlan plan,
            List<ObservedMember> members,
            Map<String, String> duplicates,
            List<String> knownIds,
            int unwatchedPeers) {
        Set<String> group = names(members, member -> plan.inCommittee(member.name()));
        Set<String> voters = names(
                members,
                member -> group.contains(member.name()) && !member.signals().isTrue(Signal.LEARNER));
        int size = plan.terms().committeeSize();
        int unconfirmed = 0;
        if (!plan.saysCommitteeSize()) {
            int neverSeen = names(members, member -> group.contains(member.name()) && member.lastSuccess() == null)
                    .size();
            int linked = group.size() + Math.max(0, unwatchedPeers - neverSeen);
            int nonVoters = names(
                            members,
                            member -> !group.contains(member.name())
                                    && (member.identity() == null || knownIds.contains(member.identity())))
                    .size();
            unconfirmed = Math.max(0, knownIds.size() - nonVoters - linked);
            // Without ids, a duplicate address is assumed to have been meant for another member.
            size = knownIds.isEmpty() ? Math.max(size, linked) : linked + unconfirmed;
            size = Math.max(size, ReportedPeers.highest(members, ReportedPeers.LEAST_SIZE));
        }
        // The committee-size parameter may or may not include learners.
        int votes = Math.min(size, voters.size() + Math.max(0, size - group.size()));
        return new Membership(
                group,
                voters,
                duplicates,
                size,
                votes,
                unconfirmed,
                false,
                quorum(plan, members, votes),
                List.of(),
                List.of());
    }

    private static int quorum(WatchPlan plan, List<ObservedMember> members, int votes) {
        return plan.catalogue()
                .topology()
                .of(members.stream().map(ObservedMember::signals))
                .quorumOf(votes);
    }

    private static Set<String> names(List<ObservedMember> members, Predicate<ObservedMember> filter) {
        return members.stream().filter(filter).map(ObservedMember::name).collect(Collectors.toCollection(HashSet::new));
    }
}
