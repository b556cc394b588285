package io.quorumwatch.cli.agent;

import io.netty.resolver.dns.DnsNameResolver;
import io.quorumwatch.internal.HostLookup;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Resolves the names that Netty gives up on. Netty ends its search at the first domain that times out, and knows neither
 * {@code nsswitch.conf} nor most options of {@code resolv.conf}. It still comes first, because it needs no thread and leaves a dead name
 * server sooner. Thread-safe.
 */
final class LookupFallback {

    /** A later answer serves the caller's next attempt. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    static final Duration MAX_AGE = Duration.ofSeconds(30);

    private record Answer(List<InetAddress> addresses, long nanos) {}

    private final List<String> searchDomains;
    private final HostLookup system;
    private final LongSupplier nanos;

    /** What only the fallback has found. It takes longer than a scrape may, so callers get this while the name is looked up again. */
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();

    LookupFallback(List<String> searchDomains, HostLookup system, LongSupplier nanos) {
        this.searchDomains = searchDomains;
        this.system = system;
        this.nanos = nanos;
    }

    HostLookup around(HostLookup netty) {
        return host -> {
            Future<List<InetAddress>> fresh = search(netty, host)
                    .onSuccess(found -> answers.remove(host))
                    .recover(failure -> fallBack(netty, host, failure));
            Answer known = answers.get(host);
            return known == null || isExpired(known) ? fresh : Future.succeededFuture(known.addresses());
        };
    }

    /** A name that ends in a search domain is complete, whatever {@code ndots} says, and need not wait for the other domains. */
    private Future<List<InetAddress>> search(HostLookup netty, String host) {
        boolean complete = searchDomains.stream().anyMatch(domain -> host.endsWith("." + domain));
        return netty.addresses(complete ? absolute(host) : host);
    }

    private Future<List<InetAddress>> fallBack(HostLookup netty, String host, Throwable failure) {
        // The C library also tries the name itself after a timeout, but by default only after ten seconds.
        Future<List<InetAddress>> itself = DnsNameResolver.isTimeoutError(failure) && host.contains(".")
                ? netty.addresses(absolute(host))
                : Future.failedFuture(failure);
        return itself.recover(unknown -> system.addresses(host))
                .onComplete(found -> remember(host, found), unknown -> answers.remove(host))
                .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .recover(unknown -> Future.failedFuture(failure));
    }

    private void remember(String host, List<InetAddress> addresses) {
        if (answers.put(host, new Answer(addresses, nanos.getAsLong())) == null) {
            answers.values().removeIf(this::isExpired);
        }
    }

    private boolean isExpired(Answer answer) {
        return nanos.getAsLong() - answer.nanos() >= MAX_AGE.toNanos();
    }

    private static String absolute(String host) {
        return host.endsWith(".") ? host : host + ".";
    }
}
