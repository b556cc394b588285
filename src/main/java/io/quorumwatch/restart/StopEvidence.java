package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Reachability;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether the target of a restart is proven to be stopped, so that starting it takes no vote away. */
record StopEvidence(ClusterState state, RestartQuorum quorum, ObservedMember target, Instant now) {

    /** Whether the target is certainly not running. A refused connection alone may just mean a wrong or closed metrics port. */
    boolean targetIsDown() {
        MemberReading latest = target.latest();
        if (latest == null || !latest.provesProcessGone()) {
            return false;
        }
        if (!quorum.mayVote(target)) {
            return true;
        }
        List<ObservedMember> peers =
                quorum.replicas().stream().filter(ObservedMember::up).toList();
        if (!peers.isEmpty() && peers.stream().allMatch(peer -> lacksTarget(peer, peers))) {
            return true;
        }
        // In an outage, peers may be frozen or report no links. Then a port that used to be open is the evidence.
        if (target.lastSuccess() == null || peers.stream().anyMatch(this::hasTarget)) {
            return false;
        }
        ObservedMember leader = state.soleLeader(now);
        if (leader != null && leader.up()) {
            return lacksTarget(leader, peers);
        }
        return !target.equals(state.lastLeader())
                || peers.stream().noneMatch(peer -> peer.signals().isTrue(Signal.HEARS_LEADER));
    }

    /**
     * Why a voter whose port is closed may still run, as a template; null if nothing suggests that. Without a mesh, links are derived from
     * the agent's own scrapes and cannot confirm them, so the responding members must account for the leader and all its followers.
     */
    @Nullable
    String doubtThatTargetIsDown() {
        Instant closed = target.failingSince();
        if (closed == null || !target.stopped() || !quorum.mayVote(target)) {
            return null;
        }
        if (target.checks().stream()
                .anyMatch(check -> check.passed() && check.at().isAfter(closed))) {
            return "it has passed a client check since";
        }
        if (state.plan().catalogue().topology() == Topology.MESH) {
            return null;
        }
        List<ObservedMember> leaders = quorum.replicas().stream()
                .filter(member -> member.current(Signal.LEADS) > 0)
                .toList();
        List<ObservedMember> following = quorum.replicas().stream()
                .filter(member -> member.current(Signal.HEARS_LEADER) > 0 && !leaders.contains(member))
                .toList();
        if (leaders.isEmpty()) {
            return following.isEmpty() ? null : "{term:followers} report a {term:leader} that the agent does not see";
        }
        long seen = following.stream().filter(quorum::mayVote).count();
        String setting = RestartPolicy.of(state.plan().catalogue()).settings().get(Signal.FOLLOWERS);
        for (ObservedMember leader : leaders) {
            double counted = leader.current(Signal.FOLLOWERS);
            if (counted > seen) {
                return "the {term:leader} counts more {term:followers} (" + (long) counted + ") than the agent sees ("
                        + seen + ")";
            }
            if (Double.isNaN(counted) && setting != null) {
                return "cannot read " + setting;
            }
            if (Double.isNaN(counted) && seen + 1 < quorum.majority()) {
                return "the {term:leader} is still in office, which takes more {term:followers} than the agent sees";
            }
        }
        return null;
    }

    /** Whether the peer names the target as connected, or has more links than the other running members can explain. */
    private boolean hasTarget(ObservedMember peer) {
        Boolean link = peer.linkTo(target);
        return link != null
                ? link
                : RestartQuorum.linkCount(peer)
                        > quorum.replicas().stream()
                                .filter(other -> RestartQuorum.mayBeLinked(peer, other)
                                        && other.reachability(now) != Reachability.REFUSED)
                                .count();
    }

    private boolean lacksTarget(ObservedMember peer, List<ObservedMember> responding) {
        Boolean link = peer.linkTo(target);
        return link != null
                ? !link
                : RestartQuorum.linkCount(peer)
                        <= responding.stream()
                                .filter(other -> RestartQuorum.mayBeLinked(peer, other))
                                .count();
    }
}
