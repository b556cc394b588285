package io.quorumwatch.fleet.transport.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import io.quorumwatch.config.ListenAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerDiscoveryTest {

    @Test
    void followsEveryAddressOfANameAndCountsDualStackPeersOnce() {
        List<String> records = new ArrayList<>(List.of("192.0.2.1", "192.0.2.2", "2001:db8::2"));
        PeerDiscovery discovery = new PeerDiscovery(
                List.of(new ListenAddress("agents.test", 5701)),
                new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString("192.0.2.1"), 5701),
                host -> records.stream()
                        .map(NetUtil::createInetAddressFromIpAddressString)
                        .toArray(InetAddress[]::new));
        assertThat(discovery.discoverNodes()).hasSize(2);

        records.add("192.0.2.3");

        assertThat(discovery.discoverNodes())
                .extracting(node -> node.getPrivateAddress().getHost())
                .containsExactly("192.0.2.1", "192.0.2.2", "192.0.2.3");
        assertThat(discovery.expected()).isEqualTo(3);
    }
}
