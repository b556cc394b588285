package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.Service.Reason;
import io.quorumwatch.state.member.Reachability;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Leadership;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Vacancy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** What the latest readings of all members show about a cluster's service. {@link ServiceHistory} adds the time. */
final class ServiceEvidence {

    /** How well the readings show that the cluster serves. */
    enum Proof {
        NONE,
        /** Followers name a leader that the agent has just lost. They may only not have noticed yet. */
        HEARSAY,
        PROVEN
    }

    /**
     * How long proof may be missing.
     *
     * @param extended whether a long interval has made it last until just after the next round of scrapes
     */
    record Allowance(Duration length, boolean extended) {}

    /** The capability of a system whose members keep their leader for an election timeout after the majority is gone. */
    private static final String SLOW_STEP_DOWN = "slow-step-down";

    /** The signal of a follower that reads its leader from its own storage, and says nothing of their connection. */
    private static final String REMEMBERS_LEADER = "remembers-leader";

    private static final Set<Presence.Kind> MISSING =
            Set.of(Presence.Kind.STOPPED, Presence.Kind.LOST, Presence.Kind.OUTSIDE);

    private final ClusterState cluster;
    private final WatchPlan plan;
    private final Membership membership;
    private final Instant now;

    ServiceEvidence(ClusterState cluster, Instant now) {
        this.cluster = cluster;
        this.now = now;
        plan = cluster.plan();
        membership = cluster.membership();
    }

    /** The proof of {@link #consensus()}, unless service waits for a member that it cannot do without. */
    Proof proof() {
        return awaitsMember() ? Proof.NONE : consensus();
    }

    private boolean awaitsMember() {
        return !new Providers(cluster, now).awaited().isEmpty();
    }

    /** Proof is a member without any symptom and, where the system needs them, with a leader that can commit and a quorum. */
    Proof consensus() {
        if (PausedPrimary.serves(cluster, now)) {
            return Proof.PROVEN;
        }
        Proof best = Proof.NONE;
        for (ObservedMember member : cluster.members()) {
            if (servesClients(member) && isCurrent(member) && isSound(member)) {
                Proof own = plan.needsLeader() ? proofThrough(member) : Proof.PROVEN;
                if (own == Proof.PROVEN) {
                    return own;
                }
                best = own == Proof.HEARSAY ? own : best;
            }
        }
        return best;
    }

    /**
     * A load balancer's own state is unknown, but the member that answered through it is evidence for the cluster. So is a member that is
     * starting or stopping, as long as clients have another member to use.
     */
    private boolean isSound(ObservedMember member) {
        boolean witness = member.loadBalanced() || (SelfReport.transition(member) != null && anyMemberServes());
        return witness ? !history(member).showsFault() : history(member).isSound();
    }

    private Proof proofThrough(ObservedMember member) {
        boolean advances = member.advanced();
        boolean active = advances || member.passesConsensusCheck();
        if (!hasQuorum(member) || (!active && ReportedPeers.lacksContact(cluster, member, now))) {
            return Proof.NONE;
        }
        if (!advances && mayHaveLostMajority()) {
            return Proof.HEARSAY;
        }
        List<ObservedMember> leaders =
                cluster.claimants().stream().filter(this::isCurrent).toList();
        if (!leaders.isEmpty()) {
            return leaders.stream().anyMatch(leader -> canCommit(leader, active)) ? Proof.PROVEN : Proof.NONE;
        }
        if (new UnconfiguredPrimary(cluster, now).isFollowedBy(member)) {
            return Proof.PROVEN;
        }
        ObservedMember last = cluster.lastLeader();
        // A learner never campaigns, so it names its last leader for ever. Its claim needs support once a peer has lost
        // that leader.
        boolean disputed = members().stream()
                .anyMatch(peer -> isCurrent(peer) && !history(peer).isAttached());
        boolean follows = advances
                || (member.signals().isTrue(Signal.HEARS_LEADER)
                        && (active || !(disputed || onlyRemembersLeader(member))));
        if (!follows || !leaderMayBeUnseen() || (last != null && hasPrimary() && Symptoms.failsCheck(last))) {
            return Proof.NONE;
        }
        Instant lost = last == null || advances ? null : last.failingSince();
        return lost != null
                        && now.isBefore(lost.plus(plan.terms().electionTimeout().multipliedBy(2)))
                ? Proof.HEARSAY
                : Proof.PROVEN;
    }

    /** A stored address is replaced only by an election, so it shows nothing while too few voters respond to hold one. */
    private boolean onlyRemembersLeader(ObservedMember member) {
        return member.signals().isTrue(REMEMBERS_LEADER)
                && !hasPrimary()
                && !cluster.picture(now).quorum().voters().areMajority(Presence::isJoined);
    }

