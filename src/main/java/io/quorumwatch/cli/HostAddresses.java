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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Decides whether two names stand for the same machine, as seen from the machine that runs the command. Blocks. */
final class HostAddresses {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_LOOKUPS = 16;

    private final Map<String, List<InetAddress>> resolved = new HashMap<>();

    /** Whether the server runs on the host. This machine has several addresses, and a server may use any of them. False unless both resolve. */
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

    /** The addresses of a name, without the scope of an IPv6 address; empty if it does not resolve. */
    List<String> of(String name) {
        return resolve(name).stream().map(NetUtil::toAddressString).toList();
    }

    boolean isLoopback(String name) {
        return !resolve(name).isEmpty() && resolve(name).stream().allMatch(InetAddress::isLoopbackAddress);
    }

    /** Resolves the names side by side, within one timeout. */
    void resolveAll(List<String> names) {
        List<String> unknown = names.stream()
                .distinct()
                .filter(name -> !resolved.containsKey(name))
                .toList();
        if (unknown.isEmpty()) {
            return;
        }
        ExecutorService threads = Executors.newFixedThreadPool(Math.min(unknown.size(), MAX_LOOKUPS), task -> {
            Thread thread = new Thread(task, "quorumwatch-lookup");
            thread.setDaemon(true);
            return thread;
        });
        try {
            Map<String, CompletableFuture<List<InetAddress>>> lookups = new HashMap<>();
            unknown.forEach(name -> lookups.put(
                    name,
                    CompletableFuture.supplyAsync(() -> lookUp(name), threads)
                            .completeOnTimeout(List.of(), TIMEOUT.toSeconds(), TimeUnit.SECONDS)));
            lookups.forEach((name, lookup) -> resolved.put(name, lookup.join()));
        } finally {
            threads.shutdownNow();
        }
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
        resolveAll(List.of(name));
        return resolved.getOrDefault(name, List.of());
    }

    private static List<InetAddress> lookUp(String name) {
        try {
            return List.of(InetAddress.getAllByName(name));
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }
}
