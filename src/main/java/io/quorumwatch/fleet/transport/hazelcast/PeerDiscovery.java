package io.quorumwatch.fleet.transport.hazelcast;

import com.hazelcast.cluster.Address;
import com.hazelcast.spi.discovery.DiscoveryNode;
import com.hazelcast.spi.discovery.SimpleDiscoveryNode;
import com.hazelcast.spi.discovery.integration.DiscoveryService;
import io.quorumwatch.config.ListenAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Resolves {@code fleet.peers} whenever Hazelcast joins or searches for the other side of a split. Lookups block. */
final class PeerDiscovery implements DiscoveryService {

    /** Looks up all addresses of a host. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final List<ListenAddress> peers;
    private final InetSocketAddress self;
    private final Resolver resolver;
    private volatile int expected;
    private volatile List<String> unresolved = List.of();

    PeerDiscovery(List<ListenAddress> peers, InetSocketAddress self, Resolver resolver) {
        this.peers = peers;
        this.self = self;
        this.resolver = resolver;
        expected = peers.size();
    }

    /** Returns the number of agents according to the last lookup. A name that did not resolve counts as one. */
    int expected() {
        return expected;
    }

    List<String> unresolved() {
        return unresolved;
    }

    @Override
    public List<DiscoveryNode> discoverNodes() {
        Set<InetSocketAddress> found = new LinkedHashSet<>(List.of(self));
        List<String> failed = new ArrayList<>();
        for (ListenAddress peer : peers) {
            try {
                resolve(peer.host()).forEach(address -> found.add(new InetSocketAddress(address, peer.port())));
            } catch (UnknownHostException e) {
                failed.add(peer.host());
            }
        }
        expected = found.size() + failed.size();
        unresolved = List.copyOf(failed);
        return found.stream()
                .<DiscoveryNode>map(
                        address -> new SimpleDiscoveryNode(new Address(address.getAddress(), address.getPort())))
                .toList();
    }

    /** Prefers this agent's address family, so that a dual-stack peer counts once. */
    private List<InetAddress> resolve(String host) throws UnknownHostException {
        List<InetAddress> all = List.of(resolver.resolve(host));
        List<InetAddress> sameFamily =
                all.stream().filter(self.getAddress().getClass()::isInstance).toList();
        return sameFamily.isEmpty() ? all : sameFamily;
    }

    @Override
    public Map<String, String> discoverLocalMetadata() {
        return Map.of();
    }

    @Override
    public void start() {}

    @Override
    public void destroy() {}
}
