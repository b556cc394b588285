package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Plan;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Precondition;
import io.quorumwatch.config.UrlHost;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A voter that is listed at a loopback address can serve over the connections that it opens, although no other host can connect to it. */
record LoopbackAddress(ClusterState state, ObservedMember target, List<ObservedMember> voters, Instant now) {

    /** Empty unless the target is a serving voter with such an address, and another voter has a different kind. */
    Optional<String> refusal() {
        return address(target)
                .filter(own -> UrlHost.isLoopback(own)
                        && voters.contains(target)
                        && state.serving(target.name(), now).serves()
                        && voters.stream()
                                .flatMap(voter -> address(voter).stream())
                                .anyMatch(other -> !UrlHost.isLoopback(other))
                        && listsRaftAddresses())
                .map(own -> "The member list has " + target.name() + " at the loopback address " + own
                        + ", which other hosts cannot reach, so its restart can stop the cluster. " + correction()
                        + " That correction needs no approval, and ends this refusal.");
    }

    /** Only etcd lists peer URLs, and can change one in place. */
    private String correction() {
        return withPeerUrl(target)
                .map(peer ->
                        "Fix it with `member update " + peer.id() + " --peer-urls=URL` with a URL that its peers reach."
                                + " If it does not listen there, correct its --listen-peer-urls and restart it.")
                .orElse(
                        "Remove it from the member list (`operator raft remove-peer`), stop it, and wait until the others have a leader."
                                + " Then correct the address that it advertises, move its Raft data aside, and let it join them again.");
    }

    /** Elsewhere the list may have other addresses, or be one server's own configuration, as in ZooKeeper. */
    private boolean listsRaftAddresses() {
        return RecoveryBook.of(state.plan().catalogue()).plans().values().stream()
                .anyMatch(plan -> plan.preconditions().containsKey(Precondition.ADDRESSES));
    }

    private static Optional<String> address(ObservedMember member) {
        return Optional.ofNullable(member.status().attributes().get(Plan.LISTED_ADDRESS))
                .or(() -> withPeerUrl(member).map(Peer::peerUrl));
    }

    private static Optional<Peer> withPeerUrl(ObservedMember member) {
        return Stream.ofNullable(member.status().members())
                .flatMap(List::stream)
                .filter(peer -> peer.id().equals(member.identity()) && peer.peerUrl() != null)
                .findFirst();
    }
}
