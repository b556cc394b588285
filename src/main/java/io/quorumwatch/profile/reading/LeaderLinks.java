package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives links for a system whose followers connect to the leader only: two members are connected while both follow the same leader. The
 * rules and diagnoses for a mesh then apply unchanged.
 *
 * <p>An election is no loss of links. A member is disconnected if it stays without the leader that others follow, if that leader reports it
 * as unhealthy, or if a running majority cannot elect one.
 */
final class LeaderLinks {

    private static final Duration MIN_SETTLING = Duration.ofSeconds(2);
    private static final Duration MIN_ELECTION = Duration.ofSeconds(6);

    private final Map<String, Follower> members;
    private final UnaryOperator<String> idOf;
    private final Topology topology;

    /** How long scrapes may disagree about a change that has already happened. */
    private final Duration settling;

    /** How long the leader's count of followers may still include one that has stopped. */
    private final Duration countLag;

    private final Duration longestElection;
    private @Nullable Instant electingSince;

    /** {@code members} is a view that the caller keeps current. {@code maxAge} is how old the leader's count of followers may be. */
    LeaderLinks(
            Map<String, Follower> members,
            UnaryOperator<String> idOf,
            Topology topology,
            ClusterTerms terms,
            Duration maxAge) {
        this.members = members;
        this.idOf = idOf;
        this.topology = topology;
        settling = Collections.max(List.of(MIN_SETTLING, terms.pollEvery().multipliedBy(2)));
        countLag = settling.plus(maxAge);
        longestElection = Collections.max(
                        List.of(MIN_ELECTION, terms.electionTimeout().multipliedBy(2)))
                .plus(settling);
    }

    /** The member that took over last among those that respond and claim to lead; null if there is none. */
    @Nullable
    Follower leader(Instant now) {
        return members.values().stream()
                .filter(member -> member.isPresent(now.minus(settling)) && member.signals.isTrue(Signal.LEADS))
                .max(Comparator.comparing(member -> member.tookOver))
                .orElse(null);
    }

    /**
     * Returns the links of a member that has just been scraped; null if it is unknown whether some follower has a leader.
     *
     * @param listed the cluster's member list, if known
     */
    @Nullable
    Map<String, Boolean> of(String scraped, @Nullable List<MemberStatus.Peer> listed, Instant now) {
        int voters = listed == null
                ? members.size()
                : (int) listed.stream().filter(peer -> !peer.learner()).count();
        Evaluation evaluation = new Evaluation(voters, listed, now);
        Map<String, Boolean> links = new HashMap<>();
        for (Map.Entry<String, Follower> member : members.entrySet()) {
            Boolean connected = evaluation.isConnected(member.getValue(), idOf.apply(member.getKey()));
            if (connected == null) {
                return null;
            }
            member.getValue().connected = connected;
            links.put(member.getKey(), connected);
        }
        boolean own = Objects.equals(links.remove(scraped), true);
        if (listed != null && listed.size() > members.size()) {
            Set<String> configured = members.keySet().stream().map(idOf).collect(Collectors.toSet());
            listed.stream()
                    .map(MemberStatus.Peer::id)
                    .filter(id -> !configured.contains(id))
                    .forEach(id -> links.putIfAbsent(id, evaluation.isUnwatchedConnected(id)));
        }
        links.replaceAll((peer, connected) -> own && connected);
        return links;
    }

    /** The cluster at one instant. */
    private final class Evaluation {

        private final Instant now;
        private final Instant tolerated;
        private final Topology actual = topology.of(members.values().stream().map(member -> member.signals));
        private final int quorum;
        private final @Nullable Follower leader;

        /** The responding members that have a leader, which includes a responding leader. */
        private final long led;

        private final @Nullable List<MemberStatus.Peer> listed;

        Evaluation(int votes, @Nullable List<MemberStatus.Peer> listed, Instant now) {
            this.listed = listed;
            this.now = now;
            quorum = actual.quorumOf(votes);
            tolerated = now.minus(settling);
            leader = leader(now);
            led = count(member -> member.signals.isTrue(Signal.HEARS_LEADER));
            boolean electing = led == 0 && count(voters()::contains) >= quorum;
            electingSince = Instants.since(electingSince, electing, now);
        }

        private long count(Predicate<Follower> filter) {
            return members.values().stream()
                    .filter(member -> member.isPresent(tolerated) && filter.test(member))
                    .count();
        }

