package io.quorumwatch.cli;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.MockReceiver;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the client settings from the configuration file to the wire. */
@Tag("slow")
class NotifyCommandVertxTest {

    private static final Path TLS = Path.of("src/test/resources/tls").toAbsolutePath();
    private static final String SECRET = "s3cr3t";
    private static final String BASIC = "Basic dTpzM2NyM3Q=";
    private static final String TRUST = "ca_file: '" + TLS.resolve("authority.pem") + "', server_name: member.test";

    private final Vertx vertx = Vertx.vertx();
    private final NetClient upstream = vertx.createNetClient();

    @TempDir
    private Path directory;

    private MockReceiver mock;

    @BeforeEach
    void start() throws Exception {
        mock = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        Files.writeString(directory.resolve("secret"), "\uFEFF" + SECRET + "\r\n");
    }

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    private Ended run(String command, String receivers) throws IOException {
        String yaml = "notify: {" + receivers
                + "}\nclusters: [{name: kv, profile: etcd, labels: {team: storage}, members: ['http://MOCK']}]";
        Path file =
                Files.writeString(directory.resolve("config.yaml"), yaml.replace("MOCK", "127.0.0.1:" + mock.port()));
        Ended ended = CliHarness.ofProgram()
                .run(Stream.concat(Stream.of(command.split(" ")), Stream.of("--config", file.toString()))
                        .toArray(String[]::new));
        assertThat(ended.out() + ended.err()).doesNotContain(SECRET, BASIC, MockReceiver.ROUTING_KEY);
        return ended;
    }

    private void assertDelivers(String receivers) throws IOException {
        Ended ended = run("notify test", receivers);
        assertThat(ended.code()).as("%s", ended).isZero();
    }

