package io.quorumwatch.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.FakeNameServer;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class DialerVertxTest {

    @Test
    void aRefusalAtANewAddressIsTheMembersOnlyIfItsFormerAddressIsClosedToo(Vertx servers) throws Exception {
        FakeNameServer names = FakeNameServer.start(servers);
        FakeMember member = FakeMember.start(servers, FakeAnswer.page("ok"));
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions()
                        .addServer("127.0.0.1:" + names.port())
                        .setCacheMaxTimeToLive(1)));
        try {
            Dialer dialer = new Dialer(vertx, Waiting.LIMIT);
            HttpClientAgent client = vertx.createHttpClient();
            int port = member.port();
            names.knows("member.test", FakeNameServer.A, FakeNameServer.address("127.0.0.1"));
            assertThat(failure(dialer, client, port)).isNull();

            names.knows("member.test", FakeNameServer.A, FakeNameServer.address("127.0.0.9"));
            Eventually.passes(
                    "the name is blamed",
                    Waiting.LIMIT,
                    () -> assertThat(failure(dialer, client, port)).isEqualTo(RequestFailure.Kind.DNS));

            member.die();
            assertThat(failure(dialer, client, port)).isEqualTo(RequestFailure.Kind.REFUSED);
        } finally {
            vertx.close().await();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1"})
    void aNameWithBothFamiliesReachesAServerOnEither(String listen, @TempDir Path directory) throws Exception {
        assumeTrue(
                NetworkInterface.getByInetAddress(InetAddress.getByName(listen)) != null,
                "the host lacks this address");
        Path hosts = Files.writeString(directory.resolve("hosts"), "::1 member.test\n127.0.0.1 member.test\n");
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions().setHostsPath(hosts.toString())));
        try {
            int port = vertx.createHttpServer()
                    .requestHandler(request -> {})
                    .listen(0, listen)
                    .await()
                    .actualPort();
            Dialer dialer = new Dialer(vertx, Waiting.LIMIT);
            HttpClientAgent client = vertx.createHttpClient();

            Eventually.passes(
                    "it connects",
                    Waiting.LIMIT,
                    () -> assertThat(failure(dialer, client, port)).isNull());
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void afterAFailureTheNextAttemptBeginsWithAnotherAddress(@TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 pager.test\n127.0.0.2 pager.test\n");
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions().setHostsPath(hosts.toString())));
        try {
            int port = vertx.createNetServer()
                    .connectHandler(socket -> {})
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            vertx.createNetServer()
                    .connectHandler(socket -> {})
                    .listen(port, "127.0.0.2")
                    .await();
            Dialer dialer = new Dialer(vertx, Waiting.LIMIT);
            NetClient client = vertx.createNetClient();
            Supplier<String> connect = () -> dialer.race(
                            SocketAddress.inetSocketAddress(port, "pager.test"), client::connect, NetSocket::close)
                    .await()
                    .remoteAddress()
                    .hostAddress();
            assertThat(connect.get()).isEqualTo("127.0.0.1");

            Promise<Void> hanging = Promise.promise();
            List<Future<Void>> concurrent = Stream.generate(
                            () -> dialer.attempt("pager.test", hanging::future, any -> true))
                    .limit(2)
                    .toList();
            hanging.fail("no response");
            assertThat(concurrent).allMatch(Future::failed);

            Eventually.passes(
                    "the other address",
                    Waiting.LIMIT,
                    () -> assertThat(connect.get()).isEqualTo("127.0.0.2"));
        } finally {
            vertx.close().await();
        }
    }

    private static RequestFailure.Kind failure(Dialer dialer, HttpClientAgent client, int port) {
        Throwable thrown = catchThrowable(() -> dialer.inTurn(
                        SocketAddress.inetSocketAddress(port, "member.test"),
                        address -> client.connect(new HttpConnectOptions()
                                .setHost("member.test")
                                .setPort(port)
                                .setServer(address)),
                        HttpClientConnection::close)
                .compose(HttpClientConnection::close)
                .await());
        return thrown == null ? null : Failure.classify(thrown).kind();
    }
}