    /**
     * Whether the agent has yet to see a majority, and has not watched for so long that the survivors of a lost one would have noticed. Until
     * then they keep their roles, and answer reads.
     */
    private boolean mayHaveLostMajority() {
        if (!plan.catalogue().has(SLOW_STEP_DOWN) || cluster.hasServed()) {
            return false;
        }
        Instant noticed = now.minus(plan.terms().electionTimeout().multipliedBy(2));
        return !cluster.picture(now)
                .quorum()
                .voters()
                .haveMajorityWithout(voter -> voter.has(Presence.Witness.NOT_SCRAPED)
                        || (voter.has(Presence.Witness.NEVER_RESPONDED)
                                && voter.since() != null
                                && voter.since().isAfter(noticed)));
    }

    /** An elected leader that fails only its own clients still commits for those of its followers. A primary is the only way to write. */
    private boolean canCommit(ObservedMember leader, boolean followerIsActive) {
        ServingHistory history = history(leader);
        if (StuckLeader.failsAllClients(cluster, leader)) {
            return false;
        }
        return hasPrimary() ? history.isSound() : history.commits() || (followerIsActive && history.isAttached());
    }

    private boolean hasQuorum(ObservedMember witness) {
        Picture picture = cluster.picture(now);
        return !plan.needsQuorum() || picture.quorum().commits() || picture.hasMajorityWithout(witness.name(), MISSING);
    }

    /**
     * How long proof may be missing. No election helps without a quorum, so that waits only as long as {@code quorum-lost} does. A needed
     * member may stay away until rounds count as stalled, which leaves time for a rolling upgrade.
     */
    Allowance allowance() {
        if (StuckLeader.of(cluster, now) != null) {
            // It has already outlasted a client's timeout, and its heartbeats prevent an election.
            return new Allowance(Duration.ZERO, false);
        }
        Duration election = plan.periods().electionAllowance();
        Timing lost = plan.timing(Condition.QUORUM_LOST);
        if (lost != null
                && lost.first().compareTo(election) < 0
                && members().stream().filter(this::isCurrent).noneMatch(this::hasQuorum)) {
            return new Allowance(lost.first(), plan.periods().awaitsNextScrape(Condition.QUORUM_LOST));
        }
        return awaitsMember() && (consensus() != Proof.NONE || electionHasJustBegun())
                ? new Allowance(plan.terms().roundStallLimit(), false)
                : new Allowance(election, plan.periods().awaitsNextScrape(Condition.LEADER_ABSENT));
    }

    /** An agent that starts while a needed member is away cannot know yet whether rounds go on, or how long they have paused. */
    private boolean awaitsFirstRound() {
        List<Presence> awaited = new Providers(cluster, now).awaited();
        Instant oldest = now.minus(plan.terms().roundStallLimit());
        return !awaited.isEmpty()
                && awaited.stream()
                        .allMatch(member -> member.has(Presence.Witness.NEVER_RESPONDED)
                                && member.since() != null
                                && member.since().isAfter(oldest))
                && consensus() == Proof.PROVEN;
    }

    private boolean electionHasJustBegun() {
        Vacancy vacancy = cluster.picture(now).leadership().vacancy();
        return vacancy != null
                && now.isBefore(vacancy.since().plus(plan.periods().electionAllowance()));
    }

    private boolean isLockFree() {
        return cluster.picture(now).leadership().has(Leadership.Sign.LOCK_FREE);
    }

    private boolean leaderMayBeUnseen() {
        return membership.size() > membership.group().size()
                || members().stream()
                        .anyMatch(member ->
                                !isCurrent(member) || !member.signals().has(Signal.LEADS) || cluster.isForeign(member));
    }

    boolean lacksLeader() {
        return (isLockFree() || !leaderMayBeUnseen())
                && cluster.claimants().stream()
                        .allMatch(leader -> history(leader).tenure().isOnProbation());
    }

    boolean anyMemberServes() {
        return members().stream()
                .anyMatch(member ->
                        cluster.serving(member.name(), now).serves() || (member.loadBalanced() && isCurrent(member)));
    }

