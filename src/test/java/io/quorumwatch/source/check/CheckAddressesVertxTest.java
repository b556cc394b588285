package io.quorumwatch.source.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.testing.OneCheck;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every name has two addresses, and the mocks work only on the second. */
@Tag("slow")
class CheckAddressesVertxTest {

    private static final String FIRST = "127.0.0.2";
    private static final String SECOND = "127.0.0.1";
    private static final int SSL_REQUEST_BYTES = 8;
    private static final Path FILES = Path.of("src/test/resources/tls").toAbsolutePath();
    private static final String TLS =
            "tls: {ca-file: %1$s/authority.pem, cert-file: %1$s/agent.pem, key-file: %1$s/agent.key},".formatted(FILES);
    private static final String LOGIN = "write-check: {basic-auth: {username: u, password: p}},";
    private static final PemKeyCertOptions CERTIFICATE =
            new PemKeyCertOptions().setCertPath(FILES + "/member.pem").setKeyPath(FILES + "/member.key");

    private final Vertx vertx = Vertx.vertx();
    private final List<String> lookups = new CopyOnWriteArrayList<>();
    private final List<String> received = new CopyOnWriteArrayList<>();

    @BeforeEach
    void giveEveryNameTwoAddresses() throws Exception {
        List<InetAddress> addresses = List.of(InetAddress.getAllByName(FIRST)[0], InetAddress.getAllByName(SECOND)[0]);
        VertxInternals.decorateLookups(vertx, original -> host -> {
            lookups.add(host);
            return Future.succeededFuture(addresses);
        });
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource({"http, false", "grpc, false", "grpc, true"})
    void aRequestIsSentOnce(String protocol, boolean firstHangs) {
        int port = vertx.createHttpServer(
                        new HttpServerOptions().setSsl(true).setUseAlpn(true).setKeyCertOptions(CERTIFICATE))
                .requestHandler(request -> {
                    received.add(request.path());
                    var unused =
                            request.response().putHeader("grpc-status", "0").end();
                })
                .listen(0, SECOND)
                .await()
                .actualPort();
        if (firstHangs) {
            vertx.createNetServer()
                    .connectHandler(NetSocket::pause)
                    .listen(port, FIRST)
                    .await();
        }

        assertThat(check("read: {protocol: " + protocol + ", path: /a.B/C}", TLS, "https://member.test:" + port))
                .matches(ClientCheck::passed);
        assertThat(received).containsExactly("/a.B/C");
    }

    @Test
    void zooKeeperIsReached() {
        Buffer success = Buffer.buffer().appendInt(16).appendBytes(new byte[16]);
        int port = listen(
                SECOND,
                0,
                socket -> socket.handler(request -> {
                    var unused = socket.write(success);
                }));

        assertThat(check("read: {protocol: zookeeper}", "", "http://member.test:" + port))
                .matches(ClientCheck::passed);
    }

    @ParameterizedTest
    @CsvSource({
        "connect, disable",
        "connect, prefer",
        "connect, verify-full",
        "write, disable",
        "write, prefer",
        "write, verify-full"
    })
    void postgresReportsTheErrorOfTheAddressThatResponds(String kind, String mode) {
        int port = listen(SECOND, 0, socket -> refuseLogin(socket, mode.equals("verify-full")));

        assertThat(postgres(kind, mode, "member.test:" + port).fault()).isEqualTo(Fault.CONNECTION_LIMIT);
        assertThat(received).containsExactly(SECOND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"connect", "write"})
    void postgresIsVerifiedByItsName(String kind) {
        int port = listen(SECOND, 0, socket -> refuseLogin(socket, true));

        assertThat(postgres(kind, "verify-full", "other.test:" + port).fault()).isEqualTo(Fault.TLS);
        assertThat(received).isEmpty();
    }

    @Test
    void aRefusedLoginIsNotRepeatedAtAnotherAddress() {
        int port = listen(SECOND, 0, socket -> refuseLogin(socket, false));
        var unused = listen(FIRST, port, socket -> refuseLogin(socket, false));

        assertThat(postgres("write", "disable", "member.test:" + port).fault()).isEqualTo(Fault.CONNECTION_LIMIT);
        assertThat(received).containsExactly(FIRST);
    }

    @Test
    void aRefusedLoginAtAnotherAddressDoesNotHideOneThatHangs() {
        int port = listen(SECOND, 0, socket -> refuseLogin(socket, false));
        var unused = listen(FIRST, port, NetSocket::pause);

        assertThat(postgres("write", "disable", "member.test:" + port)).matches(CheckFailure::timedOut);
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc, path: /a.B/C", "zookeeper"})
    void aRefusalIsReportedAlthoughAnotherAddressHangs(String protocol) {
        int port = listen(SECOND, 0, NetSocket::pause);
        String profile = "parameters: {secure-client-port: {type: number, default: " + port + "}}\n"
                + "checks: {read: {protocol: " + protocol + "}}";

        assertThat(new OneCheck(vertx, profile, TLS + member("https://member.test:" + port))
                        .run()
                        .fault())
                .isEqualTo(Fault.REFUSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"read: {protocol: zookeeper}", "write: {protocol: postgres}"})
    void behindAProxyTheMemberIsNotResolved(String spec) {
        int port = listen(
                FIRST,
                0,
                socket -> socket.handler(request -> {
                    received.add(request.toString());
                    var unused = socket.write("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
                }));
        String profile = "parameters: {postgres-sslmode: {type: text, default: disable}}\nchecks: {" + spec + "}";
        String keys = LOGIN + "proxy-url: 'http://" + FIRST + ":" + port + "',";

        assertThat(new OneCheck(vertx, profile, keys + member("http://member.test:" + port))
                        .run()
                        .fault())
                .isEqualTo(Fault.UNREACHABLE);
        assertThat(received).singleElement().asString().startsWith("CONNECT member.test:" + port);
        assertThat(lookups).doesNotContain("member.test");
    }

    private void refuseLogin(NetSocket socket, boolean offersTls) {
        String fields = "SFATAL\0VFATAL\0C53300\0Mtoo many clients already\0Ffile.c\0L1\0RInitProcess\0\0";
        socket.exceptionHandler(rejected -> {}).handler(request -> {
            if (request.length() != SSL_REQUEST_BYTES) {
                received.add(socket.localAddress().hostAddress());
                var unused = socket.end(
                        Buffer.buffer("E").appendInt(4 + fields.length()).appendString(fields));
            } else if (offersTls) {
                var unused =
                        socket.upgradeToSsl(new ServerSSLOptions().setKeyCertOptions(CERTIFICATE), Buffer.buffer("S"));
            } else {
                var unused = socket.write("N");
            }
        });
    }

    private int listen(String address, int port, Consumer<NetSocket> server) {
        return vertx.createNetServer()
                .connectHandler(server::accept)
                .listen(port, address)
                .await()
                .actualPort();
    }

    private ClientCheck postgres(String kind, String mode, String authority) {
        String profile = "parameters: {postgres-sslmode: {type: text, default: " + mode + "}}\n" + "checks: {" + kind
                + ": {protocol: postgres}}";
        return new OneCheck(vertx, profile, LOGIN + TLS + member("https://" + authority)).run();
    }

    private ClientCheck check(String spec, String keys, String url) {
        return new OneCheck(vertx, "checks: {" + spec + "}", keys + member(url)).run();
    }

    private static String member(String url) {
        return " members: [{name: a, metrics: '" + url + "'}]";
    }
}
