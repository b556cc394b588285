package io.quorumwatch.source.check;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystem;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads the agent's certificate from its file, because a server that rejects it may close the connection before there is a session. */
final class CertificateFiles {

    private static final long READ_TIMEOUT_MILLIS = 500;

    private CertificateFiles() {}

    /** The expiry of the first certificate. Null if the file is unusable, which the check itself reports. */
    static Future<@Nullable Instant> expiry(FileSystem files, Path file) {
        return files.readFile(file.toString())
                .timeout(READ_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .map(CertificateFiles::parse)
                .otherwiseEmpty();
    }

    private static Instant parse(Buffer pem) {
        // The file may have the key first.
        int start = Math.max(0, pem.toString(StandardCharsets.ISO_8859_1).indexOf("-----BEGIN CERTIFICATE"));
        try {
            var certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(start, pem.length())));
            return certificate.getNotAfter().toInstant();
        } catch (CertificateException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }
}
