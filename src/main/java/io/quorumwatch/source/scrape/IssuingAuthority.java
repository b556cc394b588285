package io.quorumwatch.source.scrape;

import io.quorumwatch.internal.PemStores;
import io.vertx.core.buffer.Buffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Finds when the certificate in {@code ca-file} that issued one member's chain expires. Java ignores the dates of a trusted certificate,
 * whereas Go rejects an expired one. Used from one event loop only.
 */
final class IssuingAuthority {

    private List<Certificate> chain = List.of();

    /** The result is kept until the file or the chain changes, because it takes a signature check. */
    private @Nullable Buffer searchedFile;

    private @Nullable X509Certificate issuer;

    /** The results of {@link #hasIssued(List)}, which every scrape asks for. */
    private final Map<List<Certificate>, Boolean> otherChains = new WeakHashMap<>();

    void onHandshake(@Nullable SSLSession session) {
        try {
            onChain(session == null ? List.of() : List.of(session.getPeerCertificates()));
        } catch (SSLPeerUnverifiedException noCertificate) {
            onChain(List.of());
        }
    }

    void onChain(List<Certificate> presented) {
        if (!presented.equals(chain)) {
            chain = presented;
            searchedFile = null;
        }
    }

    /** An unusable file, as during a rotation, leaves the previous result. */
    void onFile(Buffer file) {
        if (file.equals(searchedFile)) {
            return;
        }
        searchedFile = file;
        try {
            KeyStore trusted = PemStores.trustStore(file);
            X509Certificate latest = null;
            for (String alias : Collections.list(trusted.aliases())) {
                if (trusted.getCertificate(alias) instanceof X509Certificate authority
                        && chain.stream().anyMatch(each -> hasIssued(authority, each))) {
                    latest = latest == null || expiry(authority).isAfter(expiry(latest)) ? authority : latest;
                }
            }
            issuer = latest;
            otherChains.clear();
        } catch (Exception unusable) {
            // The connection fails too, and reports why.
        }
    }

    /** The latest, if the file has several issuers, such as an old and a renewed root; null if it has none. */
    @Nullable
    Instant expiry() {
        return issuer == null ? null : expiry(issuer);
    }

    private static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** Whether the same certificate has issued another chain. */
    boolean hasIssued(List<Certificate> other) {
        X509Certificate authority = issuer;
        return authority != null
                && otherChains.computeIfAbsent(other, key -> key.stream().anyMatch(each -> hasIssued(authority, each)));
    }

    private static boolean hasIssued(X509Certificate authority, Certificate certificate) {
        if (!(certificate instanceof X509Certificate issued)
                || !issued.getIssuerX500Principal().equals(authority.getSubjectX500Principal())) {
            return false;
        }
        try {
            issued.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
