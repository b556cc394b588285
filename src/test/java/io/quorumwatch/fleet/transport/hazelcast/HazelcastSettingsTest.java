package io.quorumwatch.fleet.transport.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.spi.exception.TargetNotMemberException;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import io.quorumwatch.config.ListenAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HazelcastSettingsTest {

    private final InetSocketAddress self = new InetSocketAddress(InetAddress.getLoopbackAddress(), 5701);
    private final Config config = HazelcastSettings.create(
            new ResolvedEndpoint(self, self), new PeerDiscovery(List.of(), self, InetAddress::getAllByName));

    @Test
    void contactsOnlyPeersAndServesOnlyMembers() {
        var network = config.getAdvancedNetworkConfig();

        assertThat(network.isEnabled()).isTrue();
        assertThat(network.getJoin().getMulticastConfig().isEnabled()).isFalse();
        assertThat(network.getJoin().isAutoDetectionEnabled()).isFalse();
        assertThat(network.getEndpointConfigs()).containsOnlyKeys(EndpointQualifier.MEMBER);
        assertThat(new HazelcastProperties(config).getBoolean(ClusterProperty.PHONE_HOME_ENABLED))
                .isFalse();
    }

    @Test
    void deserializesExceptionsButNoOtherClasses() {
        assertThat(roundTrip(new TargetNotMemberException("gone"))).isInstanceOf(TargetNotMemberException.class);
        assertThatThrownBy(() -> roundTrip(new AtomicLong())).hasMessageContaining("not allowed");
        assertThatThrownBy(() -> roundTrip(new ListenAddress("a", 1)))
                .hasStackTraceContaining("zero configuration Compact");
    }

    private Object roundTrip(Object value) {
        var serialization = new DefaultSerializationServiceBuilder()
                .setConfig(config.getSerializationConfig())
                .build();
        return serialization.toObject(serialization.toData(value));
    }
}
