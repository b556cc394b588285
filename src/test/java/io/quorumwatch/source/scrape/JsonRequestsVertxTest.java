package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JSON requests against local servers, through the profile's real reader. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class JsonRequestsVertxTest {

    private static final String SIGNALS = """
            signals:
              leads: [{request: self, field: /state, equals: Leader}]
              commit-index: [{request: other, field: /index}]
            """;

    private final Queue<String> received = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<MemberReading> readings = new LinkedBlockingQueue<>();
    private Vertx vertx;

    @BeforeEach
    void useVertx(Vertx given) {
        vertx = given;
    }

    /** Serves /self and /metrics, and passes every other request on. */
    private int server(Consumer<HttpServerResponse> other) throws Exception {
        return Waiting.await(vertx.createHttpServer()
                        .requestHandler(request -> request.bodyHandler(body -> {
                            received.add((request.method() + " " + request.uri() + " " + request.getHeader("X-Key")
                                            + " " + body)
                                    .strip());
                            if (request.path().endsWith("/self")) {
                                var unused = request.response().end("{\"state\": \"Leader\"}");
                            } else if (request.path().endsWith("/metrics")
                                    && !request.path().startsWith("/v1/")) {
                                var unused = request.response().end("term 7\n");
                            } else {
                                other.accept(request.response());
                            }
                        }))
                        .listen(0, "127.0.0.1"))
                .actualPort();
    }

    private static Consumer<HttpServerResponse> replying(int status, String body) {
        return response -> {
            var unused = response.setStatusCode(status).end(body);
        };
    }

    private void scrape(String profile, String url, String timeout) throws Exception {
        scrape(profile, url, timeout, "headers: {X-Key: k}, ");
    }

    private void scrape(String profile, String url, String timeout, String credentials) throws Exception {
        ClusterConfig cluster = CustomProfiles.cluster(
                profile,
                "poll-every: %s, scrape-timeout: %s, %smembers: [{name: m, metrics: '%s'}]"
                        .formatted(timeout, timeout, credentials, url));
        MemberScraper scraper = new MemberScraper(
                Profiles.load()::readerFor,
                readings::add,
                (look, bytes, took) -> {},
                ScrapeFixture.SETTINGS,
                new SystemClock());
        assertThat(Waiting.await(vertx.deployVerticle(scraper))).isNotNull();
        assertThat(Waiting.await(scraper.apply(List.of(cluster)))).isNull();
    }

    private MemberReading firstReading(String other, int port) throws Exception {
        scrape(
                "pages: {format: none}\nrequests: {self: {path: /self}, other: " + other + "}\n" + SIGNALS,
                "http://127.0.0.1:" + port,
                "30s");
        return next();
    }

    private MemberReading next() throws InterruptedException {
        return Objects.requireNonNull(readings.poll(Waiting.SECONDS, TimeUnit.SECONDS), "a reading");
    }

    @Test
    void oneReadingHasTheMetricsAndEveryResponse() throws Exception {
        int second = server(replying(429, "{\"index\": \"12\"}"));
        String profile = """
                requests:
                  self: {path: /self}
                  other: {path: "/rpc?stale", port: %d, statuses: [200, 429], body: '{"method": "index"}'}
                """.formatted(second) + SIGNALS + "  term: [{metrics: [term]}]\n";
        scrape(profile, "http://127.0.0.1:" + server(replying(404, "")) + "/proxy/metrics?tenant=a", "30s");

        assertThat(next().signals().asMap())
                .containsEntry(Signal.LEADS, 1.0)
                .containsEntry(Signal.COMMIT_INDEX, 12.0)
                .containsEntry(Signal.TERM, 7.0);
        assertThat(received)
                .containsExactlyInAnyOrder(
                        "GET /proxy/metrics?tenant=a k",
                        "GET /proxy/self?tenant=a k",
                        "POST /proxy/rpc?stale&tenant=a k {\"method\": \"index\"}");
    }

    @ParameterizedTest
    @CsvSource({
        "500, {}, BAD_STATUS",
        "403, {}, UNAUTHORIZED",
        "307, {}, REDIRECT",
        "200, <html>, BAD_BODY",
        "200, {} {}, BAD_BODY"
    })
    void aScrapeFailsWithARequestThatIsPartOfIt(int status, String body, ScrapeFailure expected) throws Exception {
        MemberReading reading = firstReading("{path: /other}", server(replying(status, body)));

        assertThat(reading.failure()).isEqualTo(expected);
        assertThat(reading.error()).contains("request other");
    }

    @Test
    void aResponseHasASizeLimit() throws Exception {
        String large = "[" + "1,".repeat(JsonRequest.MAX_BODY_BYTES / 2) + "1]";

        assertThat(firstReading("{path: /other}", server(replying(200, large))).failure())
                .isEqualTo(ScrapeFailure.TOO_LARGE);
    }

    @Test
    void aSecondPortThatIsClosedDoesNotProveThatTheProcessIsGone() throws Exception {
        FakeMember closed = FakeMember.start(vertx, null);
        closed.die();

        assertThat(firstReading("{path: /other, port: " + closed.port() + "}", server(replying(200, "{}")))
                        .failure())
                .isEqualTo(ScrapeFailure.UNREACHABLE);
    }

    @Test
    void aRejectedBackgroundRequestIsABlindSpot() throws Exception {
        MemberReading reading = firstReading("{path: /other, every: 1s}", server(replying(403, "{}")));

        assertThat(reading.signals().isTrue(Signal.LEADS)).isTrue();
        assertThat(reading.status().probesUnavailable()).contains("request other fails (status 403)", "credentials");
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "'headers: {X-Key: k}, ', 2"})
    void aRequestThatNeedsCredentialsIsSentOnlyWithThem(String credentials, int requests) throws Exception {
        String profile =
                "pages: {format: none}\nrequests: {self: {path: /self}, other: {path: /other, every: 1m, needs-credentials: true}}\n";
        scrape(profile + SIGNALS, "http://127.0.0.1:" + server(replying(200, "{}")), "30s", credentials);

        assertThat(next().status().probesUnavailable()).isNull();
        assertThat(received).hasSize(requests);
    }

    @Test
    void aBackgroundRequestThatTimedOutIsRetriedBeforeItsInterval() throws Exception {
        // The response takes longer than a scrape may.
        int port = server(response ->
                vertx.setTimer(800, timer -> replying(200, "{\"index\": 12}").accept(response)));
        String profile =
                "pages: {format: none}\nrequests: {self: {path: /self}, other: {path: /other, every: 5m}}\n" + SIGNALS;
        scrape(profile + "  bonds: [{request: other, field: /index}]\n", "http://127.0.0.1:" + port, "200ms");
        double bonds = Double.NaN;
        for (int scrapes = 0; scrapes < 200 && Double.isNaN(bonds); scrapes++) {
            bonds = next().signals().get(Signal.BONDS);
        }

        assertThat(bonds).isEqualTo(12);
    }

    @ParameterizedTest
    @CsvSource({"429", "500"})
    void failedScrapesDoNotRepeatABackgroundRequestUntilTheyRecover(int status) throws Exception {
        AtomicInteger current = new AtomicInteger(200);
        int port = server(response -> replying(current.get(), "{\"index\": 12}").accept(response));
        String profile =
                "pages: {format: none}\nrequests: {other: {path: /other}, self: {path: /self, every: 5m}}\n" + SIGNALS;
        scrape(profile, "http://127.0.0.1:" + port, "200ms");
        awaitReading(reading -> reading.signals().isTrue(Signal.LEADS));
        current.set(status);
        awaitReading(reading -> reading.failure() == ScrapeFailure.BAD_STATUS);
        // A slow start may have taken several attempts.
        received.clear();

        for (int scrapes = 0; scrapes < 5; scrapes++) {
            awaitReading(reading -> reading.failure() == ScrapeFailure.BAD_STATUS);
        }
        assertThat(received).noneMatch(request -> request.contains("/self"));

        current.set(200);
        awaitReading(reading -> reading.signals().isTrue(Signal.LEADS));
    }

    private void awaitReading(Predicate<MemberReading> wanted) throws InterruptedException {
        for (int scrapes = 0; scrapes < 200; scrapes++) {
            if (wanted.test(next())) {
                return;
            }
        }
        throw new AssertionError("no such reading");
    }

    @Test
    void scrapesGoOnWhileABackgroundRequestBlocks() throws Exception {
        String profile =
                "pages: {format: none}\nrequests: {self: {path: /self}, other: {path: /other, every: 5m}}\n" + SIGNALS;
        scrape(profile, "http://127.0.0.1:" + server(response -> {}), "200ms");
        int successes = 0;
        for (int scrapes = 0; scrapes < 200 && successes < 5; scrapes++) {
            successes += next().signals().isTrue(Signal.LEADS) ? 1 : 0;
        }

        assertThat(successes).isEqualTo(5);
        assertThat(received.stream().filter(request -> request.contains("/other")))
                .hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void aNomadLeaderWith5000TaskGroupsStillShowsItsDiskLatency() throws Exception {
        String gauge =
                "{\"Name\": \"nomad.nomad.job_summary.queued\", \"Labels\": {\"job\": \"" + "j".repeat(200) + "\"}},";
        String sample =
                "{\"Name\": \"nomad.nomad.broker.wait_time\", \"Mean\": 9000, \"Labels\": {\"job\": \"a.raft.b\"}},";
        String body = "{\"Gauges\": [" + gauge.repeat(7 * 5000) + "{}], \"Samples\": [" + sample.repeat(5000)
                + "{\"Name\": \"nomad.raft.leader.dispatchLog\", \"Mean\": 3000.5}]}";

        scrape("extends: nomad", "http://127.0.0.1:" + server(replying(200, body)), "30s");

        assertThat(next().signals().get("log-write-milliseconds")).isEqualTo(3000.5);
    }
}
