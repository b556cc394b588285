package io.quorumwatch.profile.zookeeper;

import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.reader.Look;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The certificate that a server with {@code sslQuorum} presents at its election port. Open links outlast its expiry, but no new one is made. */
final class QuorumCertificate {

    private static final Pattern PORT = Pattern.compile(":(\\d{1,4}|[1-5]\\d{4})$");

    private QuorumCertificate() {}

    /** Returns the server's own election port, or 0 if the scrape does not have it. */
    static int electionPort(Look scrape) {
        JsonResponse voters = scrape.responses().get("voters");
        JsonResponse configuration = scrape.responses().get("configuration");
        if (voters == null || configuration == null) {
            return 0;
        }
        Matcher port = PORT.matcher(voters.json()
                .path("current_config")
                .path(configuration.json().path("server_id").asText())
                .at("/election_addresses/0")
                .asText());
        return port.find() ? Integer.parseInt(port.group(1)) : 0;
    }

    /** Adds the time that is left for the certificate at the server's election port, if that has been read. */
    static void addTo(Signals.Builder signals, Look scrape) {
        ProbeResult probe = scrape.probe();
        if (probe == null) {
            return;
        }
        String host = UrlHost.host(Objects.requireNonNull(scrape.member().metrics()));
        int port = electionPort(scrape);
        probe.peerCertificates().stream()
                .filter(each -> isAt(URI.create(each.url()), host, port))
                .map(PeerCertificate::expiry)
                .flatMap(Stream::ofNullable)
                .findFirst()
                .ifPresent(expiry -> add(signals, expiry, scrape.answeredAt()));
    }

    /** A recording, or a server without a quorum, may not name the port. */
    private static boolean isAt(URI url, @Nullable String host, int port) {
        return Objects.equals(host, UrlHost.host(url)) && (port == 0 || port == UrlHost.port(url));
    }

    private static void add(Signals.Builder signals, Instant expiry, Instant now) {
        signals.set("quorum-certificate-hours", (double)
                Duration.between(now, expiry).toHours());
        signals.set("quorum-certificate-expired", expiry.isAfter(now) ? 0 : 1);
    }
}
