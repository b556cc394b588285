package io.quorumwatch.client;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Reads when the certificates of a TLS session expire. */
public final class CertificateExpiry {

    private CertificateExpiry() {}

    /**
     * Returns the earliest expiry in the member's chain, or null without TLS. Issuer certificates that have already expired are ignored:
     * the handshake succeeded without them.
     */
    public static @Nullable Instant ofServer(@Nullable SSLSession session, Instant now) {
        if (session == null) {
            return null;
        }
        try {
            return earliestExpiry(session.getPeerCertificates(), now);
        } catch (SSLPeerUnverifiedException noCertificate) {
            return null;
        }
    }

    /** The same for the chain that the agent presented; null if the member asked for none. */
    public static @Nullable Instant ofAgent(@Nullable SSLSession session, Instant now) {
        Certificate[] chain = session == null ? null : session.getLocalCertificates();
        return chain == null ? null : earliestExpiry(chain, now);
    }

    private static @Nullable Instant earliestExpiry(Certificate[] chain, Instant now) {
        Instant earliest = null;
        for (Certificate certificate : chain) {
            Instant expiry = ((X509Certificate) certificate).getNotAfter().toInstant();
            if (earliest == null || (expiry.isBefore(earliest) && expiry.isAfter(now))) {
                earliest = expiry;
            }
        }
        return earliest;
    }
}
