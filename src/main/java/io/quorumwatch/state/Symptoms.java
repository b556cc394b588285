package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.LinkState;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the latest scrapes show about one member's service, before any of it has lasted long enough to count. */
final class Symptoms {

    /** A failed scrape triggers a client check. Until its result is due, the previous one holds. */
    private static final Duration RECHECK = Duration.ofSeconds(2);

    /** Lost voters are not among them: if this member is the one that is cut off, they have a leader of their own. */
    private static final Set<Presence.Kind> CERTAINLY_MISSING = Set.of(Presence.Kind.STOPPED, Presence.Kind.OUTSIDE);

    /** A leader keeps reporting its link to a frozen follower, so only the follower's own reply counts. */
    private static final Set<Presence.Kind> POSSIBLY_MISSING = Set.of(
            Presence.Kind.STOPPED,
            Presence.Kind.OUTSIDE,
            Presence.Kind.LOST,
            Presence.Kind.UNKNOWN,
            Presence.Kind.HIDDEN);

    private final ClusterState cluster;
    private final WatchPlan plan;
    private final Picture picture;
    private final ObservedMember member;
    private final Signals signals;
    private final Instant now;

    Symptoms(ClusterState cluster, ObservedMember member, Instant now) {
        this.cluster = cluster;
        this.member = member;
        this.now = now;
        plan = cluster.plan();
        picture = cluster.picture(now);
        signals = member.signals();
    }

    /** For a member whose scrapes fail. It is unknown unless something shows that clients fail too. */
    Serving.Reason whyUnreachable() {
        Instant since = Objects.requireNonNullElse(member.failingSince(), now);
        boolean awaited = now.isBefore(since.plus(RECHECK));
        if (member.checks().stream()
                .anyMatch(check -> check.passed() && (awaited || check.at().isAfter(since)))) {
            return Serving.Reason.UNKNOWN;
        }
        if (member.certificateError() != null) {
            return Serving.Reason.UNHEALTHY;
        }
        Presence presence = picture.presence(member.name());
        // A member that runs is still down for its clients if it refuses them too.
        if (presence.isGone() || (presence.has(Presence.Witness.REFUSES) && failsCheck(member))) {
            return Serving.Reason.DOWN;
        }
        return OutageEvidence.respondsOnlyWithErrors(member) ? Serving.Reason.UNHEALTHY : Serving.Reason.UNKNOWN;
    }

    boolean isOutsideGroup() {
        return picture.presence(member.name()).kind() == Presence.Kind.OUTSIDE;
    }

    /** Whether it is a learner that rejects clients. The learners of an application's own group may well serve them. */
    boolean isLearner() {
        Membership membership = cluster.membership();
        return signals.isTrue(Signal.LEARNER)
                && !membership.voters().contains(member.name())
                && ((membership.listed() && !ReportedPeers.areRequired(plan.catalogue()))
                        || member.config().role().equals("learner"));
    }

    /** Whether the member has no working connection to a leader that has a majority. */
    boolean isDetached() {
        if (signals.isTrue(Signal.LEADS) && cluster.commitsWithMajority(member, now)) {
            return false;
        }
        if (picture.ownMember() != null) {
            return ReportedPeers.isCutOff(cluster, member.name());
        }
        if (signals.isFalse(Signal.HEARS_LEADER) || isMajorityStopped() || followsNobody()) {
            return true;
        }
        // Link gauges can outlast a fault, so a passing health check overrules them.
        if (!isInGroup() || member.passesConsensusCheck()) {
            return false;
        }
        if (signals.isTrue(Signal.LEADS)) {
            return plan.needsQuorum() && picture.isInMinority(member.name());
        }
        ObservedMember leader = cluster.soleLeader(now);
        return leader == null
                ? nobodyLeads()
                : picture.links().reported(member.name(), leader.name()) == LinkState.DOWN;
    }

    /**
     * Whether so many voters have stopped or left the group that there can be no leader. Followers that connect only to the leader need
     * their own timeout to notice, and no election is worth waiting for.
     */
    boolean isMajorityStopped() {
        return plan.catalogue().topology() == Topology.LEADER
                && !picture.hasMajorityWithout(member.name(), CERTAINLY_MISSING);
    }

    /** Whether so many voters are not known to run that this alone explains why the member commits nothing. */
    boolean lacksMajority() {
        return !picture.quorum().keepsLease()
                && !picture.quorum().voters().haveMajorityWithout(voter -> POSSIBLY_MISSING.contains(voter.kind()));
    }

    /** Whether every member is known not to lead, whichever leader this one still remembers. */
    private boolean followsNobody() {
        Membership membership = cluster.membership();
        return plan.catalogue().topology() == Topology.LEADER
                && membership.size() == membership.group().size()
                && picture.members().stream().allMatch(this::cannotLead);
    }

    /** A peer that has never responded may only have another address, and one that is still linked only another port. */
    private boolean cannotLead(Presence peer) {
        return peer.responds()
                ? peer.claim().isFollower()
                : peer.kind() == Presence.Kind.STOPPED
                        && !peer.has(Presence.Witness.NEVER_RESPONDED)
                        && picture.links().reportOf(member.name()).to(peer.member()) != LinkState.UP;
    }

