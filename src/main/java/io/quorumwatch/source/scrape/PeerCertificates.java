package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.source.scrape.probe.ProbeResult.PeerIssuer;
import io.vertx.core.Future;
import java.net.URI;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the certificates at the peer ports of one cluster. The member lists come from the network, so only the hosts of configured
 * members are contacted. The results are shared by all probes: a member with a bad peer certificate often responds to no scrape. Used from
 * one event loop only.
 */
final class PeerCertificates {

    /** The server logs every abandoned handshake, so a cluster without faults is checked rarely. */
    static final Duration QUIET_INTERVAL = Duration.ofMinutes(5);

    /** A result outlasts a restart of its member or a network fault, but not a port that stays closed to the agent. */
    static final Duration RETENTION = Duration.ofMinutes(15);

    /** Nothing waits for a handshake, and the first one of a busy agent is slow. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A port that gave no result is retried this often at the probe interval. */
    private static final int MAX_RETRIES = 5;

    private static final int MAX_PORTS = 32;

    /** See {@link PeerHandshake#run}. */
    interface Handshake {
        Future<PeerCertificate> run(URI url, Consumer<List<Certificate>> onChain);
    }

    private static final class Port {
        private @Nullable PeerCertificate result;
        private List<Certificate> chain = List.of();
        private Instant listedAt = Instant.MIN;
        private Instant startedAt = Instant.MIN;
        private Instant readAt = Instant.MIN;
        private boolean running;
        private int failures;

        /** Whether it is not known to be meant for TLS. Such a port also serves elections, so a fault does not expedite its check. */
        private boolean optional;
    }

    private final Handshake handshake;
    private final Supplier<List<MemberConfig>> members;
    private final Duration probeInterval;
    private final Map<URI, Port> ports = new TreeMap<>();
    private Instant urgentAt = Instant.MIN;

    PeerCertificates(Handshake handshake, Supplier<List<MemberConfig>> members, Duration probeInterval) {
        this.handshake = handshake;
        this.members = members;
        this.probeInterval = probeInterval;
    }

    /** Stores the URLs of one member's list. Lists can differ, so a URL is dropped only when none has had it for a while. */
    void listed(List<URI> urls, Instant now) {
        ports.values()
                .removeIf(port -> port.listedAt
                        .plus(port.optional ? RETENTION : probeInterval.multipliedBy(3))
                        .isBefore(now));
        for (URI url : urls) {
            if (ports.size() < MAX_PORTS || ports.containsKey(url)) {
                ports.computeIfAbsent(url, key -> new Port()).listedAt = now;
            }
        }
        checkDue(now);
    }

    /**
     * Stores a port on the host of a member that may or may not use TLS. A plain port takes a handshake for a peer's greeting, so it gets no second
     * one, unless another port of the cluster has shown a certificate.
     */
    void mayUseTls(URI member, int number, Instant now) {
        URI url = URI.create("tls://" + UrlHost.host(member) + ":" + number);
        if (ports.size() < MAX_PORTS || ports.containsKey(url)) {
            Port port = ports.computeIfAbsent(url, key -> new Port());
            port.optional = true;
            port.listedAt = now;
        }
        listed(List.of(url), now);
    }

    /** Asks for new results, because a member fails or restart advice is needed. No port is checked twice in one probe interval. */
    void expedite(Instant now) {
        urgentAt = now;
        checkDue(now);
    }

    List<PeerCertificate> results() {
        return ports.values().stream()
                .flatMap(port -> Stream.ofNullable(port.result))
                .toList();
    }

    /** Whether the authority has issued the certificates of all ports. */
    PeerIssuer issuer(IssuingAuthority authority) {
        if (ports.values().stream().anyMatch(port -> port.running && port.result == null)) {
            return PeerIssuer.PENDING;
        }
        return !ports.isEmpty() && ports.values().stream().allMatch(port -> authority.hasIssued(port.chain))
                ? PeerIssuer.SAME
                : PeerIssuer.UNPROVEN;
    }

    private void checkDue(Instant now) {
        ports.forEach((url, port) -> {
            if (port.optional && isPlain(port)) {
                return;
            }
            boolean urgent = (urgentAt.isAfter(port.startedAt) && !port.optional)
                    || (port.failures > 0 && port.failures <= MAX_RETRIES)
                    || (port.result != null && port.result.invalidAt(now));
            Duration interval = urgent || probeInterval.compareTo(QUIET_INTERVAL) > 0 ? probeInterval : QUIET_INTERVAL;
            if (!port.running && (!port.startedAt.plus(interval).isAfter(now) || port.startedAt.isAfter(now))) {
                check(url, port, now);
            }
        });
    }

    private boolean isPlain(Port port) {
        return port.result != null
                && PeerHandshake.NO_TLS.equals(port.result.unchecked())
                && ports.values().stream().allMatch(other -> other.readAt.equals(Instant.MIN));
    }

    private void check(URI url, Port port, Instant now) {
        port.startedAt = now;
        if (members.get().stream().noneMatch(member -> isDirectlyAt(member, url))) {
            port.result = PeerCertificate.skipped(url.toString(), "no member is scraped directly at that host");
            return;
        }
        port.running = true;
        var unused = handshake.run(url, chain -> port.chain = chain).onSuccess(result -> {
            port.running = false;
            port.failures = result.expiry() == null ? port.failures + 1 : 0;
            if (result.expiry() != null) {
                port.readAt = now;
            }
            if (result.expiry() != null || port.readAt.plus(RETENTION).isBefore(now)) {
                // Whether its peers compare names is a setting that the agent cannot read.
                port.result = port.optional && result.wrongName()
                        ? new PeerCertificate(result.url(), result.expiry(), false, null)
                        : result;
            }
        });
    }

    private static boolean isDirectlyAt(MemberConfig member, URI url) {
        URI metrics = member.metrics();
        return metrics != null
                && member.access().client().proxy() == null
                && Objects.requireNonNull(UrlHost.host(url)).equalsIgnoreCase(UrlHost.host(metrics));
    }
}
