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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All addresses that the hosts file has for a name. The resolver of Vert.x returns only one of them. */
final class HostsFile {

    private static final Duration TIMEOUT = Duration.ofMillis(200);

    private final Vertx vertx;
    private @Nullable Future<HostsFileEntriesProvider> entries;

    HostsFile(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Never fails: a file that cannot be read in time has no addresses. */
    synchronized Future<List<InetAddress>> addresses(String host) {
        if (entries == null || entries.isComplete()) {
            entries = vertx.executeBlocking(this::read, false);
        }
        return entries.map(file -> Stream.of(file.ipv4Entries(), file.ipv6Entries())
                        .flatMap(family -> family.getOrDefault(host.toLowerCase(Locale.ROOT), List.of()).stream())
                        .toList())
                .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .otherwise(List.of());
    }

    private HostsFileEntriesProvider read() {
        String path = VertxInternals.hostsPath(vertx);
        HostsFileEntriesProvider.Parser parser = HostsFileEntriesProvider.parser();
        return path == null ? parser.parseSilently() : parser.parseSilently(new File(path));
    }
}