    /** For a member that does not report whether it hears a leader. A voter that is not watched may lead. */
    private boolean nobodyLeads() {
        Membership membership = cluster.membership();
        return signals.isFalse(Signal.LEADS)
                && !signals.has(Signal.HEARS_LEADER)
                && membership.size() == membership.group().size()
                && cluster.members().stream().noneMatch(cluster::isForeign)
                && !othersHaveLeader();
    }

    /** Whether another member leads or may lead unseen, or the system has no elections. */
    boolean othersHaveLeader() {
        return plan.timing(Condition.LEADER_ABSENT) == null
                || picture.ownMember() != null
                || cluster.claimants().stream().anyMatch(leader -> leader.up() && !leader.equals(member));
    }

    /** Whether the latest probe failed. Its result describes the time at which it started. */
    boolean failsProbe() {
        RequestFailure failure = member.connectionFailure();
        return (Objects.equals(member.status().healthy(), false) && !makesProgress())
                || (failure != null && (OutageEvidence.isProof(failure) || isDistrust(failure)));
    }

    /** Whether new connections fail only because the agent and the member do not trust each other. */
    boolean isLockedOut() {
        RequestFailure failure = member.connectionFailure();
        return failure != null && isDistrust(failure) && !reportsFailure();
    }

    /** Either side may have changed, so the member is neither known to serve nor known to fail. */
    private static boolean isDistrust(RequestFailure failure) {
        return failure.kind() == RequestFailure.Kind.TLS && failure.tls() != null && !OutageEvidence.isProof(failure);
    }

    /** The first client check that shows that clients fail. */
    @Nullable
    ClientCheck failedCheck() {
        return failsCheck(member) ? member.outageChecks().get(0) : null;
    }

    /** Since when the member has been reachable without interruption. */
    Instant scrapedSince() {
        return member.lifecycle().reachableSince();
    }

    /** Whether the member has a fault that, in a leader, stops the writes of all members. */
    boolean rejectsWrites() {
        ClientCheck check = failedCheck();
        return (check != null && check.kind() != ClientCheck.Kind.CONNECT)
                || member.status().alarmed()
                || signals.isTrue(Signal.UNREADY);
    }

    static boolean failsCheck(ObservedMember member) {
        return !member.outageChecks().isEmpty();
    }

    /** Whether it applied entries since its previous scrape. A follower whose leader does not hear it only receives, and serves nobody. */
    private boolean makesProgress() {
        ObservedMember leader = cluster.soleLeader(now);
        return member.increase(Signal.APPLIED_INDEX) > 0
                && leader != null
                && (leader.equals(member) || picture.links().reported(leader.name(), member.name()) == LinkState.UP);
    }

    /** Whether the member's own metrics or alarms say that clients cannot use it. */
    boolean reportsFailure() {
        MemberStatus status = member.status();
        // A member list proves that the client port accepted the probe, whatever the estimate says.
        boolean listenerFull = status.members() == null && signals.get(Signal.CONNECTION_HEADROOM) <= 0;
        return listenerFull
                || status.alarmed()
                || signals.isTrue(Signal.UNREADY)
                || forwardsToUnreadyLeader()
                || signals.isTrue(Signal.DIVERGED)
                || (signals.isTrue(Signal.DEGRADED) && plan.timing(Condition.MEMBER_DEGRADED) != null);
    }

    Serving.@Nullable Reason transition() {
        return SelfReport.transition(member);
    }

    /** A follower's entries may wait for its leader. An agent that sees the group therefore compares indexes to find the member at fault. */
    boolean reportsStall() {
        return SelfReport.hasOverdueProposal(plan, member)
                || (picture.ownMember() != null && signals.isTrue(SelfReport.ENTRIES_WAITING));
    }

    boolean repliesWithError() {
        return ReportedPeers.hasError(plan.catalogue(), signals);
    }

    private boolean forwardsToUnreadyLeader() {
        ObservedMember leader = plan.catalogue().has(ReadinessRules.FORWARDS) ? cluster.soleLeader(now) : null;
        return leader != null && leader.signals().isTrue(Signal.UNREADY);
    }

    boolean isBehindChain() {
        return signals.get(Signal.SYNC_GAP) > plan.limit(Limit.SYNC_GAP_BLOCKS);
    }

    /** The newest entry that the member should have; {@code NaN} unless it replicates a log. */
    double wantedIndex() {
        if (!isInGroup() || plan.timing(Condition.LEADER_ABSENT) == null) {
            return Double.NaN;
        }
        double wanted = signals.get(Signal.COMMIT_INDEX);
        if (signals.get(Signal.PROPOSALS_PENDING) > 0) {
            wanted = Math.max(wanted, member.index() + 1);
        }
        ObservedMember sole = cluster.soleLeader(now);
        for (ObservedMember leader : cluster.claimants()) {
            // Of several leaders, only an index that needed a majority is certain to last.
            double committed = leader.signals().get(leader.equals(sole) ? Signal.COMMIT_INDEX : Signal.MAJORITY_INDEX);
            wanted = leader.up() && committed > wanted ? committed : wanted;
        }
        return wanted;
    }

    private boolean isInGroup() {
        return cluster.membership().group().contains(member.name());
    }
}
