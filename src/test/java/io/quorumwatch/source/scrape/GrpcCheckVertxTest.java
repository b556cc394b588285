package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.OneCheck;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class GrpcCheckVertxTest {

    private static final Path FILES = Path.of("src/test/resources/tls").toAbsolutePath();
    private static final String TLS =
            "tls: {ca-file: %1$s/authority.pem, server-name: member.test, cert-file: %1$s/agent.pem, key-file: %1$s/agent.key}"
                    .formatted(FILES);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Function<HttpServerResponse, Future<Void>> respond =
            response -> response.putTrailer("grpc-status", "0").end("reply");
    private Vertx vertx;
    private HttpServer server;
    private int port;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        server = vertx.createHttpServer(new HttpServerOptions()
                        .setSsl(true)
                        .setUseAlpn(true)
                        .setClientAuth(ClientAuth.REQUIRED)
                        .setTrustOptions(new PemTrustOptions().addCertPath(FILES + "/agent.pem"))
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertPath(FILES + "/member.pem")
                                .setKeyPath(FILES + "/member.key")))
                .requestHandler(request -> request.bodyHandler(body -> {
                    requests.add(String.join(
                            " ",
                            request.version().alpnName(),
                            request.path(),
                            request.getHeader("content-type"),
                            HexFormat.of().formatHex(body.getBytes())));
                    var unused = respond.apply(request.response());
                }))
                .listen(FreePorts.takeStable(1).get(0), "127.0.0.1")
                .await(Waiting.SECONDS, TimeUnit.SECONDS);
        port = server.actualPort();
    }

    /** The member's own URL is plain HTTP. */
    private ClientCheck check(String kind, String keys) throws Exception {
        ClusterConfig cluster = CustomProfiles.cluster(
                """
                parameters: {secure-client-port: {type: number, default: %d}}
                checks: {%s: {protocol: grpc, port: secure-client-port, path: /a.B/C, body: 0a0161, failed: [draining]}}
                """.formatted(port, kind),
                keys + ", members: [{name: a, metrics: 'http://127.0.0.1:" + port + "/prefix/metrics'}]");
        LookReader reader = Profiles.load().readerFor(cluster);
        MemberReading reading = reader.read(
                new Look("c", cluster.members().get(0), Instant.EPOCH, Instant.EPOCH, null, Page.EMPTY, false));
        return new ClusterChecks(
                        vertx, cluster, reader, ScrapeSettings.forVersion("test"), new SystemClock(), () -> true)
                .of(cluster.members().get(0), news -> {})
                .get(0)
                .once(reading)
                .await(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void sendsOneFramedMessageWithEitherCertificate() throws Exception {
        assertThat(check("connect", TLS)).matches(ClientCheck::passed);
        assertThat(check("connect", "write-check: {" + TLS + "}")).matches(ClientCheck::passed);

        assertThat(requests).hasSize(2).containsOnly("h2 /a.B/C application/grpc 00000000030a0161");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            13 | database or disk is full | FAILED | NO_SPACE
            13 | state: draining          | FAILED | UNAVAILABLE
            14 | no connection to primary | FAILED | UNAVAILABLE
            13 | something else           | FAILED |
            12 | unknown service          | DENIED | SETTINGS
            16 | who are you              | DENIED | ACCESS
            """)
    void anErrorHasAFault(String status, String message, Outcome outcome, Fault fault) throws Exception {
        respond = response -> response.putHeader("grpc-status", status)
                .putHeader("grpc-message", message)
                .end();

        ClientCheck check = check("connect", TLS);

        assertThat(check.outcome()).isEqualTo(outcome);
        assertThat(check.fault()).isEqualTo(fault);
        assertThat(check.error()).isEqualTo("gRPC status " + status + ": " + message);
    }

    @Test
    void theErrorOfAProxyIsNoOutage() throws Exception {
        respond = response -> response.setStatusCode(503).end("no healthy upstream");

        assertThat(check("connect", TLS).fault()).isEqualTo(Fault.UNREACHABLE);
    }

    @Test
    void theRateLimitOfAProxyIsNoWrongSetting() throws Exception {
        respond = response -> response.setStatusCode(429).end();

        assertThat(check("connect", TLS).fault()).isEqualTo(Fault.RATE_LIMIT);
    }

    @Test
    void reportsTheExpiryOfACertificateThatScrapesDoNotUse() throws Exception {
        assertThat(check("connect", TLS).clientCertificateExpiry()).isInTheFuture();
    }

    @Test
    void theAgentsExpiredCertificateIsNamed() throws Exception {
        ClientCheck check =
                check("connect", TLS.replace("agent.pem", "expired.pem").replace("agent.key", "member.key"));

        assertThat(check.outcome()).isEqualTo(Outcome.DENIED);
        assertThat(check.cause().kind()).isEqualTo(RequestFailure.Kind.AGENT_CERTIFICATE);
        assertThat(check.clientCertificateExpiry()).isInThePast();
    }

    @Test
    void anEmptiedKeyIsNamed(@TempDir Path directory) throws Exception {
        Path key = Files.copy(FILES.resolve("agent.key"), directory.resolve("agent.key"));
        OneCheck read = new OneCheck(
                vertx,
                "checks: {read: {protocol: grpc, path: /a.B/C}}",
                TLS.replace(FILES + "/agent.key", key.toString()) + ", members: [{name: a, metrics: 'https://127.0.0.1:"
                        + port + "'}]");
        assertThat(read.run()).matches(ClientCheck::passed);

        Files.writeString(key, "");
        ClientCheck check = read.run();

        assertThat(check.fault()).isEqualTo(Fault.SETTINGS);
        assertThat(check.error()).contains("key-file");
    }

    @Test
    void anotherKindOfServerIsAWrongSetting() throws Exception {
        respond = response -> response.end("hello");

        assertThat(check("connect", TLS).fault()).isEqualTo(Fault.SETTINGS);
    }

    @Test
    void withoutACertificateNothingIsSentAndNothingFails() throws Exception {
        assertThat(check("connect", "critical: true")).isNull();
        assertThat(check("write", "write-check: true").fault()).isEqualTo(Fault.SETTINGS);
        assertThat(requests).isEmpty();
    }

    @Test
    void anUntrustedCertificateIsDenied() throws Exception {
        String untrusted =
                "tls: {ca-file: %1$s/agent.pem, server-name: member.test, cert-file: %1$s/agent.pem, key-file: %1$s/agent.key}";

        assertThat(check("connect", untrusted.formatted(FILES)).fault()).isEqualTo(Fault.TLS);
    }

    @Test
    void aClosedPortIsRefused() throws Exception {
        server.close().await(Waiting.SECONDS, TimeUnit.SECONDS);

        assertThat(check("connect", TLS).fault()).isEqualTo(Fault.REFUSED);
    }

    @Test
    void aBodyMustBeHexadecimal() {
        assertThatThrownBy(() -> CustomProfiles.cluster(
                        "checks: {read: {protocol: grpc, path: /a.B/C, body: abc}}", "members: [a:1]"))
                .hasMessageContaining("hexadecimal");
    }
}
