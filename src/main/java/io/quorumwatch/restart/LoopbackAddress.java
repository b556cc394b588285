package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Plan;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A voter that is listed at a loopback address can serve over the connections that it opens, although no other host can connect to it.
 *
 * <p>In etcd, Vault, Consul and Nomad, its restart is therefore refused with {@code profile-constraint}, unless all voters are on loopback. The
 * refusal says how to correct the address, which needs no approval.
 */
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
                        && !correction().isEmpty())
                .map(own -> "The member list has " + target.name() + " at the loopback address " + own
                        + ", which other hosts cannot reach, so its restart can stop the cluster. " + correction()
                        + " That correction needs no approval, and ends this refusal.");
    }

    private String correction() {
        return RestartPolicy.loopbackCorrection(state.plan().catalogue())
                .replace("{id}", Objects.requireNonNullElse(target.identity(), "ID"));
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
