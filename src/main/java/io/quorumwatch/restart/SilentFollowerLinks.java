package io.quorumwatch.restart;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.link.UnheardPeers;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Links between followers that carry no heartbeats. Only an election needs them, and a restart of either end may repair one. They therefore
 * block a restart only if the remaining voters would not be connected.
 */
record SilentFollowerLinks(ClusterState state, Instant now) {

    /** Whether the condition is about missing links, and all of those are such links. */
    boolean explain(Verdict verdict) {
        if (verdict.state() == VerdictState.UNKNOWN
                || !(Condition.BOND_MISSING.isOf(verdict) || Condition.PARTITION.isOf(verdict))) {
            return false;
        }
        List<Link> missing = state.picture(now).links().missing();
        return !missing.isEmpty() && missing.stream().allMatch(this::isSilent);
    }

    /** The most links of the voter to these members that it reports as up, and may not hear. */
    static long doubted(ObservedMember voter, List<ObservedMember> members) {
        UnheardPeers unheard = UnheardPeers.of(voter);
        return Math.min(
                unheard.unassigned(),
                members.stream()
                        .filter(peer -> unheard.suspects().contains(peer.name()))
                        .count());
    }

    /** The refusal's message, if such links are why enough serving voters would not form a majority. */
    static Optional<String> refusal(ObservedMember target, RestartQuorum quorum) {
        List<ObservedMember> staying = quorum.serving();
        List<String> deaf = RestartCase.names(
                staying,
                voter -> doubted(voter, staying) > 0
                        || staying.stream()
                                .anyMatch(
                                        peer -> UnheardPeers.of(voter).silent().contains(peer.name())));
        if (deaf.isEmpty() || staying.size() < quorum.majority() || quorum.remaining() >= quorum.majority()) {
            return Optional.empty();
        }
        return Optional.of("Link heartbeats between the other voters do not reach " + Prose.list(deaf)
                + ", so they may be unable to keep or elect a leader without " + target.name()
                + ". This ends when the heartbeats arrive again: check the network and the peer ports.");
    }

    private boolean isSilent(Link link) {
        return link.ends().stream().allMatch(this::isServingFollower)
                && (names(link.from(), link.to()) || names(link.to(), link.from()));
    }

    /** A learner serves no clients by design. */
    private boolean isServingFollower(String name) {
        return !state.leaders(now).contains(name)
                && (state.serving(name, now).serves()
                        || state.serving(name, now).reason() == Serving.Reason.LEARNER);
    }

    private boolean names(String name, String peer) {
        ObservedMember member = state.member(name);
        return member != null && UnheardPeers.of(member).silent().contains(peer);
    }
}
