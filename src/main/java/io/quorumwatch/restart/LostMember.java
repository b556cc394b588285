package io.quorumwatch.restart;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Proves that the cluster can do without a faulty member, so that the symptoms of its fault do not block the restart that ends them. A
 * proof has two parts: the quorum does not need the member, and it holds no data that the others lack. Anything not listed is no proof.
 */
record LostMember(
        ClusterState state, ObservedMember target, RestartQuorum quorum, RestartConditions conditions, Instant now) {

    /** How the member is lost. */
    enum Kind {
        /** It has no part in the log, and does not respond. */
        NO_VOTE,
        /** It has served nobody for long, but may still vote. */
        FAILING,
        /** It has taken no part in the quorum for long. */
        ABSENT,
        /** It refuses the agent's connections, but its peers reach it. It may well serve. */
        HIDDEN
    }

    /** The conditions that {@code tolerated} accepts do not block the restart. */
    record Proof(Kind kind, Predicate<Verdict> tolerated) {}

    /** Once rounds have stalled, a responding member whose fault is {@code diagnosed} need not fail for long, because that fault is no flap. */
    Optional<Proof> prove(boolean diagnosed) {
        if (!quorum.replicas().contains(target)) {
            return isUnresponsiveOutsider()
                    ? Optional.of(new Proof(Kind.NO_VOTE, verdict -> !conditions.isDataAtRisk(verdict)))
                    : Optional.empty();
        }
        List<ObservedMember> staying = quorum.reliable();
        if (quorum.connected(staying) < quorum.majority() || otherLeaders() != 1) {
            return Optional.empty();
        }
        Instant confirmedAt = quorum.fitness().targetFailureConfirmedAt();
        boolean failed = !now.isBefore(confirmedAt)
                || (diagnosed && conditions.roundsAreStalled() && target.up() && !confirmedAt.equals(Instant.MAX));
        if (quorum.unreliable().isEmpty() && (failed || isHidden())) {
            return Optional.of(new Proof(failed ? Kind.FAILING : Kind.HIDDEN, this::followsFromTarget));
        }
        return failed && isAbsent(target)
                ? Optional.of(new Proof(Kind.ABSENT, verdict -> followsFromTarget(verdict) || isOfAbsentPeer(verdict)))
                : Optional.empty();
    }

    /** If most voters do not respond either, the fault may be the agent's own. */
    private boolean isUnresponsiveOutsider() {
        return !target.up()
                && conditions.state(Condition.MEMBER_DOWN.key(), target.name()) == VerdictState.FIRING
                && quorum.voters().stream().filter(ObservedMember::up).count() >= quorum.majority();
    }

    private long otherLeaders() {
        return state.leaders(now).stream()
                .filter(leader -> !leader.equals(target.name()))
                .count();
    }

    /** Only in a mesh do peers name their links. A profile's rule about the member's own signals cannot be checked while it is hidden. */
    private boolean isHidden() {
        Presence presence = state.picture(now).presence(target.name());
        return presence.has(Presence.Witness.REFUSES)
                && presence.has(Presence.Witness.PEERS_LINKED)
                && conditions.state(Condition.MEMBER_DOWN.key(), target.name()) == VerdictState.FIRING
                && state.plan().catalogue().topology() == Topology.MESH
                && RestartPolicy.of(state.plan().catalogue()).refusals().stream()
                        .allMatch(RestartPolicy.Refusal::anyMember);
    }

    private boolean isAbsent(ObservedMember member) {
        Serving.Reason reason = state.serving(member.name(), now).reason();
        return reason == Serving.Reason.CUT_OFF
                || (reason == Serving.Reason.DOWN
                        && state.picture(now).presence(member.name()).isGone());
    }

    private boolean isOfAbsentPeer(Verdict verdict) {
        return quorum.unreliable().stream()
                .anyMatch(peer -> isAbsent(peer) && conditions.mayFollowFrom(peer.name(), verdict));
    }

    private boolean followsFromTarget(Verdict verdict) {
        // Tickets often expire together, and keeping a lost member out renews none of them.
        return conditions.mayFollowFrom(target.name(), verdict)
                || Condition.ATTESTATION_EXPIRING.isOf(verdict)
                || (Condition.HISTORY_DIVERGING.isOf(verdict) && leadsAnEmptyBranch());
    }

    /** Clients see only finalized rounds, so a branch of the log on which none was finalized holds nothing of theirs. */
    private boolean leadsAnEmptyBranch() {
        return target.current(Signal.LEADS) > 0
                && conditions.roundsAreStalled()
                && (target.current(Signal.ROUNDS_FINALIZED) == 0 || lostItsPeersAfterTheLastRound());
    }

    /** An agent that never saw the member linked cannot know what it has finalized alone. The last common round can be seen just
     * after the links were lost, but a branch begins only with an election. */
    private boolean lostItsPeersAfterTheLastRound() {
        Instant aloneSince = target.participation().unlinkedSince();
        return aloneSince != null
                && target.participation().everLinked()
                && conditions
                        .roundsStalledSince()
                        .map(since -> since.minus(state.plan().terms().roundStallLimit()))
                        .filter(lastRound -> lastRound.isBefore(
                                aloneSince.plus(state.plan().terms().electionTimeout())))
                        .isPresent();
    }
}
