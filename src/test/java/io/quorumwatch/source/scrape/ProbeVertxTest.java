package io.quorumwatch.source.scrape;

import static io.quorumwatch.testing.Waiting.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ClusterOptions;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Probes against a mock member. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class ProbeVertxTest implements ScrapeObserver {

    private static final String MEMBERS = "{\"header\":{},\"members\":[{\"ID\":\"1\",\"name\":\"a\"}]}";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<MemberReading> readings = new CopyOnWriteArrayList<>();
    private final List<Look> scrapes = new CopyOnWriteArrayList<>();
    private ClusterOptions options = ClusterOptions.DEFAULTS.withProbeEvery(Duration.ofHours(1));
    private Access access = Access.PLAIN;
    private HttpServerOptions server = new HttpServerOptions();
    private Duration timeout = Waiting.LIMIT;

    @Override
    public void looked(Look look, long bytes, Duration took) {
        scrapes.add(look);
    }

    @Test
    void theFirstReadingIncludesAProbeBelowTheProxyPrefix(Vertx vertx) throws Exception {
        watch(
                vertx,
                "etcd",
                request -> request.response().putHeader("Connection", "close").end(MEMBERS));
        assertThat(readings.get(0).status().members()).hasSize(1);
        assertThat(requests)
                .containsExactly(
                        "GET /a/v3/",
                        "POST /a/v3/cluster/member/list",
                        "GET /a/health",
                        "POST /a/v3/maintenance/status");
    }

    @Test
    void concurrentRefreshesShareAProbeAndCompleteAfterTheReading(Vertx vertx) throws Exception {
        watch(vertx, "etcd", request -> request.response().end(MEMBERS));
        var unused = await(Future.all(Stream.generate(() -> vertx.eventBus().request(Addresses.refresh("kv"), null))
                .limit(50)
                .toList()));
        assertThat(readings).hasSizeBetween(2, 4);
        assertThat(requireNonNull(readings.get(readings.size() - 1).status().connection())
                        .at())
                .isAfter(readings.get(0).askedAt());
    }

    @Test
    void theLoginCarriesNoAuthorizationHeader(Vertx vertx, @TempDir Path files) throws Exception {
        access = new MemberConfig.Access(
                null, "u", Files.writeString(files.resolve("password"), "p"), null, null, false);
        watch(vertx, "etcd", request -> {
            String sent = request.getHeader("Authorization");
            return sent == null
                    ? request.response().end("{\"token\": \"t\"}")
                    : sent.equals("t")
                            ? request.response().end(MEMBERS)
                            : request.response().setStatusCode(401).end("{\"error\": \"invalid auth token\"}");
        });
        assertThat(readings.get(0).status().members()).hasSize(1);
    }

    @Test
    void aRedirectIsNotFollowed(Vertx vertx) throws Exception {
        watch(
                vertx,
                "etcd",
                request -> request.response()
                        .setStatusCode(307)
                        .putHeader("Location", "/other")
                        .end());
        assertThat(readings.get(0).status().probesUnavailable()).contains("HTTP 307");
        assertThat(requests).noneMatch(request -> request.contains("other"));
    }

    @Test
    void anOversizedResponseEndsTheProbeButNotTheScrape(Vertx vertx) throws Exception {
        watch(
                vertx,
                "etcd",
                request -> request.response().end(" ".repeat(request.method().equals(HttpMethod.POST) ? 200_000 : 1)));
        assertThat(readings.get(0).status().probesUnavailable()).contains("too_large");
        assertThat(readings.get(0).status().connectionFailed()).isFalse();
    }

    @Test
    void basicCredentialsAreExchangedForATokenThatIsNotRecorded(Vertx vertx, @TempDir Path files) throws Exception {
        access = new Access(
                null, "root", Files.writeString(files.resolve("password"), "secret-password"), null, null, false);
        watch(vertx, "etcd", request -> {
            if (request.path().endsWith("authenticate")) {
                return request.response().end("{\"token\":\"secret-token\"}");
            }
            return "secret-token".equals(request.getHeader("Authorization"))
                    ? request.response().end(MEMBERS)
                    : request.response().setStatusCode(401).end("{\"message\":\"etcdserver: invalid auth token\"}");
        });
        assertThat(readings.get(0).status().members()).hasSize(1);
        assertThat(requests).containsOnlyOnce("POST /a/v3/auth/authenticate");
        assertThat(String.valueOf(scrapes.get(0).probe())).contains("members").doesNotContain("secret");
    }

    @Test
    void aPasswordThatAFailedLoginEchoesIsNotRecorded(Vertx vertx, @TempDir Path files) throws Exception {
        access = new Access(null, "root", Files.writeString(files.resolve("password"), "secret"), null, null, false);
        watch(
                vertx,
                "etcd",
                request -> request.body()
                        .compose(body -> request.response()
                                .setStatusCode(400)
                                .end("{\"message\": \"user name is empty\"} " + body)));
        assertThat(requests).containsOnlyOnce("POST /a/v3/auth/authenticate");
        assertThat(String.valueOf(scrapes.get(0).probe()))
                .contains("user name is empty")
                .doesNotContain("secret");
    }

    @Test
    void aTokenThatAnErrorEchoesIsNotRecorded(Vertx vertx, @TempDir Path files) throws Exception {
        access = new Access(Files.writeString(files.resolve("token"), "secret-token"), null, null, null, null, false);
        watch(
                vertx,
                "etcd",
                request -> request.response()
                        .setStatusCode(403)
                        .end(JsonObject.of("message", "denied: " + request.getHeader("Authorization"))
                                .encode()));
        assertThat(String.valueOf(scrapes.get(0).probe()))
                .contains("denied: Bearer REDACTED")
                .doesNotContain("secret");
    }

    @Test
    void disabledProbesLeaveOnlyTheConnectionTest(Vertx vertx) throws Exception {
        options = options.withProbeEvery(null).withReconnectEvery(Duration.ofMillis(50));
        watch(vertx, "etcd", request -> request.response().setStatusCode(405).end());
        await(vertx.eventBus().request(Addresses.refresh("kv"), null));
        assertThat(requests).containsOnly("HEAD /a/metrics");
        assertThat(readings).noneMatch(reading -> reading.status().connectionFailed());
    }

    @Test
    void aJsonApiGetsNoHeadRequest(Vertx vertx) throws Exception {
        watch(vertx, "consul", request -> request.response().end("{}"));
        await(vertx.eventBus().request(Addresses.refresh("kv"), null));
        assertThat(requests).contains("GET /a/metrics/v1/agent/self").noneMatch(request -> request.startsWith("HEAD"));
        assertThat(readings)
                .anyMatch(reading -> reading.status().connection() != null
                        && !reading.status().connectionFailed());
    }

    @Test
    void aProbeReadsTheExpiryOfTheAgentsOwnCertificate(Vertx vertx) throws Exception {
        String tls = "src/test/resources/tls/";
        server = new HttpServerOptions()
                .setSsl(true)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(new PemTrustOptions().addCertPath(tls + "rsa.pem"))
                .setKeyCertOptions(
                        new PemKeyCertOptions().setCertPath(tls + "member.pem").setKeyPath(tls + "member.key"));
        access = Records.access(
                null,
                null,
                null,
                null,
                null,
                true,
                new Access.Identity(Path.of(tls, "rsa.pem"), Path.of(tls, "rsa-pkcs8.key")));
        watch(vertx, "etcd", request -> request.response().end(MEMBERS));
        assertThat(requireNonNull(readings.get(0).status().connection()).clientCertificateExpiry())
                .isEqualTo(Instant.parse("2126-10-30T04:26:41Z"));
    }

    @Test
    void aSilentListenerIsReportedBeforeTheNextTickInEveryProfile(Vertx vertx) throws Exception {
        options = options.withReconnectEvery(Duration.ofMillis(50));
        timeout = Duration.ofSeconds(3);
        watch(vertx, "zipnet", request -> Future.succeededFuture());
        Eventually.passes(
                "the failure is published",
                Waiting.LIMIT,
                () -> assertThat(readings)
                        .anyMatch(reading -> reading.status().connection() != null
                                && reading.status().connection().failure() == ScrapeFailure.TIMEOUT));
    }

    /** Returns after the first reading; the next tick is an hour away. */
    private void watch(Vertx vertx, String profile, Function<HttpServerRequest, Future<Void>> probes) throws Exception {
        int port = await(vertx.createHttpServer(server)
                        .requestHandler(request -> {
                            String line = request.method() + " " + request.path();
                            if (line.equals("GET /a/metrics")) {
                                var unused = request.response().end("up 1\n");
                            } else {
                                requests.add(line);
                                var unused = probes.apply(request);
                            }
                        })
                        .listen(0, "127.0.0.1"))
                .actualPort();
        ClusterConfig defaults = TestClusters.of("kv", profile, Map.of(), "a");
        MemberConfig member = new MemberConfig(
                "a",
                defaults.members().get(0).role(),
                URI.create((server.isSsl() ? "https" : "http") + "://127.0.0.1:" + port + "/a/metrics"),
                access,
                null);
        ClusterConfig cluster = new ClusterConfig(
                "kv",
                profile,
                Duration.ofHours(1),
                timeout,
                true,
                defaults.parameters(),
                Map.of(),
                List.of(member),
                null);
        MemberScraper scraper = new MemberScraper(
                Profiles.load()::readerFor, readings::add, this, ScrapeFixture.SETTINGS, new SystemClock());
        await(vertx.deployVerticle(scraper));
        await(scraper.apply(List.of(cluster.withOptions(options))));
        Eventually.passes(
                "the first reading", Waiting.LIMIT, () -> assertThat(readings).isNotEmpty());
    }
}
