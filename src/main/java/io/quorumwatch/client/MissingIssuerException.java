package io.quorumwatch.client;

import java.security.cert.CertificateException;

/** A server sent only its own certificate, whose issuer is not trusted. That issuer is an intermediate, or another root. */
final class MissingIssuerException extends CertificateException {

    private static final long serialVersionUID = 1;

    MissingIssuerException(CertificateException cause) {
        super(cause.getMessage(), cause);
    }
}
