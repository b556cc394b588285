package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Matches configured members to the entries of etcd's member list, also those that have not reported their present id. */
final class MemberEntries {

    private MemberEntries() {}

    /** The member's entry: by its id, else by its name, else by the host of the peer URL if that is unambiguous. */
    static Optional<Peer> of(ClusterState state, String name) {
        ObservedMember member = state.member(name);
        if (member == null) {
            return Optional.empty();
        }
        List<Peer> list = list(state);
        List<Peer> unclaimed =
                list.stream().filter(peer -> state.resolve(peer.id()) == null).toList();
        return list.stream()
                .filter(peer -> peer.id().equals(member.identity()))
                .findFirst()
                .or(() -> unclaimed.stream()
                        .filter(peer -> peer.name().equals(name))
                        .findFirst())
                .or(() -> byHost(state, member, list, unclaimed));
    }

    private static Optional<Peer> byHost(
            ClusterState state, ObservedMember member, List<Peer> list, List<Peer> unclaimed) {
        List<Peer> candidates =
                unclaimed.stream().filter(peer -> isAt(member, peer.peerUrl())).toList();
        if (candidates.size() != 1) {
            return Optional.empty();
        }
        long rivals = state.members().stream()
                .filter(other -> isAt(other, candidates.get(0).peerUrl())
                        && list.stream().noneMatch(peer -> peer.id().equals(other.identity())))
                .count();
        return rivals == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
    }

    /** The longest list of a responding member: one that was bootstrapped alone lists only itself. */
    private static List<Peer> list(ClusterState state) {
        return state.members().stream()
                .filter(ObservedMember::up)
                .sorted(Comparator.comparing(member -> !member.signals().isTrue(Signal.LEADS)))
                .flatMap(member -> Stream.ofNullable(member.status().members()))
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /** Whether this was the member's peer URL: by any last member list, or because no other member is on its host. */
    static boolean wasAt(ClusterState state, ObservedMember member, String peerUrl) {
        boolean listed = state.members().stream()
                .flatMap(each -> Stream.ofNullable(each.status().members()))
                .flatMap(List::stream)
                .anyMatch(peer -> peer.id().equals(member.identity()) && peerUrl.equals(peer.peerUrl()));
        return listed
                || state.members().stream()
                        .allMatch(each -> isAt(each, peerUrl) == each.name().equals(member.name()));
    }

    private static boolean isAt(ObservedMember member, @Nullable String peerUrl) {
        URI metrics = member.config().metrics();
        String host = peerUrl == null ? null : UrlHost.host(URI.create(peerUrl));
        return metrics != null && host != null && host.equalsIgnoreCase(UrlHost.host(metrics));
    }

    /** The responding members that have a link to the entry. */
    static Stream<ObservedMember> linkedTo(ClusterState state, Peer entry) {
        ObservedMember known = state.resolve(entry.id());
        return state.members().stream()
                .filter(member -> member.up()
                        && (member.links().getOrDefault(entry.id(), false)
                                || (known != null && Objects.equals(member.linkTo(known), true))));
    }
}
