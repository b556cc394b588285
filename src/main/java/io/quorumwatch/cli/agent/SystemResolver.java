package io.quorumwatch.cli.agent;

import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.time.SystemClock;
import io.vertx.core.Vertx;
import io.vertx.core.dns.AddressResolverOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Configures the executable's resolver so that a name resolves as it does for the system's own tools. */
final class SystemResolver {

    private static final Path RESOLV_CONF = Path.of("/etc/resolv.conf");

    private SystemResolver() {}

    /** Vert.x applies the system's {@code ndots} only if the search domains are set explicitly. */
    static AddressResolverOptions options() {
        AddressResolverOptions options =
                new AddressResolverOptions().setHostsRefreshPeriod(10).setHostsRefreshPeriodUnit(TimeUnit.SECONDS);
        searchDomains(RESOLV_CONF).forEach(options::addSearchDomain);
        // With Docker's ndots:0, Netty would try no search domain.
        return options.setNdots(Math.max(1, options.getNdots()));
    }

    /** Lets a new instance also resolve what only the system can. */
    static void addFallback(Vertx vertx) {
        // The JVM would keep an address for 30 s after its member has moved.
        Security.setProperty("networkaddress.cache.ttl", "1");
        LookupFallback fallback =
                new LookupFallback(searchDomains(RESOLV_CONF), new SystemLookup(), new SystemClock()::nanos);
        VertxInternals.decorateLookups(vertx, fallback::around);
    }

    /** Returns the domains of the file's last {@code search} or {@code domain} line, and none if the file cannot be read. */
    static List<String> searchDomains(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+", -1)))
                    .filter(fields ->
                            fields.size() > 1 && List.of("search", "domain").contains(fields.get(0)))
                    .reduce((earlier, later) -> later)
                    .stream()
                    .flatMap(fields -> fields.stream().skip(1))
                    // systemd-resolved writes "search ." if there are no domains.
                    .filter(domain -> !domain.equals("."))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