        private PeerReport.@Nullable Cell health(String id) {
            return leader == null ? null : leader.report.healthy(id);
        }

        @Nullable
        Boolean isConnected(Follower member, String id) {
            if (!member.responds(tolerated)) {
                return isUnreachableConnected(member, health(id));
            }
            if (!member.isPresent(tolerated)) {
                return false;
            }
            PeerReport.Cell health = health(id);
            boolean detached = !member.equals(leader)
                    && (member.signals.isFalse(Signal.HEARS_LEADER)
                            || member.signals.isTrue(Signal.LEADS)
                            || (health != null && health.value() == 0));
            member.detachedSince = Instants.since(member.detachedSince, detached && led > 0, now);
            if (!detached) {
                return (member.signals.isTrue(Signal.HEARS_LEADER) || health != null) ? Boolean.TRUE : null;
            }
            if (member.detachedSince == null && actual == Topology.EXTERNAL) {
                // These members need no links to get a leader, so having none says nothing about the network.
                return true;
            }
            if (member.detachedSince == null) {
                return member.connected && (electingSince == null || now.isBefore(electingSince.plus(longestElection)));
            }
            if (leader == null) {
                // Followers give up a lost leader one after the other.
                return member.connected && now.isBefore(member.detachedSince.plus(longestElection));
            }
            return member.connected
                    && Instants.later(member.detachedSince, leader.tookOver).isAfter(tolerated);
        }

        private boolean isUnreachableConnected(Follower member, PeerReport.@Nullable Cell health) {
            Instant failingSince = member.failingSince;
            if (failingSince == null) {
                return member.connected;
            }
            // A report from before the port closed does not show that the process still runs.
            if (health != null && (!member.refused || health.asOf().isAfter(failingSince))) {
                return health.value() > 0 && (member.connected || health.asOf().isAfter(failingSince));
            }
            if (member.refused) {
                return isCountedAlthoughRefused(member);
            }
            if (leader == null) {
                return member.connected && led > 0;
            }
            double followers = leader.signals.get(Signal.FOLLOWERS);
            // A leader steps down without a quorum, so one that stays has followers that the agent does not reach.
            return Double.isNaN(followers) ? led < quorum : followers > seenFollowers();
        }

        /**
         * Whether the leader counts a follower that only this member can be, although its port is closed. Among several such members the
         * count cannot tell which, so it goes to those that had it before, and then to those that responded last.
         */
        private boolean isCountedAlthoughRefused(Follower member) {
            if (leader == null || !leader.signals.has(Signal.FOLLOWERS)) {
                return false;
            }
            List<Follower> voters = voters();
            long unwatched = listed == null
                    ? 0
                    : Math.max(
                            0, listed.stream().filter(peer -> !peer.learner()).count() - voters.size());
            long silent = voters.stream()
                    .filter(voter -> !voter.refused && !voter.responds(tolerated))
                    .count();
            long surplus = (long) leader.signals.get(Signal.FOLLOWERS) - seenFollowers() - silent - unwatched;
            return voters.stream()
                    .filter(voter -> voter.refused
                            && voter.failingSince != null
                            && now.isAfter(voter.failingSince.plus(countLag)))
                    .sorted(Comparator.comparing((Follower voter) -> voter.connected)
                            .thenComparing(voter -> Objects.requireNonNull(voter.failingSince))
                            .reversed())
                    .limit(Math.max(0, surplus))
                    .anyMatch(member::equals);
        }

        private long seenFollowers() {
            return voters().stream()
                    .filter(voter -> !voter.equals(leader)
                            && voter.isPresent(tolerated)
                            && voter.signals.isTrue(Signal.HEARS_LEADER))
                    .count();
        }

        /** A member that has never shown its id may be any voter. */
        private List<Follower> voters() {
            return members.entrySet().stream()
                    .filter(member -> listed == null
                            || idOf.apply(member.getKey()).equals(member.getKey())
                            || listed.stream()
                                    .anyMatch(
                                            peer -> !peer.learner() && peer.id().equals(idOf.apply(member.getKey()))))
                    .map(Map.Entry::getValue)
                    .toList();
        }

        boolean isUnwatchedConnected(String id) {
            PeerReport.Cell health = health(id);
            return health == null ? led > 0 : health.value() > 0;
        }
    }
}