    private void useTls(ClientAuth clientAuth) throws Exception {
        mock = new MockReceiver(
                vertx,
                new SystemClock(),
                new HttpServerOptions()
                        .setSsl(true)
                        .setClientAuth(clientAuth)
                        .setTrustOptions(new PemTrustOptions().addCertPath(TLS + "/agent.pem"))
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertPath(TLS + "/member.pem")
                                .setKeyPath(TLS + "/member.key")));
    }

    @Test
    void usesAndShowsTheAgentsLabelsAndSeverityValues() throws IOException {
        String notify = "labels: {site: eu}, severity-labels: {page: critical}, alertmanagers: 'http://MOCK',"
                + " webhooks: 'http://MOCK/hook'";

        assertThat(run("notify test --severity page", notify).code()).isZero();
        assertThat(mock.requests())
                .filteredOn(request -> request.uri().equals("/api/v2/alerts"))
                .singleElement()
                .satisfies(
                        request -> assertThat(request.body()).contains("\"severity\":\"critical\"", "\"site\":\"eu\""));
        assertThat(mock.requests())
                .filteredOn(request -> request.uri().equals("/hook"))
                .extracting(request -> request.json().getString("dedup_key"))
                .containsOnly("quorumwatch/quorumwatch-test/site=eu");
        assertThat(run("check", notify).out()).contains("label     site: eu", "page has the label critical");
        assertThat(run("check --format json", notify).out()).contains("\"severity_labels\":{\"page\":\"critical\"}");
    }

    @Test
    void reportsAndCorrectsAnOffsetFromAlertmanagersClock() throws IOException {
        OffsetDateTime theirs = OffsetDateTime.now(ZoneOffset.UTC).plusHours(1);
        mock.failNext(200, "", Map.of("Date", DateTimeFormatter.RFC_1123_DATE_TIME.format(theirs)));

        Ended ended = run("notify test", "alertmanagers: 'http://MOCK'");

        assertThat(ended.code()).isZero();
        assertThat(ended.out()).contains("behind the receiver's");
        assertThat(mock.requests()).hasSize(2);
        assertThat(new JsonArray(mock.requests().get(1).body()).getJsonObject(0).getInstant("endsAt"))
                .isAfter(theirs.toInstant());
    }

    @Test
    void aClustersTestReachesOnlyTheReceiversThatMatchIt() throws IOException {
        String others =
                "{url: 'http://MOCK/web', match: {labels: {team: web}}}, {url: 'http://MOCK/security', match: {audience: security}}";
        String receivers = "labels: {site: eu}, webhooks: [" + others
                + ", {url: 'http://MOCK/name', match: {cluster: kv}, min-severity: page},"
                + " {url: 'http://MOCK/labels', match: {labels: {team: storage, site: eu}}}]";

        Ended ended = run("notify test --cluster kv --severity page", receivers);

        assertThat(ended.code()).isZero();
        assertThat(ended.outLines())
                .filteredOn(line -> line.contains("skipped"))
                .hasSize(2);
        assertThat(mock.requests()).extracting(MockReceiver.Request::uri).containsOnly("/name", "/labels");
        assertThat(mock.requests())
                .allMatch(request -> request.json().getString("watched").equals("quorumwatch-test"));

        Ended unmatched = run("notify test --cluster kv --format json", "webhooks: [" + others + "]");
        assertThat(unmatched.code()).isEqualTo(1);
        assertThat(unmatched.out()).contains("\"skipped\":true");
        assertThat(unmatched.out() + unmatched.err()).contains("no receiver matches the cluster kv");
        assertThat(mock.requests()).noneMatch(request -> request.uri().equals("/web"));

        assertDelivers(receivers);
        assertThat(mock.requests()).extracting(MockReceiver.Request::uri).contains("/web");
    }

    @Test
    void aClustersPageObeysMinSeverityAndNamesTheSettingThatSkips() throws IOException {
        String critical = "pagerduty: {url: 'http://MOCK', min-severity: critical, routing-key: "
                + MockReceiver.ROUTING_KEY + "}";
        String command = "notify test --cluster kv --severity page";

        Ended beside =
                run(command, critical + ", slack: 'http://MOCK/slack', webhooks: {url: MOCK, match: {cluster: web}}");
        assertThat(beside.code()).isZero();
        assertThat(beside.outLines())
                .anyMatch(line -> line.matches("pagerduty .* skipped: its min-severity excludes the alert"))
                .anyMatch(line -> line.matches("webhook .* skipped: its match excludes the alert"));

        Ended alone = run(command + " --format json", critical);
        assertThat(alone.code()).isEqualTo(1);
        assertThat(alone.out()).contains("\"skipped_by\":\"min-severity\"");
        assertThat(mock.requests()).extracting(MockReceiver.Request::uri).containsOnly("/slack");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--cluster kv",
                "--cluster kv --severity warning",
                "--cluster kv --severity critical",
                "--severity page"
            })
    void everyOtherTestReachesAPagerThatTakesOnlyCriticalAlerts(String options) throws IOException {
        Ended ended = run(
                "notify test " + options,
                "pagerduty: {url: 'http://MOCK', min-severity: critical, routing-key: " + MockReceiver.ROUTING_KEY
                        + "}");

        assertThat(ended.code()).isZero();
        assertThat(mock.requests()).extracting(MockReceiver.Request::uri).containsOnly("/v2/enqueue");
    }

    @Test
    void aClustersTestPassesWithOnlyAHeartbeat() throws IOException {
        Ended ended = run("notify test --cluster kv", "heartbeat: 'http://MOCK/beat'");

        assertThat(ended.code()).as("%s", ended).isZero();
        assertThat(mock.requests()).extracting(MockReceiver.Request::uri).containsExactly("/beat");
    }

    @Test
    void aClustersTestFailsIfOnlyTheHeartbeatWasTriedBesideARepeatedReceiver() throws IOException {
        String other = "{url: 'http://MOCK/web', match: {cluster: web}}";

        Ended ended = run(
                "notify test --cluster kv", "heartbeat: 'http://MOCK/beat', webhooks: [" + other + ", " + other + "]");

        assertThat(ended.code()).isEqualTo(1);
        assertThat(mock.requests()).extracting(MockReceiver.Request::uri).containsExactly("/beat");
    }

    @Test
    void triesEveryReceiverWithTheClustersLabels() throws IOException {
        String receivers =
                "alertmanagers: ['http://u:s3cr3t@MOCK/am?key=s3cr3t'], webhooks: ['http://MOCK/hook'], slack: 'http://MOCK/slack/s3cr3t',"
                        + " pagerduty: {url: 'http://MOCK', routing_key: " + MockReceiver.ROUTING_KEY + "}";
        Ended ended = run("notify test --cluster kv --severity page", receivers);

        assertThat(ended.code()).isZero();
        assertThat(ended.outLines())
                .hasSize(4)
                .allMatch(line ->
                        line.startsWith("pagerduty") ? line.contains("check that it arrived") : line.endsWith(" ok"));
        assertThat(mock.requests())
                .filteredOn(request -> request.body().contains("storage"))
                .extracting(MockReceiver.Request::uri)
                .containsOnly("/am/api/v2/alerts?key=s3cr3t", "/hook", "/slack/s3cr3t", "/v2/enqueue");
        assertThat(mock.requests())
                .filteredOn(request -> request.uri().equals("/v2/enqueue"))
                .extracting(request -> request.json().getString("event_action") + " "
                        + request.json().getString("dedup_key"))
                .containsExactly("trigger quorumwatch/quorumwatch-test", "resolve quorumwatch/quorumwatch-test");
        assertThat(run("check", receivers).out()).contains("slack", "pagerduty");
        assertThat(run("check --format json", receivers).out()).contains("slack", "pagerduty");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            url: 'http://u:s3cr%33t@MOCK'                                          | Authorization | Basic dTpzM2NyM3Q=
            url: MOCK, basic-auth: {username: u, password-file: secret}            | Authorization | Basic dTpzM2NyM3Q=
            url: MOCK, http_config: {basic_auth: {username: u, password: s3cr3t}}  | Authorization | Basic dTpzM2NyM3Q=
            url: MOCK, bearer_token_file: secret                                   | Authorization | Bearer s3cr3t
            url: MOCK, bearer_token: s3cr3t                                        | Authorization | Bearer s3cr3t
            url: MOCK, authorization: {type: Token, credentials_file: secret}      | Authorization | Token s3cr3t
            url: MOCK, headers: {x-api-key: {file: secret}}                        | X-Api-Key     | s3cr3t
            url: MOCK, headers: {Host: alerts.test}                                | Host          | alerts.test
            url: MOCK, headers: {A: {values: [b], file: [secret]}}                 | A             | b,s3cr3t
            """)
    void sendsCredentialsAndHeaders(String settings, String header, String value) throws IOException {
        assertDelivers("alertmanagers: [{" + settings + "}]");
        assertThat(String.join(",", mock.requests().get(0).headers().getAll(header)))
                .isEqualTo(value);
    }

    @Test
    void verifiesTheServerAndPresentsAClientCertificate() throws Exception {
        useTls(ClientAuth.REQUIRED);
        String identity = ", cert_file: '" + TLS + "/agent.pem', key_file: '" + TLS + "/agent.key'}}";

        assertThat(run("notify test", "webhooks: 'https://MOCK'").out()).contains("not signed by a trusted authority");
        assertThat(run(
                                "notify test",
                                "webhooks: {url: 'https://MOCK', tls: {" + TRUST.replace("member.test", "other.test")
                                        + identity)
                        .out())
                .contains("does not match the host name");
        assertThat(mock.requests()).isEmpty();
        assertDelivers("webhooks: {url: 'https://MOCK', tls_config: {" + TRUST + identity);
        assertDelivers("webhooks: {url: 'https://MOCK', tls: {insecure-skip-verify: true" + identity);
    }

    @Test
    void forwardsPlainHttpThroughAProxy() throws Exception {
        MockReceiver proxy = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        assertDelivers(
                "webhooks: {url: 'http://MOCK/hook', proxy_url: 'http://u:s3cr3t@127.0.0.1:" + proxy.port() + "'}");

        assertThat(proxy.requests().get(0).uri()).isEqualTo(mock.url("/hook"));
        assertThat(proxy.requests().get(0).headers().get("Proxy-Authorization")).isEqualTo(BASIC);
        assertThat(mock.requests()).isEmpty();
    }

    @Test
    void tunnelsHttpsThroughAProxy() throws Exception {
        useTls(ClientAuth.NONE);
        List<String> tunnels = new CopyOnWriteArrayList<>();
        HttpServer proxy = await(vertx.createHttpServer()
                .requestHandler(request -> {
                    tunnels.add(
                            request.method() + " " + request.uri() + " " + request.getHeader("Proxy-Authorization"));
                    var unused = request.toNetSocket().onSuccess(this::relayToMock);
                })
                .listen(0, "127.0.0.1"));
        assertDelivers("alertmanagers: {url: 'https://MOCK', tls: {" + TRUST
                + "}, proxy-url: 'http://u:s3cr3t@127.0.0.1:" + proxy.actualPort() + "'}");

        assertThat(tunnels).containsOnly("CONNECT 127.0.0.1:" + mock.port() + " " + BASIC);
        assertThat(mock.requests().get(0).headers().contains("Proxy-Authorization"))
                .isFalse();
    }

    @Test
    void tunnelsThroughASocksProxy() throws Exception {
        List<Integer> ports = new CopyOnWriteArrayList<>();
        int proxy = await(vertx.createNetServer()
                        .connectHandler(socket -> socket.handler(greeting -> {
                            socket.handler(connect -> {
                                ports.add(connect.getUnsignedShort(connect.length() - 2));
                                relayToMock(socket);
                                var unusedReply =
                                        socket.write(Buffer.buffer(new byte[] {5, 0, 0, 1, 0, 0, 0, 0, 0, 0}));
                            });
                            var unused = socket.write(Buffer.buffer(new byte[] {5, 0}));
                        }))
                        .listen(0, "127.0.0.1"))
                .actualPort();
        assertDelivers("alertmanagers: {url: MOCK, proxy-url: 'socks5://127.0.0.1:" + proxy + "'}");

        assertThat(ports).containsOnly(mock.port());
    }

    private void relayToMock(NetSocket client) {
        client.pause();
        var unused = upstream.connect(mock.port(), "127.0.0.1")
                .compose(server -> Future.join(client.pipeTo(server), server.pipeTo(client)));
    }

    @ParameterizedTest
    @CsvSource({"401, check the credentials", "307, redirects are not followed"})
    void reportsAFailureWithoutEchoingTheResponse(int status, String hint) throws IOException {
        mock.failNext(status, "you sent " + BASIC, Map.of("Location", mock.url("/" + SECRET)));
        Ended ended = run("notify test --format json", "slack: 'http://u:s3cr3t@MOCK/slack'");

        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.out()).contains("\"ok\":false", hint);
        assertThat(mock.requests()).hasSize(1);
    }

    @Test
    void failsWithoutReceiversOrWithAnUnknownCluster() throws IOException {
        assertThat(run("notify test", "").err()).contains("has no receivers");
        assertThat(run("notify test --cluster typo", "webhooks: MOCK").code()).isEqualTo(2);
    }

    @Test
    void testsTheHeartbeatWithItsMethod() throws Exception {
        int port = await(vertx.createHttpServer()
                        .requestHandler(request -> {
                            var unused = request.response()
                                    .setStatusCode(request.method().name().equals("GET") ? 200 : 404)
                                    .end();
                        })
                        .listen(0, "127.0.0.1"))
                .actualPort();
        String heartbeat = "heartbeat: {url: 'http://127.0.0.1:" + port + "/s3cr3t'";

        Ended posted = run("notify test", heartbeat + "}");

        assertThat(posted.code()).isEqualTo(1);
        assertThat(posted.out()).contains("heartbeat", "set method: GET");
        assertDelivers(heartbeat + ", method: get}");
    }

    @Test
    void discordConfirmsAMessageAndTeamsDoesNot() throws IOException {
        assertDelivers("webhooks: {url: 'http://MOCK/hook?thread_id=1', template: discord}");

        assertThat(mock.requests().get(0).uri()).isEqualTo("/hook?thread_id=1&wait=true");
        assertThat(run("notify test", "webhooks: {url: 'http://MOCK/hook', template: teams}")
                        .out())
                .contains("accepted; check that it arrived");
    }

    @Test
    void telegramGetsItsTopicAndItsErrorIsExplained() throws IOException {
        mock.failNext(
                400,
                "{\"ok\":false,\"error_code\":400,\"description\":\"Bad Request: message thread not found s3cr3t\"}",
                Map.of());
        String chat =
                "webhooks: {url: 'http://MOCK/bots3cr3t/sendMessage', template: telegram, variables: {chat-id: 1, message-thread-id: 7}}";

        assertThat(run("notify test", chat).out()).contains("check message_thread_id");
        assertThat(mock.requests().get(0).json().getString("message_thread_id")).isEqualTo("7");
        assertThat(run("check --format json", chat).out()).doesNotContain("unused_variable", "unexpected_url");
    }

    @Test
    void checkWarnsOfAnUnusedVariableAndATopicInTheUrl() throws IOException {
        String chat = "webhooks: {url: 'http://MOCK/s3cr3t', template: ntfy, variables: {topic: s3cr3t, tag: s3cr3t}}";

        assertThat(run("check --format json", chat).out()).contains("does not use the variable tag", "topic_in_url");
    }
}
