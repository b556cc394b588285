package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.ServerCertificate;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.OneCheck;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.junit5.VertxExtension;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What real TLS handshakes show about the certificate of a member. The expired one was valid in 2020. */
@ExtendWith(VertxExtension.class)
class ServerCertificatesVertxTest {

    private static final Path FILES = Path.of("src/test/resources/tls").toAbsolutePath();
    private static final String IN_2020 = "Mon, 01 Jun 2020 00:00:00 GMT";
    private static final String IN_2022 = "Wed, 01 Jun 2022 00:00:00 GMT";

    private final BlockingQueue<MemberReading> readings = new LinkedBlockingQueue<>();
    private volatile boolean closing;
    private Vertx vertx;
    private HttpServer server;
    private String tls;

    @BeforeEach
    void trustBothAuthorities(Vertx given, @TempDir Path directory) throws Exception {
        vertx = given;
        Path authorities = Files.writeString(
                directory.resolve("ca.pem"),
                Files.readString(FILES.resolve("authority.pem"))
                        + Files.readString(FILES.resolve("old-authority.pem")));
        tls = "tls: {ca-file: %s, server-name: member.test, cert-file: %2$s/agent.pem, key-file: %2$s/agent.key}"
                .formatted(authorities, FILES);
    }

    /** The handshake is enough: the server need not speak the check's protocol. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "zookeeper", "postgres"})
    void everyProtocolReportsTheExpiryAndRejectsAnExpiredCertificate(String protocol) throws Exception {
        assertThat(check(protocol, "member", "verify-ca").run().serverCertificate())
                .isEqualTo(new ServerCertificate(expiry("member"), true));
        assertThat(check(protocol, "expired", "verify-ca").run().fault()).isEqualTo(Fault.CERTIFICATE_EXPIRED);
    }

    @Test
    void aCheckThatDoesNotVerifyPassesAndSaysSo() throws Exception {
        ClientCheck check = check("postgres", "expired", "prefer").run();

        assertThat(check.passed()).isTrue();
        assertThat(check.serverCertificate()).isEqualTo(new ServerCertificate(expiry("expired"), false));
    }

    @Test
    void theDateOutlastsAClosedPort() throws Exception {
        OneCheck check = check("grpc", "member", "disable");
        ServerCertificate before = check.run().serverCertificate();
        Waiting.await(server.close());

        ClientCheck refused = check.run();

        assertThat(refused.fault()).isEqualTo(Fault.REFUSED);
        assertThat(refused.serverCertificate()).isNotNull().isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {IN_2020 + "| AGENT_CLOCK | false", IN_2022 + "| TLS | true", "soon | TLS | true"})
    void aCheckFailsOthersUnlessTheMembersClockContradictsTheExpiry(String date, Kind kind, boolean failed)
            throws Exception {
        int clients = listen("expired", date);
        scrape(profile("grpc", clients), "http://127.0.0.1:" + listen(null, date));

        ClientCheck check = next(reading -> reading.status().checks().stream()
                        .anyMatch(each -> each.cause() != null && each.cause().kind() != Kind.TIMEOUT))
                .status()
                .checks()
                .get(0);

        assertThat(check.cause().kind()).isEqualTo(kind);
        assertThat(check.failed()).isEqualTo(failed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {IN_2020 + "| AGENT_CLOCK", IN_2022 + "| TLS"})
    void theSameHoldsForProbesAndScrapes(String date, Kind kind) throws Exception {
        scrape("", "https://127.0.0.1:" + listen("member", date));
        assertThat(next(MemberReading::seen).cause()).isNull();

        var unused = Waiting.await(server.updateSSLOptions(new ServerSSLOptions().setKeyCertOptions(key("expired"))));
        assertThat(next(reading -> reading.status().connection() != null
                                && reading.status().connection().failure() == ScrapeFailure.TLS)
                        .status()
                        .connection()
                        .cause()
                        .kind())
                .isEqualTo(kind);

        closing = true;
        assertThat(next(reading -> reading.failure() == ScrapeFailure.TLS)
                        .cause()
                        .kind())
                .isEqualTo(kind);
    }

    private OneCheck check(String protocol, String certificate, String sslmode) throws Exception {
        int port = protocol.equals("postgres") ? listenAsPostgres(certificate) : listen(certificate, IN_2022);
        return new OneCheck(
                vertx,
                profile(protocol, port),
                tls + ", parameters: {postgres-sslmode: " + sslmode
                        + "}, members: [{name: a, metrics: 'https://127.0.0.1:" + port + "'}]");
    }

    private static String profile(String protocol, int port) {
        return """
                parameters: {secure-client-port: {type: number, default: %d}, postgres-sslmode: {type: text}}
                checks: {connect: {protocol: %s, port: secure-client-port%s}}
                """.formatted(port, protocol, protocol.matches("http|grpc") ? ", path: /a.B/C" : "");
    }

    private int listen(String certificate, String date) throws Exception {
        HttpServerOptions options = certificate == null
                ? new HttpServerOptions()
                : new HttpServerOptions().setSsl(true).setUseAlpn(true).setKeyCertOptions(key(certificate));
        server = Waiting.await(vertx.createHttpServer(options)
                .requestHandler(request -> {
                    var unused = request.response()
                            .putHeader("Date", date)
                            .end("up 1\n")
                            .onSuccess(sent -> {
                                if (closing) {
                                    var unusedClose = request.connection().close();
                                }
                            });
                })
                .invalidRequestHandler(request -> {
                    var unused = request.connection().close();
                })
                .listen(FreePorts.takeStable(1).get(0), "127.0.0.1"));
        return server.actualPort();
    }

    private int listenAsPostgres(String certificate) throws Exception {
        ServerSSLOptions ssl = new ServerSSLOptions().setKeyCertOptions(key(certificate));
        return Waiting.await(vertx.createNetServer()
                        .connectHandler(socket -> socket.handler(request -> {
                            var unused = socket.isSsl()
                                    ? socket.write(
                                            Buffer.buffer("R").appendInt(8).appendInt(10))
                                    : socket.upgradeToSsl(ssl, Buffer.buffer("S"));
                        }))
                        .listen(FreePorts.takeStable(1).get(0), "127.0.0.1"))
                .actualPort();
    }

    private void scrape(String profile, String url) throws Exception {
        ClusterConfig cluster = CustomProfiles.cluster(
                profile + "signals: {leads: [{metrics: [up]}]}",
                tls + ", poll-every: 200ms, scrape-timeout: 200ms, reconnect-every: 1s, members: [{name: m, metrics: '"
                        + url + "'}]");
        MemberScraper scraper = new MemberScraper(
                Profiles.load()::readerFor,
                readings::add,
                (look, bytes, took) -> {},
                ScrapeFixture.SETTINGS,
                new SystemClock());
        assertThat(Waiting.await(vertx.deployVerticle(scraper))).isNotNull();
        assertThat(Waiting.await(scraper.apply(List.of(cluster)))).isNull();
    }

    private MemberReading next(Predicate<MemberReading> wanted) throws InterruptedException {
        for (int scrapes = 0; scrapes < 200; scrapes++) {
            MemberReading reading = Objects.requireNonNull(readings.poll(Waiting.SECONDS, TimeUnit.SECONDS));
            if (wanted.test(reading)) {
                return reading;
            }
        }
        throw new AssertionError("no such reading");
    }

    private static PemKeyCertOptions key(String certificate) {
        return new PemKeyCertOptions()
                .setCertPath(FILES + "/" + certificate + ".pem")
                .setKeyPath(FILES + "/member.key");
    }

    private static Instant expiry(String certificate) throws Exception {
        try (InputStream pem = Files.newInputStream(FILES.resolve(certificate + ".pem"))) {
            return ((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem))
                    .getNotAfter()
                    .toInstant();
        }
    }
}
