package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IssuingAuthorityTest {

    private static final Path TLS = Path.of("src/test/resources/tls");
    private static final Instant EXPIRED = Instant.parse("2021-01-01T00:00:00Z");
    private static final Instant RENEWED = Instant.parse("2121-01-01T00:00:00Z");

    private final IssuingAuthority authority = new IssuingAuthority();

    @Test
    void theLatestIssuerInTheFileCounts() throws Exception {
        try (InputStream pem = Files.newInputStream(TLS.resolve("outlasting.pem"))) {
            Certificate leaf = CertificateFactory.getInstance("X.509").generateCertificate(pem);
            authority.onChain(List.of(leaf));
        }

        assertThat(expiryWith("root-expired.pem", "authority.pem")).isEqualTo(EXPIRED);
        assertThat(expiryWith("root-expired.pem", "root-rekeyed.pem")).isEqualTo(EXPIRED);
        assertThat(expiryWith("root-renewed.pem", "root-expired.pem")).isEqualTo(RENEWED);
        assertThat(expiryWith("README.md")).isEqualTo(RENEWED);
        assertThat(expiryWith("authority.pem")).isNull();
    }

    private @Nullable Instant expiryWith(String... files) throws Exception {
        Buffer bundle = Buffer.buffer();
        for (String file : files) {
            bundle.appendBytes(Files.readAllBytes(TLS.resolve(file)));
        }
        authority.onFile(bundle);
        return authority.expiry();
    }
}
