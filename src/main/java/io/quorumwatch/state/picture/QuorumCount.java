package io.quorumwatch.state.picture;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.PausedPrimary;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.picture.Presence.Witness;
import io.quorumwatch.state.picture.Quorum.Basis;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Derives the {@link Quorum} from the voters, their links and the leader's commits. */
record QuorumCount(ClusterState state, Presences presences, LinkGraph links, CommitProof proof, Instant now) {

    Quorum derive(Restored restored, @Nullable Quorum before) {
        Voters voters = Voters.of(state, presences, restored, now);
        Presence own = presences.own();
        // Nothing shows that a voter out of view lacks a link.
        int connected = own != null
                ? voters.total()
                : links.mostConnected(state.membership().voters(), voters.unseen());
        Basis commits = commits(voters);
        Basis basis = commits != null ? commits : own != null ? reportedBy(own) : count(voters, connected);
        Instant since = before == null
                ? null
                : before.since() != null && before.status() == basis.status() ? before.since() : now;
        return new Quorum(
                basis,
                since,
                state.plan().timing(Condition.QUORUM_LOST) != null && state.topology() != Topology.EXTERNAL,
                voters,
                connected,
                Margin.of(state, voters, connected),
                commits != null || (own != null && basis == Basis.MAJORITY_LINKED) ? null : blindSpot(voters));
    }

    private Basis reportedBy(Presence own) {
        return own.responds() && !ReportedPeers.isCutOff(state, own.member())
                ? Basis.MAJORITY_LINKED
                : Basis.TOO_FEW_SEEN;
    }

    private @Nullable Basis commits(Voters voters) {
        if (proof.isCurrent(state, now)) {
            return Basis.LEADER_COMMITS;
        }
        ObservedMember leader = state.member(proof.leader());
        boolean disproven = voters.count(voter -> voter.has(Witness.MAJORITY_COMMITS)) > 0;
        return disproven && leader != null && leader.up() && leader.passesConsensusCheck()
                ? Basis.LEADER_COMMITTED
                : null;
    }

    private Basis count(Voters voters, int connected) {
        boolean tooFew = voters.possible() < voters.majority();
        if (!tooFew && connected >= voters.majority()) {
            return Basis.MAJORITY_LINKED;
        }
        if (leaderKeepsLease(voters)) {
            return Basis.LEADER_KEEPS_LEASE;
        }
        if (PausedPrimary.serves(state, now)) {
            return Basis.PRIMARY_SERVES;
        }
        if (state.membership().unconfirmed() > 0 && state.soleLeader(now) != null) {
            return Basis.LEADER_STAYS;
        }
        return tooFew
                ? Basis.TOO_FEW_VOTERS
                : majorityMayBeElsewhere(voters) ? Basis.TOO_FEW_SEEN : Basis.TOO_FEW_LINKED;
    }

    /** A leader without a quorum steps down within its lease, which is a quarter of the election timeout. */
    private boolean leaderKeepsLease(Voters voters) {
        ObservedMember leader = state.soleLeader(now);
        Instant checked = leader == null || !leader.up()
                ? null
                : Instants.ofEpochSeconds(leader.signals().get(SignalNames.LEASE_CHECKED_AFTER));
        Duration timeout = state.plan().terms().electionTimeout();
        if (checked == null
                || now.isAfter(checked.plus(timeout).plus(state.plan().terms().pollEvery()))) {
            return false;
        }
        Instant lostBefore = checked.minus(timeout.dividedBy(3));
        // One that was lost later may have been needed.
        return voters.count(voter -> !voter.isJoined()) > 0
                && voters.count(voter -> !voter.isJoined()
                                && (voter.since() == null || voter.since().isAfter(lostBefore)))
                        == 0;
    }

    /**
     * Unseen voters do not count once the responding ones have lost them too. A partition may have cut off the agent together with those,
     * but the agent is not blind then, so nothing else would page.
     */
    private boolean majorityMayBeElsewhere(Voters voters) {
        boolean lost = voters.joined() + voters.starting() < voters.majority()
                && presences.anySilent()
                && state.allScraped()
                && links.haveLostTheUnseen(!state.leaders(now).isEmpty());
        return !lost && (voters.unseen() >= voters.majority() || voters.starting() > 0);
    }

    private @Nullable UnknownReason blindSpot(Voters voters) {
        if (voters.areMajority(Presence::isJoined)) {
            return null;
        }
        if (!state.allScraped()) {
            return UnknownReason.NOT_LOOKED_YET;
        }
        return voters.areMajority(Presence::responds) ? UnknownReason.BOOTING : UnknownReason.MAJORITY_UNSEEN;
    }
}
