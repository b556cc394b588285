package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.MockApi;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code check --live} and {@code init} say about a server that is set up wrongly, too old or slow. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class SetupAdviceVertxTest {

    private static final String TOKEN = "s3cr3t-t0ken";
    private static final String PROFILE = """
            extends: raft
            topology: leader
            requests: {self: {path: /self}}
            signals:
              in-group: [{metrics: [kv_up]}]
              leads: [{request: self, query: 'leader && leader == name'}]
              hears-leader: [{request: self, field: /leader, how: present}]
              committee-size: [{request: self, field: /size}]
            """;

    private MockApi member;

    @TempDir
    private Path directory;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        member = new MockApi(vertx);
        member.put("/metrics", 200, "kv_up{version=\"3.4.23\"} 1\n");
        member.put("/self", 200, "{\"name\": \"a\", \"leader\": \"a\"}");
    }

    private Ended check(String profile, String url, String timeout) throws IOException {
        Files.writeString(directory.resolve("mine.yaml"), profile);
        Files.writeString(directory.resolve("token"), TOKEN);
        Path config = Files.writeString(directory.resolve("agent.yaml"), """
                profile-files: [mine.yaml]
                clusters:
                  - {name: kv, profile: mine, poll-every: 20s, scrape-timeout: %s, members: [{name: a, metrics: '%s', bearer-token-file: token}]}
                """.formatted(timeout, url));
        return CliHarness.ofProgram().run("check", "--live", "--config", config.toString());
    }

    private Ended check(String additions) throws IOException {
        return check(PROFILE + additions, member.url(), "20s");
    }

    @ParameterizedTest
    @CsvSource({"3.0.2, true", "v2.10.9+ent, true", "3.0.4, false", "3.0.10-abc, false", "4, false", "unknown, false"})
    void anOldVersionIsAWarning(String version, boolean tooOld) throws IOException {
        member.put("/self", 200, "{\"name\": \"a\", \"leader\": \"a\", \"version\": \"" + version + "\"}");

        Ended ended = check("version: {minimum: 3.0.4, request: self, field: /version}");

        assertThat(ended.code()).as(ended.out() + ended.err()).isZero();
        assertThat(ended.out().contains("is too old; the mine profile needs 3.0.4"))
                .isEqualTo(tooOld);
    }

    @Test
    void aVersionCanBeALabel() throws IOException {
        assertThat(check("version: {minimum: 3.10, metric: kv_up, label: version}")
                        .out())
                .contains("kv.a: version 3.4.23 is too old; the mine profile needs 3.10");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /metrics | prometheus is not enabled           | (status 400: "prometheus is not enabled")
            /metrics | {"errors": ["no\\nsink"]}           | (status 400: "no sink")
            /self    | {"error": {"message": "starting"}}  | (request self: status 400: "starting")
            /metrics | bad token s3cr3t-t0ken              | (status 400: "bad token REDACTED")
            /self    | bad token s3cr3t-t0ken              | (request self: status 400: "bad token REDACTED")
            /self    | {"password": "hunter2"}             | (request self: status 400)
            /self    | <html>Bad request</html>            | (request self: status 400)
            """)
    void theServersExplanationIsShownWithoutSecrets(String path, String body, String shown) throws IOException {
        member.put(path, 400, body);

        Ended ended = check("");

        assertThat(ended.code()).isOne();
        assertThat(ended.out().replace("; the member may require https", ""))
                .contains(shown)
                .doesNotContain(TOKEN, "hunter2");
    }

    private static MemberReading read(Vertx vertx, FakeAnswer answer) throws Exception {
        ClusterConfig cluster = ProfileDetector.cluster(
                "etcd", List.of(FakeMember.start(vertx, answer).named("a")));
        List<MemberReading> readings = new ArrayList<>();
        try (OneShotScraper scraper = new OneShotScraper()) {
            scraper.scrape(
                    List.of(cluster),
                    scrape -> readings.add(Profiles.load().readerFor(cluster).read(scrape.result())));
        }
        return readings.get(0);
    }

    @Test
    void aFailedReadingCarriesTheExplanationIfItIsShortText(Vertx vertx) throws Exception {
        String status = "503 Unavailable";
        Buffer packed = FakeAnswer.gzip("sealed\nstack".getBytes(StandardCharsets.UTF_8));
        FakeAnswer cutOff = FakeAnswer.raw(Buffer.buffer("HTTP/1.1 503 Unavailable\r\nContent-Length: 99\r\n\r\nhalf"))
                .thenClose();

        List<MemberReading> readings = List.of(
                read(vertx, FakeAnswer.body(status, "Content-Encoding: gzip\r\n", packed)),
                read(vertx, FakeAnswer.body(status, "", Buffer.buffer("x".repeat(300)))),
                read(vertx, FakeAnswer.body(status, "", Buffer.buffer("x".repeat(5000)))),
                read(vertx, FakeAnswer.body(status, "", Buffer.buffer("\u001b[2Jred"))),
                read(vertx, cutOff));

        assertThat(readings).extracting(MemberReading::error).containsOnly("status 503");
        assertThat(readings)
                .extracting(MemberReading::complaint)
                .containsExactly("sealed", "x".repeat(199) + "…", null, null, null);
    }

    @Test
    void aClusterThatUsesAStoreIsAskedToNameIt() throws IOException {
        String hint =
                "parameters: {backend: {type: store}}\nstore-hint: {metric: kv_consul_reads, hint: it uses Consul}";
        assertThat(check(hint).out()).doesNotContain("it uses Consul");

        member.put("/metrics", 200, "kv_up 1\nkv_consul_reads 3\n");

        assertThat(check(hint).out()).contains("it uses Consul", "parameters: {backend: NAME}");
    }

    @Test
    void aHintAppliesToItsPortOrToAServerThatServesItsField() throws IOException {
        member.put("/metrics", 403, "denied");
        String hints = "setup-hints: [{port: %d, hint: by port}, {request: self, field: /%s, hint: by field}]";

        assertThat(check(hints.formatted(member.port(), "name")).out()).contains("hint: by port");
        assertThat(check(hints.formatted(1, "name")).out()).contains("hint: by field");
        assertThat(check(hints.formatted(1, "other")).out())
                .contains("status 403")
                .doesNotContain("hint: by");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"name": "a", "leader": "b"}            |                                  | 1 | although they report a leader
            {"name": "a", "leader": "b", "size": 1} |                                  | 1 | although they report a leader
            {"name": "a", "size": 3}                |                                  | 1 | wait for an election
            {"name": "a", "leader": "b", "size": 3} |                                  | 0 | 2 more members
            {"name": "a"}                           | conditions: {leader-absent: off} | 0 | responded
            """)
    void noLeaderFailsUnlessItMayBeAnUnwatchedMember(String self, String additions, int code, String text)
            throws IOException {
        member.put("/self", 200, self);

        Ended ended = check(additions == null ? "" : additions);

        assertThat(ended.code()).as(ended.out()).isEqualTo(code);
        assertThat(ended.out()).contains(text).doesNotContain("1 more member");
    }

    @ParameterizedTest
    @CsvSource({"400, prometheus is not enabled", "403, denied", "307, ''"})
    void initRecognizesVaultWithoutMetrics(int status, String body) {
        member.put("/v1/sys/metrics", status, body);
        member.put("/v1/sys/health", 429, "{\"sealed\": false, \"standby\": true}");

        Ended ended = CliHarness.ofProgram().run("init", member.address());

        assertThat(ended.code()).isOne();
        assertThat(ended.err()).contains("status " + status, "disable_hostname", "unauthenticated_metrics_access");
    }

    @Test
    void zooKeepersClientPortGetsAHintAboutTheAdminServer() {
        Look closed = new Look(
                "zk",
                new MemberConfig("a", "member", URI.create("http://zk.test:2181"), MemberConfig.Access.PLAIN, null),
                Instant.EPOCH,
                Instant.EPOCH,
                ScrapeFailure.CLOSED,
                Page.EMPTY,
                false);

        try (OneShotScraper scraper = new OneShotScraper()) {
            assertThat(SetupAdvice.hint(scraper, Profiles.load().profile("zookeeper"), closed))
                    .contains("AdminServer");
        }
    }

    @Test
    void liveCheckRunsTheClientChecksButDoesNotWriteUnasked() throws IOException {
        member.put("/kv", 403, "no ACL");

        assertThat(check("checks: {read: {path: /kv}, write: {method: PUT, path: /kv}}")
                        .out())
                .contains("kv.a: the read check is denied: status 403: no ACL");
        assertThat(member.requests()).noneMatch(request -> request.startsWith("PUT"));
    }

    @Test
    void aPostgresWriteCheckWithoutALoginIsReported() throws IOException {
        assertThat(checkBuiltIn("profile: patroni, write-check: true").out()).contains("cannot log in to PostgreSQL");
    }

    /** Patroni 3.1 does not report its own name, so its port cannot be looked up. */
    @Test
    void aCheckRunsWithAConfiguredPortAndIsReportedWithoutOne(Vertx vertx) throws IOException {
        member.put("/health", 200, """
                {"state": "running", "role": "master", "xlog": {"location": 5}, "timeline": 1, "patroni": {"version": "3.1.2"}}""");
        int port = vertx.createNetServer()
                .connectHandler(socket -> {
                    var unused = socket.close();
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        String keys = "profile: patroni, write-check: {basic-auth: {username: u, password: p}}";

        Ended withoutPort = checkBuiltIn(keys);
        Ended withPort = checkBuiltIn(keys + ", parameters: {postgres-port: " + port + "}");

        assertThat(withoutPort.code()).isOne();
        assertThat(withoutPort.out())
                .contains("the connect check did not run", "the write check did not run", "postgres-port");
        assertThat(withPort.out())
                .contains("the connect check is denied", "the write check is denied")
                .doesNotContain("did not run");
    }

    @Test
    void aHealthEndpointThatFailsBehindAProxyIsReported() throws IOException {
        member.put("/metrics", 200, "etcd_server_has_leader 1\netcd_server_is_leader 1\n");
        member.put("/health", 503, "{\"health\": \"false\", \"reason\": \"GET ERROR:context deadline exceeded\"}");

        assertThat(checkBuiltIn("profile: etcd").out()).contains("/health has never passed", "GET ERROR");
    }

    private Ended checkBuiltIn(String keys) throws IOException {
        Path config = Files.writeString(
                directory.resolve("agent.yaml"),
                "clusters: [{name: kv, %s, poll-every: 20s, members: [{name: a, metrics: '%s'}]}]"
                        .formatted(keys, member.url()));
        return CliHarness.ofProgram().run("check", "--live", "--config", config.toString());
    }

    @Test
    void aTimeoutIsRetriedOnce(Vertx vertx) throws Exception {
        String profile = "signals: {s: [{metrics: [kv_up]}]}";
        AtomicBoolean asked = new AtomicBoolean();
        FakeMember slow = FakeMember.start(vertx, (socket, request) -> {
            if (asked.getAndSet(true)) {
                FakeAnswer.page("kv_up 1\n").write(socket, request);
            }
        });
        FakeMember silent = FakeMember.start(vertx, FakeAnswer.silence());

        assertThat(check(profile, slow.metrics().toString(), "2s").code()).isZero();
        assertThat(slow.requests()).hasSize(2);
        assertThat(check(profile, silent.metrics().toString(), "200ms").out()).containsOnlyOnce("kv/a: timeout");
    }

    @Test
    void etcdsPeerPortPointsToItsClientPort() {
        MemberConfig member =
                new MemberConfig("a", "member", URI.create("http://kv.test:2380"), MemberConfig.Access.PLAIN, null);
        Look closed = new Look("kv", member, Instant.EPOCH, Instant.EPOCH, ScrapeFailure.CLOSED, Page.EMPTY, false);

        try (OneShotScraper scraper = new OneShotScraper()) {
            assertThat(SetupAdvice.hint(scraper, Profiles.load().profile("etcd"), closed))
                    .contains("2379");
        }
    }
}
