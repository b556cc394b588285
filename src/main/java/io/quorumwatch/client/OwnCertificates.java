package io.quorumwatch.client;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.internal.PemStores;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Looks for the cause of a failed TLS connection in the agent's own files. Vert.x reports an unusable key with an untyped exception, and
 * many servers just close the connection on an expired certificate. Nothing is inspected beforehand, as a server may ignore the certificate.
 */
public final class OwnCertificates {

    private static final long READ_TIMEOUT_MILLIS = 500;

    private OwnCertificates() {}

    /** Returns a local failure if the files explain this one, or else the failure itself. The future never fails. */
    public static Future<RequestFailure> explain(
            Vertx vertx, RequestFailure failure, AccessFiles files, Access access, Instant now) {
        if (!mayBeOurs(failure) || (access.identity() == null && access.caFile() == null)) {
            return Future.succeededFuture(failure);
        }
        return files.tls(access)
                .timeout(READ_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                // Loading a key takes too long for an event loop. Each caller waits for its result, which bounds the
                // queue.
                .compose(tls -> vertx.executeBlocking(() -> inspect(failure, access, tls, now)))
                .otherwise(failure);
    }

    private static boolean mayBeOurs(RequestFailure failure) {
        TlsFault fault = failure.tls();
        return switch (failure.kind()) {
            case CLOSED, TLS, UNCLASSIFIED ->
                fault == null || fault == TlsFault.REJECTED || fault == TlsFault.CLIENT_CERTIFICATE;
            default -> false;
        };
    }

    private static RequestFailure inspect(RequestFailure failure, Access access, ClientSSLOptions tls, Instant now) {
        if (tls.getTrustOptions() instanceof PemTrustOptions trust) {
            try {
                var unused = PemStores.trustStore(trust.getCertValues().get(0));
            } catch (Exception malformed) {
                return unusable("ca-file " + access.caFile() + " is unusable: " + malformed.getMessage());
            }
        }
        Access.Identity identity = access.identity();
        if (identity == null || !(tls.getKeyCertOptions() instanceof PemKeyCertOptions pem)) {
            return failure;
        }
        try {
            KeyStore store = PemStores.keyStore(pem.getKeyValue(), pem.getCertValue());
            return PemStores.keyMatches(store)
                    ? checkDates(failure, PemStores.leaf(store), identity.certificateFile(), now)
                    : unusable("key-file " + identity.keyFile() + " does not match cert-file");
        } catch (Exception malformed) {
            // The parser's message could quote the key.
            return unusable("key-file " + identity.keyFile() + " or its cert-file is not valid PEM");
        }
    }

    private static RequestFailure checkDates(
            RequestFailure failure, X509Certificate certificate, Path file, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (!now.isBefore(from) && !now.isAfter(until)) {
            return failure;
        }
        String problem = now.isAfter(until) ? "expired at " + until : "is not valid before " + from;
        return failure.withKind(Kind.AGENT_CERTIFICATE)
                .withDetail("the agent's certificate " + problem + " (cert-file " + file + ")");
    }

    private static RequestFailure unusable(String detail) {
        return RequestFailure.of(Kind.AGENT_FILE, detail);
    }
}
