package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.SkippingTime;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.FakeNameServer;
import io.quorumwatch.testing.MockApi;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ClientChecksVertxTest {

    /** For a check that is meant to time out. */
    private static final Duration SHORT = Duration.ofSeconds(1);

    private Duration timeout = Checker.TIMEOUT;
    private Vertx vertx;
    private volatile SkippingTime time;
    private MockApi member;
    private volatile boolean overloaded;
    private volatile Runnable atDeadline = () -> {};
    private Checker checker;

    /** The time while the clock is not running, so that no deadline fires late by accident. */
    private volatile long nanos;

    private final AgentClock clock = new AgentClock() {
        @Override
        public Instant wall() {
            return time.wall();
        }

        @Override
        public long nanos() {
            return running ? time.nanos() : nanos;
        }
    };
    private volatile boolean running = true;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        member = new MockApi(vertx);
    }

    /** The first result of the only check; null if it is skipped or may not run. */
    private ClientCheck check(String profile, String keys, String url) throws Exception {
        ClusterConfig cluster = CustomProfiles.cluster(profile, keys + " members: [{name: a, metrics: '" + url + "'}]");
        LookReader reader = Profiles.load().readerFor(cluster);
        MemberReading reading = reader.read(
                new Look("c", cluster.members().get(0), Instant.EPOCH, Instant.EPOCH, null, Page.EMPTY, false));
        CompletableFuture<Void> ended = new CompletableFuture<>();
        time = new SkippingTime(vertx);
        List<Checker> checkers = new ClusterChecks(
                        vertx,
                        cluster,
                        reader,
                        ScrapeSettings.forVersion("test"),
                        new Runner.Settings(time, clock, timeout, () -> {
                            atDeadline.run();
                            return overloaded;
                        }))
                .of(cluster.members().get(0), news -> {
                    ended.complete(null);
                });
        if (checkers.isEmpty()) {
            return null;
        }
        checker = checkers.get(0);
        vertx.runOnContext(ignored -> checker.onReading(reading));
        ended.get(Waiting.SECONDS, TimeUnit.SECONDS);
        return checkers.get(0).latest();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            statuses: [200, 404] | 404 | none                    | PASSED |             |
            expect: ok           | 200 | ok                      | PASSED |             |
            expect: ok           | 200 | no                      | FAILED |             | status 200: no
            method: GET          | 500 | no leader               | FAILED |             | status 500: no leader
            failed: [no leader]  | 500 | no leader               | FAILED | UNAVAILABLE | status 500: no leader
            method: GET          | 503 | sealed                  | FAILED | UNAVAILABLE | status 503: sealed
            method: GET          | 500 | no space left on device | FAILED | NO_SPACE    | status 500: no space left on device
            method: GET          | 429 | database space exceeded | FAILED | NO_SPACE    | status 429: database space exceeded
            method: GET          | 500 | s3cr3t-t0ken?           | FAILED |             | status 500: REDACTED?
            method: GET          | 401 | hunter2                 | DENIED | ACCESS      | status 401
            hint: grant it       | 403 | no ACL                  | DENIED | ACCESS      | status 403: no ACL; grant it
            method: GET          | 429 | slow down               | DENIED | RATE_LIMIT  | status 429: slow down
            method: GET          | 404 | no route                | DENIED | SETTINGS    | status 404: no route
            failed: [full]       | 429 | disk full               | FAILED | UNAVAILABLE | status 429: disk full
            failed: [no leader]  | 503 | no healthy upstream     | DENIED | UNREACHABLE | status 503: no healthy upstream
            failed: [no leader]  | 503 | rate limit exceeded     | DENIED | RATE_LIMIT  | status 503: rate limit exceeded
            method: GET          | 502 | <html>Bad Gateway       | DENIED | UNREACHABLE | status 502
            failed: [no leader]  | 503 | {"error": "stopping"}   | FAILED | UNAVAILABLE | status 503: stopping
            denied: [500]        | 500 | no ACL                  | DENIED | ACCESS      | status 500: no ACL
            skipped: [learner]   | 503 | is a learner            |        |             |
            when: leads          | 200 | ok                      |        |             |
            """)
    void aResponseHasAnOutcome(String keys, int status, String body, Outcome outcome, Fault fault, String error)
            throws Exception {
        member.put("/kv/a", status, body);

        ClientCheck check = check(
                "checks: {read: {path: '/kv/{member}', " + keys + "}}", "bearer-token: s3cr3t-t0ken,", member.url());

        assertThat(check == null ? null : check.outcome()).isEqualTo(outcome);
        assertThat(check == null ? null : check.fault()).isEqualTo(fault);
        assertThat(check == null ? null : check.error()).isEqualTo(error);
    }

    @ParameterizedTest
    @CsvSource({"5, TIMED_OUT", "7, PASSED"})
    void aResponseAfterTheDeadlineCountsOnlyIfTheAgentWasPaused(int seconds, Outcome outcome) throws Exception {
        running = false;
        FakeMember slow = FakeMember.start(vertx, (socket, request) -> {
            atDeadline = () -> {
                var unused = socket.write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
            };
            nanos = TimeUnit.SECONDS.toNanos(seconds);
        });

        ClientCheck check =
                check("checks: {read: {path: /kv}}", "", slow.metrics().toString());

        assertThat(check.outcome()).isEqualTo(outcome);
        assertThat(slow.isLeftAlone()).isTrue();
    }

    @Test
    void checksRepeatAndTravelInReadingsWhileScrapesFail() throws Exception {
        ClusterConfig cluster = CustomProfiles.cluster(
                "checks: {read: {path: /kv}}",
                "poll-every: 500ms, probe-every: 100ms, members: [{name: a, metrics: '" + member.url() + "'}]");
        List<MemberReading> readings = new CopyOnWriteArrayList<>();
        MemberScraper scraper = new MemberScraper(
                Profiles.load()::readerFor,
                readings::add,
                (scrape, bytes, took) -> {},
                ScrapeFixture.SETTINGS,
                new SystemClock());
        member.put("/kv", 500, "no leader");
        vertx.deployVerticle(scraper)
                .compose(id -> scraper.apply(List.of(cluster)))
                .await(Waiting.SECONDS, TimeUnit.SECONDS);

        for (Outcome expected : List.of(Outcome.FAILED, Outcome.PASSED)) {
            Eventually.passes(
                    "a check that " + expected,
                    Waiting.LIMIT,
                    () -> assertThat(readings)
                            .anyMatch(reading ->
                                    reading.status().checks().stream().anyMatch(check -> check.outcome() == expected)));
            member.put("/kv", 200, "ok");
        }
        assertThat(readings).noneMatch(MemberReading::seen);
    }

    /** A resumed session keeps its creation time, and would hide an expired certificate. */
    @Test
    void aLaterCheckDoesNotResumeTheTlsSession() throws Exception {
        String tls = "src/test/resources/tls/member";
        List<Long> sessions = new CopyOnWriteArrayList<>();
        int port = vertx.createHttpServer(new HttpServerOptions()
                        .setSsl(true)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertPath(tls + ".pem")
                                .setKeyPath(tls + ".key")))
                .requestHandler(request -> {
                    if (request.path().equals("/kv")) {
                        sessions.add(request.sslSession().getCreationTime());
                    }
                    var unused = request.response().end("up 1\n");
                })
                .listen(0, "127.0.0.1")
                .await(Waiting.SECONDS, TimeUnit.SECONDS)
                .actualPort();

        var unused = check(
                "checks: {read: {path: /kv}}",
                "probe-every: 1500ms, tls: {insecure-skip-verify: true},",
                "https://127.0.0.1:" + port);

        Eventually.passes(
                "a second check", Waiting.LIMIT, () -> assertThat(sessions).hasSizeGreaterThan(1));
        assertThat(sessions.get(1)).isNotEqualTo(sessions.get(0));
    }

    @Test
    void anOverloadedAgentWaitsLongerButStillReportsATimeout() throws Exception {
        overloaded = true;
        FakeMember silent = FakeMember.start(vertx, (socket, request) -> time.skipWaits());

        ClientCheck check =
                check("checks: {read: {path: /kv}}", "", silent.metrics().toString());

        assertThat(check.outcome()).isEqualTo(Outcome.TIMED_OUT);
        assertThat(check.seconds()).isGreaterThan(timeout.toSeconds() + 4.0);
    }

    @Test
    void aSilentResolverIsNotTheServersTimeout() throws Exception {
        timeout = SHORT;
        FakeNameServer names = FakeNameServer.start(vertx);
        names.isSilent(true);
        vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions()
                        .addServer("127.0.0.1:" + names.port())
                        .setQueryTimeout(60_000)));
        try {
            ClientCheck check =
                    check("checks: {read: {protocol: zookeeper}}", "", "http://member.test:" + member.port());

            assertThat(check.outcome()).isEqualTo(Outcome.DENIED);
            assertThat(check.cause().kind()).isEqualTo(RequestFailure.Kind.DNS);
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void aCachedAddressDoesNotHideThatTheCheckWaitsForAFreshOne() throws Exception {
        FakeNameServer names = FakeNameServer.start(vertx);
        names.knows("member.test", FakeNameServer.A, FakeNameServer.address("127.0.0.1"));
        FakeMember stopped = FakeMember.start(vertx, FakeAnswer.page("ok"));
        String url = "http://member.test:" + stopped.port();
        stopped.die();
        vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions()
                        .addServer("127.0.0.1:" + names.port())
                        .setCacheMinTimeToLive(600)
                        .setQueryTimeout(60_000)));
        try {
            assertThat(check("checks: {read: {path: /kv}}", "", url).fault()).isEqualTo(Fault.REFUSED);
            names.isSilent(true);

            Eventually.passes(
                    "the resolver is blamed",
                    Waiting.LIMIT,
                    () -> assertThat(checker.latest().cause().kind()).isEqualTo(RequestFailure.Kind.DNS));
        } finally {
            vertx.close().await();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, DENIED", "true, TIMED_OUT"})
    void aTimeoutBehindAProxyIsTheMembersOnlyIfTheProxyWorks(boolean works, Outcome outcome) throws Exception {
        FakeMember proxy = FakeMember.start(vertx, (socket, request) -> {
            if (works && request.startsWith("HEAD")) {
                FakeAnswer.status("404 Not Found", "").write(socket, request);
            }
        });

        ClientCheck check = check(
                "checks: {read: {path: /kv}}", "proxy-url: 'http://127.0.0.1:" + proxy.port() + "',", member.url());

        assertThat(check.outcome()).isEqualTo(outcome);
    }

    @Test
    void anErrorPageIsNotTheMembersOwnError() throws Exception {
        FakeMember proxy = FakeMember.start(
                vertx, FakeAnswer.body("500 Unable to connect", "", Buffer.buffer("<html>Unable to connect</html>")));

        assertThat(check("checks: {read: {path: /kv}}", "", proxy.metrics().toString())
                        .fault())
                .isEqualTo(Fault.UNREACHABLE);
    }

    @Test
    void nothingIsWrittenUnlessTheClusterAllowsIt() throws Exception {
        String profile = "checks: {write: {method: PUT, path: /kv}}";

        assertThat(check(profile, "", member.url())).isNull();
        assertThat(check(profile, "write-check: false,", member.url())).isNull();
        assertThat(member.requests()).isEmpty();

        assertThat(check(profile, "bearer-token: reader, write-check: true,", member.url()))
                .isNotNull();
        assertThat(check(profile, "bearer-token: reader, write-check: {bearer-token: writer},", member.url()))
                .isNotNull();
        assertThat(check(
                        profile, "bearer-token: reader, write-check: {headers: {X-Vault-Namespace: a}},", member.url()))
                .isNotNull();
        assertThat(member.requests())
                .containsExactly("PUT /kv Bearer reader", "PUT /kv Bearer writer", "PUT /kv Bearer reader");
    }

    @Test
    void aParameterNamesThePortAndAClosedPortFails() throws Exception {
        FakeMember other = FakeMember.start(vertx, FakeAnswer.page("ok"));
        String profile = "parameters: {p: {type: number}}\nchecks: {read: {path: /kv, port: [p]}}";
        String keys = "parameters: {p: " + other.port() + "},";

        assertThat(check(profile, keys, member.url()).passed()).isTrue();
        other.die();
        assertThat(check(profile, keys, member.url()).fault()).isEqualTo(Fault.REFUSED);
        assertThat(member.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, UNREACHABLE", "true,"})
    void aClosedConnectionIsUnreachableOnlyBeforeAResponse(boolean responds, Fault fault) throws Exception {
        FakeMember closing = FakeMember.start(vertx, (socket, request) -> {
            var unused = socket.end(Buffer.buffer(responds ? "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nok" : ""));
        });

        ClientCheck check = check(
                "checks: {read: {path: /kv, hint: grant it}}",
                "",
                closing.metrics().toString());

        assertThat(check.fault()).isEqualTo(fault);
        assertThat(check.outcome()).isEqualTo(responds ? Outcome.FAILED : Outcome.DENIED);
        assertThat(check.error()).doesNotContain("grant it");
    }

    @Test
    void aCheckLogsInWithoutItsBasicCredentials() throws Exception {
        FakeMember etcd = FakeMember.start(
                vertx,
                (socket, request) -> (request.contains("/v3/auth/authenticate") && !request.contains("Basic")
                                ? FakeAnswer.page("{\"token\": \"granted\"}")
                                : request.contains("granted")
                                        ? FakeAnswer.page("{}")
                                        : FakeAnswer.body("401 No", "", Buffer.buffer("invalid auth token")))
                        .write(socket, request));

        assertThat(check(
                                "checks: {write: {login: /v3/auth/authenticate, login-after: [401], method: POST, path: /v3/kv/txn}}",
                                "write-check: {basic-auth: {username: u, password: p}},",
                                etcd.metrics().toString())
                        .passed())
                .isTrue();
    }
}
