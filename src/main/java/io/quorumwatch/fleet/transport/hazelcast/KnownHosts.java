package io.quorumwatch.fleet.transport.hazelcast;

import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.ListenAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The hosts that may reach the membership port: this one, {@code fleet.peers} and {@code fleet.allow}. Thread-safe. */
final class KnownHosts implements MembershipGate.Admission {

    private final List<ListenAddress> peers;
    private final PeerDiscovery.Resolver resolver;
    private volatile AllowedHosts allowed = AllowedHosts.NONE;
    private volatile Map<String, List<InetAddress>> resolved = Map.of();

    KnownHosts(List<ListenAddress> peers, PeerDiscovery.Resolver resolver) {
        this.peers = peers;
        this.resolver = resolver;
    }

    void allow(AllowedHosts hosts) {
        allowed = hosts;
    }

    @Override
    public boolean admits(InetAddress address) {
        return address.isLoopbackAddress()
                || allowed.covers(address)
                || names().anyMatch(
                                name -> resolved.getOrDefault(name, List.of()).contains(address));
    }

    /** It keeps both address families, because a peer may connect from either. A name that does not resolve keeps its last addresses. */
    @Override
    public void refresh() {
        Map<String, List<InetAddress>> next = new HashMap<>();
        names().forEach(name -> next.put(name, resolve(name)));
        resolved = next;
    }

    private List<InetAddress> resolve(String name) {
        try {
            return List.of(resolver.resolve(name));
        } catch (UnknownHostException e) {
            return resolved.getOrDefault(name, List.of());
        }
    }

    private Stream<String> names() {
        return Stream.concat(peers.stream().map(ListenAddress::host), allowed.names().stream())
                .distinct();
    }
}
