package io.quorumwatch.notify;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.Agents;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.time.SystemClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.parsetools.RecordParser;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every name has two addresses, and the mocks work only on the second. */
class ReceiverAddressesVertxTest {

    private static final Path TLS = Path.of("src/test/resources/tls").toAbsolutePath();
    private static final String TRUST = "tls: {ca-file: '" + TLS.resolve("authority.pem") + "'}";
    private static final PemKeyCertOptions CERTIFICATE = new PemKeyCertOptions()
            .setCertPath(TLS.resolve("member.pem").toString())
            .setKeyPath(TLS.resolve("member.key").toString());

    private final Vertx vertx = Vertx.vertx();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<String> lookups = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void giveEveryNameTwoAddresses() throws Exception {
        byte[] first = {127, 0, 0, 2};
        byte[] second = {127, 0, 0, 1};
        VertxInternals.decorateLookups(vertx, original -> host -> {
            lookups.add(host);
            try {
                return Future.succeededFuture(
                        List.of(InetAddress.getByAddress(host, first), InetAddress.getByAddress(host, second)));
            } catch (UnknownHostException e) {
                return Future.failedFuture(e);
            }
        });
    }

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestKeepsItsNameAndIsSentOnce(boolean firstHangs) throws Exception {
        int port = webServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(CERTIFICATE));
        if (firstHangs) {
            await(vertx.createNetServer().connectHandler(NetSocket::pause).listen(port, "127.0.0.2"));
        }

        assertThat(errors("heartbeat: {url: 'https://member.test:" + port + "/', " + TRUST + "}"))
                .isEmpty();
        assertThat(received).containsExactly("member.test:" + port);
    }

    @Test
    void withAProxyOnlyItsNameIsResolved() throws Exception {
        int port = webServer(new HttpServerOptions());

        assertThat(errors("slack: {url: 'http://member.test/', proxy-url: 'http://proxy.test:" + port + "'}"))
                .isEmpty();
        assertThat(received).containsExactly("member.test");
        assertThat(lookups).containsOnly("proxy.test");
    }

    @ParameterizedTest
    @ValueSource(strings = {"starttls", "implicit"})
    void aMailServerIsVerifiedByItsName(String mode) throws Exception {
        NetServerOptions options =
                new NetServerOptions().setSsl(mode.equals("implicit")).setKeyCertOptions(CERTIFICATE);
        int port = await(vertx.createNetServer(options)
                        .connectHandler(this::speakSmtp)
                        .listen(0, "127.0.0.1"))
                .actualPort();
        String settings = "email: {smtp: '%s:" + port + "', from: a@example.org, to: b@example.org, tls-mode: " + mode
                + ", " + TRUST + "}";

        assertThat(errors(settings.formatted("other.test"))).hasSize(1);
        assertThat(errors(settings.formatted("member.test"))).isEmpty();
        assertThat(received).containsExactly("mail");
    }

    private int webServer(HttpServerOptions options) throws Exception {
        return await(vertx.createHttpServer(options)
                        .requestHandler(request -> {
                            received.add(request.getHeader("Host"));
                            var unused = request.response().end();
                        })
                        .listen(0, "127.0.0.1"))
                .actualPort();
    }

    private void speakSmtp(NetSocket socket) {
        AtomicBoolean inContent = new AtomicBoolean();
        socket.exceptionHandler(rejected -> {}).handler(RecordParser.newDelimited("\r\n", line -> {
            String command = line.toString();
            if (inContent.get() && !command.equals(".")) {
                return;
            }
            if (inContent.getAndSet(command.equals("DATA"))) {
                received.add("mail");
            }
            var unused = command.equals("STARTTLS")
                    ? socket.upgradeToSsl(
                            new ServerSSLOptions().setKeyCertOptions(CERTIFICATE), Buffer.buffer("220 go\r\n"))
                    : socket.write(
                            command.equals("DATA")
                                    ? "354 go\r\n"
                                    : command.startsWith("EHLO") ? "250-mock\r\n250 STARTTLS\r\n" : "250 ok\r\n");
        }));
        var unused = socket.write("220 mock\r\n");
    }

    private List<String> errors(String receiver) throws Exception {
        Path file = Files.writeString(
                directory.resolve("agent.yaml"),
                "notify: {" + receiver + "}\nclusters: [{name: kv, profile: etcd, members: ['127.0.0.1:1']}]");
        return await(new TestNotification("a", Severity.INFO, null, new SystemClock())
                        .send(vertx, Agents.loadConfig(file).notification()))
                .stream()
                .flatMap(result -> Stream.ofNullable(result.error()))
                .toList();
    }
}
