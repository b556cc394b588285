package io.quorumwatch.cli;

import io.netty.util.NetUtil;
import io.quorumwatch.cli.console.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Decides whether two names stand for the same machine, as seen from the machine that runs the command. Blocks. */
final class HostAddresses {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Map<String, List<InetAddress>> resolved = new HashMap<>();

    /**
     * Whether the server runs on the host. This machine has several addresses, and a server may use any of them.
     *
     * @throws CommandFailure if a name does not resolve
     */
    boolean isOn(String server, String host) {
        List<InetAddress> ofHost = resolve(host);
        List<InetAddress> ofServer = resolve(server);
        if (ofServer.stream().anyMatch(ofHost::contains)) {
            return true;
        }
        // Written as addresses, those of the loopback range stand for different hosts, as in a test setup.
        boolean literal = NetUtil.isValidIpV4Address(host) && isLoopback(host);
        return isThisMachine(ofHost, !literal) && isThisMachine(ofServer, !literal);
    }

    /** Throws {@link CommandFailure} unless the name resolves. */
    void requireResolvable(String name) {
        var unused = resolve(name);
    }

    boolean isLoopback(String name) {
        return resolve(name).stream().allMatch(InetAddress::isLoopbackAddress);
    }

    /** Whether the name stands for whichever machine uses it. A host's own name does not, although Debian resolves it to loopback there. */
    boolean isLocalEverywhere(String name) {
        boolean reserved = name.matches("(?i)(ip6-)?localhost.*|.*\\.localhost|[\\d.]+|.*:.*");
        return reserved
                && resolve(name).stream().allMatch(each -> each.isLoopbackAddress() || each.isAnyLocalAddress());
    }

    private static boolean isThisMachine(List<InetAddress> addresses, boolean anyLoopback) {
        try {
            for (InetAddress address : addresses) {
                if ((anyLoopback && address.isLoopbackAddress())
                        || NetworkInterface.getByInetAddress(address) != null) {
                    return true;
                }
            }
            return false;
        } catch (IOException failure) {
            throw CommandFailure.failed("cannot list the addresses of this machine: " + failure.getMessage());
        }
    }

    private List<InetAddress> resolve(String name) {
        List<InetAddress> addresses = resolved.computeIfAbsent(
                name,
                absent -> CompletableFuture.supplyAsync(() -> lookUp(name))
                        .completeOnTimeout(List.of(), TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .join());
        if (addresses.isEmpty()) {
            throw CommandFailure.failed(
                    "the name " + name + " does not resolve here, so the host's members are unknown");
        }
        return addresses;
    }

    private static List<InetAddress> lookUp(String name) {
        try {
            return List.of(InetAddress.getAllByName(name));
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }
}
