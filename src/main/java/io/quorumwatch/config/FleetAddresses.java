package io.quorumwatch.config;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Parses and classifies fleet addresses without DNS lookups. */
final class FleetAddresses {

    private FleetAddresses() {}

    /** Reads {@code HOST[:PORT]}. Returns null if the setting is absent or invalid. */
    static @Nullable ListenAddress read(@Nullable Setting setting, int defaultPort) {
        String allowed = "HOST, HOST:PORT or [IPV6]:PORT with a port from 1 to 65535";
        String text = setting == null ? null : setting.text(allowed);
        if (setting == null || text == null) {
            return null;
        }
        ListenAddress address = ListenAddress.parse(text);
        if (address == null && !text.matches("\\d+")) {
            address = ListenAddress.parse(text + ':' + defaultPort);
        }
        if (address == null || address.port() == 0) {
            setting.refuse(OneLine.quoted(text), allowed, ListenAddress.nearest(text));
            return null;
        }
        return address;
    }

    /** Like {@link #read}, for an address that agents connect to. */
    static @Nullable ListenAddress readDestination(@Nullable Setting setting, int defaultPort) {
        ListenAddress address = read(setting, defaultPort);
        if (setting != null && address != null && matches(address, InetAddress::isAnyLocalAddress)) {
            setting.refuse("an address that other agents can connect to, not a wildcard");
            return null;
        }
        return address;
    }

    static boolean isLoopback(ListenAddress address) {
        return address.host().equalsIgnoreCase("localhost") || matches(address, InetAddress::isLoopbackAddress);
    }

    private static boolean matches(ListenAddress address, Predicate<InetAddress> test) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(address.host());
        return literal != null && test.test(literal);
    }
}
