package io.quorumwatch.source.scrape;

import static io.quorumwatch.source.scrape.ScrapeFixture.OFTEN;
import static io.quorumwatch.source.scrape.ScrapeFixture.PAGE;
import static io.quorumwatch.source.scrape.ScrapeFixture.SHORT_TIMEOUT;
import static io.quorumwatch.source.scrape.ScrapeFixture.cluster;
import static io.quorumwatch.source.scrape.ScrapeFixture.scraping;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scrape that fails through the agent's own files or resolver says so. */
@ExtendWith(VertxExtension.class)
class AgentFaultsVertxTest {

    private static final Path TLS = Path.of("src/test/resources/tls");

    @ParameterizedTest
    @CsvSource({
        "expired.pem, member.key, AGENT_CERTIFICATE, certificate expired at 2021",
        "member.pem, other.key, AGENT_FILE, does not match cert-file",
        "member.pem, , AGENT_FILE, empty.key or its cert-file is not valid PEM"
    })
    void blamesItsOwnCertificateOrKey(
            String certificate, @Nullable String key, Kind kind, String detail, Vertx vertx, @TempDir Path directory)
            throws Exception {
        FakeMember server = FakeMember.start(
                vertx,
                FakeAnswer.page(PAGE),
                new NetServerOptions()
                        .setSsl(true)
                        .setClientAuth(ClientAuth.REQUIRED)
                        .setTrustOptions(new PemTrustOptions()
                                .addCertPath(TLS + "/authority.pem")
                                .addCertPath(TLS + "/old-authority.pem"))
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertPath(TLS + "/member.pem")
                                .setKeyPath(TLS + "/member.key")));
        Path keyFile = key == null ? Files.createFile(directory.resolve("empty.key")) : TLS.resolve(key);
        Access access = Records.access(
                null, null, null, null, null, true, new Access.Identity(TLS.resolve(certificate), keyFile));

        RequestFailure failure =
                firstFailure(vertx, "https://127.0.0.1:" + server.port(), access, Duration.ofSeconds(18));

        assertThat(failure.kind()).as(failure.toString()).isEqualTo(kind);
        assertThat(failure.detail()).contains(detail);
    }

    @Test
    void failedScrapesEndWhileEveryWorkerIsBusy() throws Exception {
        Vertx vertx = Vertx.vertx(new VertxOptions().setWorkerPoolSize(1));
        CountDownLatch released = new CountDownLatch(1);
        try {
            int port = Waiting.await(vertx.createNetServer()
                            .connectHandler(socket -> {
                                var unusedClose = socket.close();
                            })
                            .listen(0, "127.0.0.1"))
                    .actualPort();
            var unused = vertx.executeBlocking(() -> released.await(1, TimeUnit.HOURS), false);
            Access access = Records.access(null, null, null, TLS.resolve("authority.pem"), null, false, null);
            MemberConfig member =
                    new MemberConfig("m", "committee", URI.create("https://127.0.0.1:" + port), access, null);
            ScrapeFixture fixture = scraping(vertx, cluster("acme", OFTEN, Duration.ofSeconds(18), member));

            for (int scrapes = 0; scrapes < 3; scrapes++) {
                assertThat(fixture.nextLook("m").cause().kind()).isEqualTo(Kind.CLOSED);
            }
        } finally {
            released.countDown();
            var unused = Waiting.await(vertx.close());
        }
    }

    @Test
    void aSilentNameServerIsNotATimeoutOfTheMember() throws Exception {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Vertx vertx = Vertx.vertx(new VertxOptions()
                    .setAddressResolverOptions(
                            new AddressResolverOptions().addServer("127.0.0.1:" + silent.getLocalPort())));
            try {
                assertThat(firstFailure(vertx, "http://member.test", Access.PLAIN, SHORT_TIMEOUT)
                                .kind())
                        .isEqualTo(Kind.DNS);
            } finally {
                var unused = Waiting.await(vertx.close());
            }
        }
    }

    private static RequestFailure firstFailure(Vertx vertx, String url, Access access, Duration timeout)
            throws Exception {
        MemberConfig member = new MemberConfig("m", "committee", URI.create(url), access, null);
        return scraping(vertx, cluster("acme", OFTEN, timeout, member))
                .nextLook("m")
                .cause();
    }
}
