package io.quorumwatch.fleet.transport.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.ListenAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownHostsTest {

    private static final List<String> CANDIDATES =
            List.of("127.0.0.9", "::1", "192.0.2.1", "2001:db8::1", "192.0.2.2", "198.51.100.7");

    private final Map<String, List<String>> dns = new HashMap<>(
            Map.of("agents.test", List.of("192.0.2.1", "2001:db8::1"), "shop.test", List.of("192.0.2.2")));
    private final KnownHosts hosts = new KnownHosts(List.of(new ListenAddress("agents.test", 5701)), this::resolve);

    @Test
    void admitsLoopbackAndBothFamiliesOfThePeers() {
        hosts.refresh();

        assertThat(admitted()).containsExactly("127.0.0.9", "::1", "192.0.2.1", "2001:db8::1");
    }

    @Test
    void appliesAChangeOfTheAllowedRangesAndNames() {
        hosts.allow(new AllowedHosts(List.of("198.51.100.0/24", "shop.test")));
        hosts.refresh();
        assertThat(admitted()).isEqualTo(CANDIDATES);

        hosts.allow(AllowedHosts.NONE);
        assertThat(admitted()).doesNotContain("192.0.2.2", "198.51.100.7");
    }

    @Test
    void keepsThePeersWhileTheirNameDoesNotResolve() {
        hosts.refresh();
        dns.clear();
        hosts.refresh();
        assertThat(admitted()).contains("192.0.2.1");

        dns.put("agents.test", List.of("192.0.2.2"));
        hosts.refresh();
        assertThat(admitted()).contains("192.0.2.2").doesNotContain("192.0.2.1");
    }

    private Stream<String> admitted() {
        return CANDIDATES.stream().filter(each -> hosts.admits(NetUtil.createInetAddressFromIpAddressString(each)));
    }

    private InetAddress[] resolve(String name) throws UnknownHostException {
        if (!dns.containsKey(name)) {
            throw new UnknownHostException(name);
        }
        return dns.get(name).stream()
                .map(NetUtil::createInetAddressFromIpAddressString)
                .toArray(InetAddress[]::new);
    }
}
