package io.quorumwatch.restart;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.member.Reachability;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts the voters that are certain to remain while one member restarts. Every doubt is resolved against the restart. */
final class RestartQuorum {

    private static final String LEARNER_ROLE = "learner";

    private final ClusterState state;
    private final MemberFitness fitness;
    private final Instant now;
    private final ObservedMember target;
    private final Membership membership;

    /** Voters and learners, each once. */
    private final List<ObservedMember> replicas;

    private final List<ObservedMember> voters;

    /** Computed on first use, because several checks need it and each voter's role takes a search of the verdicts. */
    private @Nullable List<ObservedMember> servingVoters;

    RestartQuorum(ClusterState state, RestartConditions conditions, ObservedMember target, Instant now) {
        this.state = state;
        fitness = new MemberFitness(state, conditions, target, now);
        this.now = now;
        this.target = target;
        membership = state.membership();
        replicas = state.members().stream()
                .filter(member -> membership.group().contains(member.name())
                        || (member.config().role().equals(LEARNER_ROLE)
                                && !membership.duplicates().containsKey(member.name())))
                .toList();
        voters = replicas.stream()
                .filter(member -> membership.voters().contains(member.name()))
                .toList();
    }

    MemberFitness fitness() {
        return fitness;
    }

    StopEvidence stopEvidence() {
        return new StopEvidence(state, this, target, now);
    }

    List<ObservedMember> replicas() {
        return replicas;
    }

    List<ObservedMember> voters() {
        return voters;
    }

    /** Whether the member votes, or the evidence that it does not is weak. */
    boolean mayVote(ObservedMember member) {
        boolean doubtful = membership.listed()
                ? member.identity() == null && membership.group().contains(member.name())
                : member.signals().isFalse(Signal.LEARNER);
        return membership.voters().contains(member.name()) || (doubtful && replicas.contains(member));
    }

    /** Whether another member than the target has no place on the member list, such as a client's pod that the selector matches. */
    boolean isUnlisted(ObservedMember member) {
        return membership.listed()
                && !member.equals(target)
                && !membership.voters().contains(member.name());
    }

    /** The number of votes, raised where metrics suggest more voters than the configuration does. */
    int votes() {
        if (membership.listed()) {
            return membership.votes();
        }
        int known = replicas.stream()
                .filter(ObservedMember::up)
                .mapToInt(member -> member.status().knownIds().size())
                .max()
                .orElse(0);
        int accountedFor = Math.max(replicas.size(), membership.votes() + replicas.size() - voters().size());
        boolean maybePromoted = mayVote(target) && !membership.voters().contains(target.name());
        return membership.votes()
                + Math.max(0, known - accountedFor)
                + (maybePromoted ? 1 : 0)
                + ReportedPeers.unknownPeers(state);
    }

    int majority() {
        return state.topology().quorumOf(votes());
    }

    /** The other voters that serve now. */
    List<ObservedMember> serving() {
        if (servingVoters == null) {
            servingVoters = voters.stream()
                    .filter(voter ->
                            !voter.equals(target) && fitness.participates(voter) && !fitness.failsClients(voter))
                    .toList();
        }
        return servingVoters;
    }

    /** The other voters that serve, and have not dropped out recently. */
    List<ObservedMember> reliable() {
        return serving().stream().filter(voter -> !fitness.isUnstable(voter)).toList();
    }

    /** The other voters that are not {@link #reliable()}. */
    List<ObservedMember> unreliable() {
        List<ObservedMember> reliable = reliable();
        return voters().stream()
                .filter(voter -> !voter.equals(target) && !reliable.contains(voter))
                .toList();
    }

    /** Whether the member is linked to enough voters to form a majority with them. */
    boolean isInMajority(ObservedMember member) {
        return linkCount(member) + 1 >= majority();
    }

    /** How many of {@link #serving()} certainly vote and are connected to a majority. */
    int remaining() {
        return connected(serving());
    }

    /** The other voters that follow or are the leader and keep up, even if they reject their clients. */
    List<ObservedMember> replicating() {
        return voters().stream()
                .filter(voter -> !voter.equals(target) && fitness.participates(voter))
                .filter(voter -> !fitness.isBehind(voter))
                .toList();
    }

    /** How many of these voters certainly vote and are connected to a majority among them. */
    int connected(List<ObservedMember> staying) {
        int linksNeeded = majority() - 1;
        long connected = staying.stream()
                .filter(voter ->
                        linksWithin(voter, staying) - SilentFollowerLinks.doubted(voter, staying) >= linksNeeded)
                .count();
        // If committee-size is lower than the number of apparent voters, some of them are learners.
        int hiddenLearners = Math.max(0, voters().size() - membership.votes());
        return (int) Math.max(0, connected - hiddenLearners);
    }

    /** A lower bound of the voter's links to the given members. A link that names no peer is assumed to lead elsewhere if it can. */
    private double linksWithin(ObservedMember voter, List<ObservedMember> members) {
        long named = members.stream()
                .filter(peer -> Objects.equals(voter.linkTo(peer), true))
                .count();
        long elsewhere = replicas.stream()
                .filter(peer -> !members.contains(peer) && mayBeLinked(voter, peer))
                .filter(peer -> Objects.equals(voter.linkTo(peer), true)
                        || peer.reachability(now) != Reachability.REFUSED
                        || isHiddenTarget(peer))
                .count();
        long possible =
                members.stream().filter(peer -> mayBeLinked(voter, peer)).count();
        int unwatched = Math.max(0, membership.size() - membership.group().size());
        return Math.max((double) named, Math.min((double) possible, linkCount(voter) - (double) elsewhere - unwatched));
    }

    private boolean isHiddenTarget(ObservedMember member) {
        return member.equals(target)
                && state.picture(now).presence(member.name()).mayBeLinked();
    }

    static boolean mayBeLinked(ObservedMember member, ObservedMember peer) {
        return !member.equals(peer) && !Objects.equals(member.linkTo(peer), false);
    }

    /** {@code NaN}, which fails every comparison, if the member does not report its links. */
    static double linkCount(ObservedMember member) {
        return member.links().isEmpty()
                ? member.signals().get(Signal.BONDS)
                : Collections.frequency(member.links().values(), true);
    }

    /** Whether a stable majority stays during a repair. It must serve, unless the cluster already rejects its clients. */
    boolean keepsMajorityForRepair() {
        if (state.leaders(now).size() != 1) {
            return false;
        }
        if (state.service(now).fails()) {
            List<ObservedMember> stable = replicating().stream()
                    .filter(voter -> !now.isBefore(state.stability(voter.name()).unstableUntil()))
                    .toList();
            return connected(stable) >= majority();
        }
        boolean mayFlap =
                (fitness.isUnstable(target) || !target.up()) && now.isBefore(fitness.targetFailureConfirmedAt());
        return !mayFlap && new Providers(state, now).consensusWorks() && connected(reliable()) >= majority();
    }
}