    /** Why there is no proof. It is an outage only if the members that the agent cannot see are too few to serve, or cannot lead. */
    Reason reason() {
        if (StuckLeader.of(cluster, now) != null) {
            return Reason.MEMBERS_FAILING;
        }

        Presence own = cluster.picture(now).ownMember();
        if (own != null) {
            return reasonOf(cluster.serving(own.member(), now));
        }
        List<ObservedMember> members = members();
        List<String> unseen = members.stream()
                .filter(this::isUnseen)
                .map(ObservedMember::name)
                .toList();
        if (members.isEmpty()
                || ReportedPeers.leaveServiceOpen(cluster, now)
                || (!isLockFree()
                        && !survivorsLackPrimary()
                        && cluster.picture(now).couldServe(unseen, plan.serviceNeeds()))) {
            return Reason.CANNOT_SEE;
        }
        if (awaitsFirstRound()) {
            return Reason.UNCONFIRMED;
        }
        if (!cluster.hasServed()
                && members.stream().anyMatch(member -> history(member).serving().reason() == Serving.Reason.STARTING)) {
            return Reason.BOOTING;
        }
        if (plan.needsLeader()
                && !failsUnderUnseenLeader()
                && cluster.claimants().stream()
                        .noneMatch(
                                leader -> isCurrent(leader) && history(leader).isAttached())) {
            return Reason.NO_LEADER;
        }
        return members.stream().anyMatch(ServiceEvidence::failsWrites) ? Reason.WRITES_FAILING : Reason.MEMBERS_FAILING;
    }

    private static Reason reasonOf(Serving ownMember) {
        return switch (Objects.requireNonNullElse(ownMember.reason(), Serving.Reason.UNKNOWN)) {
            case CUT_OFF -> Reason.MEMBER_CUT_OFF;
            case STALLED, LAGGING -> Reason.MEMBER_STALLED;
            case UNHEALTHY -> Reason.MEMBER_UNHEALTHY;
            case STARTING -> Reason.MEMBER_STARTING;
            case STOPPING -> Reason.MEMBER_STOPPING;
            default -> Reason.CANNOT_SEE;
        };
    }

    /**
     * Without a quorum, one silent member could serve alone. The others disprove that once an election has had its time: writes fail through each
     * of them, or their Elector keeps holding elections.
     */
    private boolean survivorsLackPrimary() {
        if (!plan.needsLeader()
                || plan.needsQuorum()
                || hasPrimary()
                || cluster.claimants().stream().anyMatch(this::isCurrent)) {
            return false;
        }
        ObservedMember last = cluster.lastLeader();
        Instant silentSince = last == null ? null : last.failingSince();
        List<ObservedMember> survivors =
                members().stream().filter(this::isCurrent).toList();
        if (silentSince == null
                || now.isBefore(silentSince.plus(plan.periods().electionAllowance()))
                || survivors.isEmpty()) {
            return false;
        }
        return survivors.stream().allMatch(ServiceEvidence::failsWrites)
                || survivors.stream()
                        .anyMatch(member -> member.signals().isTrue(Signal.ELECTOR)
                                && member.signals().isFalse(Signal.HEARS_LEADER));
    }

    private static boolean failsWrites(ObservedMember member) {
        return member.outageChecks().stream().anyMatch(check -> check.kind() == ClientCheck.Kind.WRITE);
    }

    /** Whether followers still hear a leader that does not respond to the agent, and fail the requests that they forward to it. */
    boolean failsUnderUnseenLeader() {
        return members().stream().anyMatch(member -> member.reachability(now) == Reachability.UNKNOWN)
                && cluster.claimants().stream().noneMatch(this::isCurrent)
                && members().stream()
                        .filter(this::isCurrent)
                        .anyMatch(member -> member.signals().isTrue(Signal.HEARS_LEADER)
                                && history(member).isAttached()
                                && history(member).serving().fails()
                                && Symptoms.failsCheck(member));
    }

    private boolean isUnseen(ObservedMember member) {
        return cluster.isForeign(member)
                || (cluster.serving(member.name(), now).reason() == Serving.Reason.UNKNOWN
                        && (!history(member).showsFault() || hasJustReturned(member)));
    }

    /**
     * For a member whose state is still unknown: whether its scrapes have resumed, and it has a leader. A check that failed meanwhile may
     * have had the same obstacle as those scrapes, so its symptoms count only once they have lasted.
     */
    private boolean hasJustReturned(ObservedMember member) {
        Instant first = member.connectivity().firstSuccessAt();
        return first != null
                && member.lifecycle().reachableSince().isAfter(first)
                && !member.loadBalanced()
                && history(member).isAttached();
    }

    List<ObservedMember> members() {
        return cluster.members().stream().filter(this::servesClients).toList();
    }

    /** Members outside the group, such as zipnet's aggregator, are its clients. */
    private boolean servesClients(ObservedMember member) {
        return membership.group().isEmpty() || membership.group().contains(member.name());
    }

    /** A scrape or two that time out leave the previous one in force. */
    private boolean isCurrent(ObservedMember member) {
        return member.reachable(now);
    }

    private boolean hasPrimary() {
        return cluster.topology() == Topology.EXTERNAL;
    }

    private ServingHistory history(ObservedMember member) {
        return cluster.servingHistory(member.name());
    }
}
