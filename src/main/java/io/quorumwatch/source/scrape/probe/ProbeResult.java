package io.quorumwatch.source.scrape.probe;

import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.bus.ScrapeFailure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The uninterpreted result of one probe.
 *
 * @param responses by {@link ProbePlan.Request#name()}; requests after the first one without a response are not sent and have no entry
 * @param peerCertificates the latest results for the peer ports of the whole cluster
 * @param authorityExpiry see {@code IssuingAuthority.expiry()}
 */
public record ProbeResult(
        Connection connection,
        Map<String, Response> responses,
        List<PeerCertificate> peerCertificates,
        @Nullable Instant authorityExpiry,
        PeerIssuer peerIssuer) {

    /** Whether the CA has also issued the certificates at all peer ports. It is only checked once the CA has expired. */
    public enum PeerIssuer {
        UNPROVEN,
        /** The first handshakes are under way. */
        PENDING,
        SAME
    }

    public ProbeResult {
        responses = Map.copyOf(responses);
        peerCertificates = List.copyOf(peerCertificates);
    }

    /** A result without the expiry of a CA. */
    public ProbeResult(Connection connection, Map<String, Response> responses, List<PeerCertificate> peerCertificates) {
        this(connection, responses, peerCertificates, null, PeerIssuer.UNPROVEN);
    }

    /** A result without peer certificates. */
    public ProbeResult(Connection connection, Map<String, Response> responses) {
        this(connection, responses, List.of());
    }

    /**
     * The outcome of one request.
     *
     * @param status the HTTP status; 0 without a complete response
     * @param failure why there is no complete response
     */
    public record Response(
            int status, String body, @Nullable ScrapeFailure failure) {}
}
