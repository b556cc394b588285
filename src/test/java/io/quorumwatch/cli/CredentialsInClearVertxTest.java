package io.quorumwatch.cli;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands send in clear to an address that was written without a scheme. */
@ExtendWith(VertxExtension.class)
class CredentialsInClearVertxTest {

    private static final String TLS = "src/test/resources/tls/";
    private static final String SECRET = "hunter2hunter2";
    private static final String BAD_REQUEST = "HTTP/1.0 400 Bad Request\r\n\r\n";
    private static final byte HANDSHAKE_RECORD = 22;

    private final CliHarness cli = CliHarness.ofProgram();
    private final List<String> inClear = new CopyOnWriteArrayList<>();
    private final Vertx vertx;
    private final NetClient relay;
    private final Path directory;

    CredentialsInClearVertxTest(Vertx vertx, @TempDir Path directory) {
        this.vertx = vertx;
        this.directory = directory;
        relay = vertx.createNetClient();
    }

    @ParameterizedTest
    @CsvSource({"true, NONE", "false, NONE", "true, REQUIRED"})
    void initSendsNoTokenToATlsPort(boolean responds, ClientAuth clientAuth) throws Exception {
        String address = tlsPort(responds ? BAD_REQUEST : "", clientAuth);

        Ended init = cli.run("init", address, "--bearer-token-file", write("token", SECRET));

        assertNothingLeaked(init);
    }

    @ParameterizedTest
    @ValueSource(strings = {"members: [\"%s\"]", "discover: {file-sd: [targets.json]}"})
    void aScrapeSendsNoTokenToATlsPort(String members) throws Exception {
        String address = tlsPort(BAD_REQUEST, ClientAuth.NONE);
        var unused = write("targets.json", "[{\"targets\": [\"" + address + "\"]}]");
        String config = write(
                "quorumwatch.yaml",
                "clusters: [{name: c, profile: vault, bearer-token: " + SECRET + ", " + members.replace("%s", address)
                        + "}]");

        assertNothingLeaked(cli.run("check", "--live", config));
    }

    @Test
    void aNotificationSendsNoTokenToATlsPort() throws Exception {
        assertNothingLeaked(notifyTest(tlsPort(BAD_REQUEST, ClientAuth.NONE)));
    }

    @Test
    void aPlainReceiverGetsOneTestAndEachMessageOnce() throws Exception {
        FakeMember receiver = FakeMember.start(
                vertx,
                (socket, request) -> FakeAnswer.status(request.contains(SECRET) ? "200 OK" : "401 Unauthorized", "")
                        .write(socket, request));

        Ended sent = notifyTest("127.0.0.1:" + receiver.port());

        assertThat(sent.code()).as(sent.toString()).isZero();
        assertThat(receiver.requests().get(0)).startsWith("HEAD / ").doesNotContain(SECRET);
        assertThat(receiver.requests().stream().skip(1))
                .isNotEmpty()
                .allSatisfy(
                        request -> assertThat(request).startsWith("POST /hook ").contains(SECRET));
    }

    @Test
    void initSendsNoPasswordToAPlainMetricsPortBesideGrpc() throws Exception {
        FakeMember metrics = FakeMember.start(vertx, FakeAnswer.page("etcd_server_has_leader 1\n"));
        FakeMember grpc =
                FakeMember.start(vertx, FakeAnswer.raw(Buffer.buffer()).thenClose());

        var unused = cli.run(
                "init",
                metrics.metrics().toString(),
                "--grpc-port=" + grpc.port(),
                "--username=monitor",
                "--password-file=" + write("password", SECRET));

        assertThat(metrics.requests())
                .isNotEmpty()
                .allSatisfy(request -> assertThat(request).doesNotContainIgnoringCase("authorization"));
    }

    private Ended notifyTest(String address) throws Exception {
        String config = write("quorumwatch.yaml", """
                notify: {webhooks: [{url: "%s/hook", bearer-token: %s}]}
                clusters: [{name: c, profile: etcd, members: ["%s"]}]
                """.formatted(address, SECRET, address));
        return cli.run("notify", "test", "--config", config);
    }

    private void assertNothingLeaked(Ended ended) {
        assertThat(inClear)
                .as(ended.toString())
                .isNotEmpty()
                .allSatisfy(
                        request -> assertThat(request).doesNotContain(SECRET).startsWith("HEAD / "));
        assertThat(ended.code()).isNotZero();
        assertThat(ended.out() + ended.err()).contains("write https://");
    }

    private String write(String name, String content) throws Exception {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    /** Starts a TLS port that records plain requests, writes the reply to them and closes. */
    private String tlsPort(String reply, ClientAuth clientAuth) throws Exception {
        NetServerOptions options = new NetServerOptions()
                .setSsl(true)
                // In this version, a missing client certificate fails the handshake itself.
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.2"))
                .setClientAuth(clientAuth)
                .setTrustOptions(new PemTrustOptions().addCertPath(TLS + "agent.pem"))
                .setKeyCertOptions(
                        new PemKeyCertOptions().setCertPath(TLS + "member.pem").setKeyPath(TLS + "member.key"));
        int secure = FakeMember.start(vertx, FakeAnswer.silence(), options).port();
        return "127.0.0.1:"
                + await(vertx.createNetServer()
                                .connectHandler(socket -> socket.handler(first -> route(socket, first, secure, reply)))
                                .listen(0, "127.0.0.1"))
                        .actualPort();
    }

    private void route(NetSocket socket, Buffer first, int secure, String reply) {
        if (first.getByte(0) == HANDSHAKE_RECORD) {
            socket.pause();
            var unused = relay.connect(secure, "127.0.0.1")
                    .compose(server -> server.write(first).compose(written -> {
                        var upstream = socket.pipeTo(server);
                        return server.pipeTo(socket).compose(ended -> upstream);
                    }));
        } else {
            inClear.add(first.toString());
            var unused = socket.end(Buffer.buffer(reply));
        }
    }
}
