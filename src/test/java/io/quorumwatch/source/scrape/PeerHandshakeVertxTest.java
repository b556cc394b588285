package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerHandshakeVertxTest {

    private static final String TLS = "src/test/resources/tls/";

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() throws TimeoutException {
        vertx.close().await(Waiting.SECONDS, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void readsAnExpiredCertificateFromAServerThatDemandsAClientCertificate(String protocol) throws TimeoutException {
        PeerCertificate result =
                check(server("expired.pem", "member.key").setEnabledSecureTransportProtocols(Set.of(protocol)), 20_000);

        assertThat(result.expiry()).isEqualTo("2021-01-01T00:00:00Z");
    }

    @Test
    void aCertificateForAnotherHostHasTheWrongName() throws TimeoutException {
        assertThat(check(server("member.pem", "member.key"), 20_000).wrongName())
                .isTrue();
    }

    @Test
    void aSelfSignedCertificateIsNotEvaluated() throws TimeoutException {
        assertThat(check(server("agent.pem", "agent.key"), 20_000).unchecked()).contains("self-signed");
    }

    @Test
    void aSilentServerRunsIntoTheDeadline() throws TimeoutException {
        assertThat(check(new NetServerOptions(), 100).unchecked()).contains("no response");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 7, 10.0.0.1, true",
        "10.0.0.1, 2, 10.0.0.1, false",
        "fd00::1, 7, fd00:0:0:0:0:0:0:1, true",
        "etcd-0.kv.test., 2, ETCD-0.kv.test, true",
        "etcd-0.kv.test, 2, *.kv.test, true",
        "etcd-0.kv.test, 2, *.test, false",
        "kv.test, 2, *.kv.test, false"
    })
    void matchesNamesAsPeersDo(String host, int type, String name, boolean matches) {
        assertThat(PeerHandshake.matches(host, type, name)).isEqualTo(matches);
    }

    private static NetServerOptions server(String certificate, String key) {
        return new NetServerOptions()
                .setSsl(true)
                .setKeyCertOptions(
                        new PemKeyCertOptions().setCertPath(TLS + certificate).setKeyPath(TLS + key))
                .setTrustOptions(new PemTrustOptions().addCertPath(TLS + "authority.pem"))
                .setClientAuth(ClientAuth.REQUIRED);
    }

    private PeerCertificate check(NetServerOptions options, long timeoutMillis) throws TimeoutException {
        return vertx.createNetServer(options)
                .connectHandler(socket -> {})
                .exceptionHandler(abandoned -> {})
                .listen(0, "127.0.0.1")
                .compose(server -> PeerHandshake.run(
                        vertx,
                        URI.create("https://127.0.0.1:" + server.actualPort()),
                        Duration.ofMillis(timeoutMillis),
                        chain -> {}))
                .await(Waiting.SECONDS, TimeUnit.SECONDS);
    }
}
