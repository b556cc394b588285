package io.quorumwatch.cli.agent;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Whose signature under an agent's certificate is believed, and what is said when it is not. */
final class AgentTrust {

    private AgentTrust() {}

    /** Believes the authorities in this file and no others, as {@code tls.ca-file} does for members. */
    static SSLContext in(Path authorities) {
        try {
            TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trusted.init(Pem.authorities(authorities));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trusted.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException unusable) {
            throw CommandFailure.usage(
                    "--ca-file: " + (Files.isReadable(authorities) ? "no certificate in" : "cannot read") + " '"
                            + authorities + "'; expected a file with PEM certificates");
        }
    }

    /**
     * What is wrong with the certificate that was shown, with the remedy; null when the failure is none of a certificate.
     *
     * @param authorities who was believed; null for those whom every program of this machine believes
     */
    static @Nullable String complaint(Throwable failure, @Nullable Path authorities) {
        String refused = null;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathBuilderException) {
                return "the certificate is not trusted: its issuer is not "
                        + (authorities == null ? "in the system trust store" : "in " + authorities)
                        + "; pass the CA certificate with --ca-file FILE";
            }
            if (cause instanceof CertificateException) {
                refused = cause.getMessage();
            }
        }
        return refused == null
                ? null
                : "certificate verification failed (" + refused
                        + "); use a host name from the certificate in --url, or renew it if it has expired";
    }
}
