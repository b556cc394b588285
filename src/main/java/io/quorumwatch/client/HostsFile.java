package io.quorumwatch.client;

import io.netty.resolver.HostsFileEntriesProvider;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The IPv6 addresses in the hosts file, which the resolver of Vert.x leaves out for a name that also has an IPv4 address there. */
final class HostsFile {

    private static final Duration TIMEOUT = Duration.ofMillis(200);

    private final Vertx vertx;
    private @Nullable Future<HostsFileEntriesProvider> entries;

    HostsFile(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Never fails: a file that cannot be read in time has no addresses. */
    synchronized Future<List<InetAddress>> ipv6Addresses(String host) {
        if (entries == null || entries.isComplete()) {
            entries = vertx.executeBlocking(this::read, false);
        }
        return entries.map(file -> file.ipv6Entries().getOrDefault(host.toLowerCase(Locale.ROOT), List.of()))
                .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .otherwise(List.of());
    }

    private HostsFileEntriesProvider read() {
        String path = VertxInternals.hostsPath(vertx);
        HostsFileEntriesProvider.Parser parser = HostsFileEntriesProvider.parser();
        return path == null ? parser.parseSilently() : parser.parseSilently(new File(path));
    }
}
