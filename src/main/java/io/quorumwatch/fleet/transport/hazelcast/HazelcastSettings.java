package io.quorumwatch.fleet.transport.hazelcast;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.spi.MemberAddressProvider;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the Hazelcast configuration in code, so that no {@code cluster.xml} on the class path can change it. */
final class HazelcastSettings {

    private static final Map<String, String> GENERAL = Map.of(
            "hazelcast.phone.home.enabled", "false",
            "hazelcast.discovery.enabled", "true",
            "hazelcast.socket.server.bind.any", "false",
            "hazelcast.socket.client.bind", "false",
            "hazelcast.logging.type", "slf4j",
            "hazelcast.health.monitoring.level", "OFF");

    /**
     * The defaults suit a data grid: a minute to remove a member and five to merge. The mastership claim timeout must stay long: it is also
     * the claim's number of attempts, and a member that has not yet noticed the loss of the master is expelled when they run out.
     * A join may last as long as the peers' {@link MembershipGate} waits for DNS.
     */
    private static final Map<String, String> TIMING = Map.of(
            "hazelcast.heartbeat.interval.seconds", "1",
            "hazelcast.max.no.heartbeat.seconds", "10",
            "hazelcast.member.list.publish.interval.seconds", "5",
            "hazelcast.wait.seconds.before.join", "0",
            "hazelcast.max.join.seconds", "45",
            "hazelcast.merge.first.run.delay.seconds", "2",
            "hazelcast.merge.next.run.delay.seconds", "2",
            "hazelcast.graceful.shutdown.max.wait", "2");

    /** Hazelcast stores only a few subscriptions. */
    private static final Map<String, String> FOOTPRINT = Map.of(
            "hazelcast.partition.count", "7",
            "hazelcast.io.thread.count", "1",
            "hazelcast.operation.thread.count", "2",
            "hazelcast.operation.generic.thread.count", "2",
            "hazelcast.slow.operation.detector.enabled", "false");

    private HazelcastSettings() {}

    static Config create(ResolvedEndpoint endpoint, PeerDiscovery discovery) {
        Config config = new Config().setClusterName("quorumwatch");
        Stream.of(GENERAL, TIMING, FOOTPRINT).forEach(properties -> properties.forEach(config::setProperty));
        config.getMetricsConfig().setEnabled(false);
        config.getJetConfig().setEnabled(false);
        restrictDeserialization(config.getSerializationConfig());

        // With only a member endpoint, the client, REST and memcache protocols are off.
        AdvancedNetworkConfig network = config.getAdvancedNetworkConfig().setEnabled(true);
        ServerSocketEndpointConfig member = new ServerSocketEndpointConfig()
                .setPort(endpoint.listen().getPort())
                .setPortAutoIncrement(false);
        member.setSocketConnectTimeoutSeconds(3);
        network.setMemberEndpointConfig(member);
        network.getMemberAddressProviderConfig().setEnabled(true).setImplementation(new FixedAddress(endpoint));
        for (JoinConfig join :
                List.of(network.getJoin(), config.getNetworkConfig().getJoin())) {
            join.getMulticastConfig().setEnabled(false);
            join.getAutoDetectionConfig().setEnabled(false);
        }
        network.getJoin().getDiscoveryConfig().setDiscoveryServiceProvider(settings -> discovery);
        return config;
    }

    /** Members use Java serialization only for exceptions, and reflective serialization for nothing. */
    private static void restrictDeserialization(SerializationConfig serialization) {
        JavaSerializationFilterConfig exceptions = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        exceptions
                .getWhitelist()
                .addPackages("java.lang", "com.hazelcast.core", "com.hazelcast.spi.exception")
                .addClasses(
                        "[Ljava.lang.StackTraceElement;",
                        "java.util.ArrayList",
                        "java.util.Collections$EmptyList",
                        "com.hazelcast.internal.partition.PartitionStateVersionMismatchException");
        serialization.setJavaSerializationFilterConfig(exceptions);
        JavaSerializationFilterConfig nothing = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        nothing.getBlacklist().addPrefixes("");
        serialization.getCompactSerializationConfig().setZeroConfigFilter(nothing);
    }

    private record FixedAddress(ResolvedEndpoint endpoint) implements MemberAddressProvider {

        @Override
        public InetSocketAddress getBindAddress() {
            return endpoint.listen();
        }

        @Override
        public InetSocketAddress getBindAddress(EndpointQualifier qualifier) {
            return endpoint.listen();
        }

        @Override
        public InetSocketAddress getPublicAddress() {
            return endpoint.advertise();
        }

        @Override
        public InetSocketAddress getPublicAddress(EndpointQualifier qualifier) {
            return endpoint.advertise();
        }
    }
}
