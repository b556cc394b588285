package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.ClientCheck.ServerCertificate;
import io.quorumwatch.client.CertificateExpiry;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.Requests;
import io.quorumwatch.config.Parameters;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * What one run of a check may use.
 *
 * @param hasOwnCredentials whether the endpoint has the {@code basic-auth} of {@code write-check} instead of the member's
 */
record CheckRun(
        Checker.Shared shared,
        Kind kind,
        String member,
        Endpoint endpoint,
        boolean hasOwnCredentials,
        Runner.Run run,
        Consumer<ServerCertificate> onCertificate) {

    Vertx vertx() {
        return shared.vertx();
    }

    Parameters parameters() {
        return shared.cluster().parameters();
    }

    Duration timeout() {
        return Checker.TIMEOUT;
    }

    Future<String> password() {
        return shared.files().password(endpoint.access());
    }

    Future<ClientSSLOptions> tls() {
        return shared.files().tls(endpoint.access());
    }

    /** For a TCP connection. */
    Future<ConnectOptions> connectOptions() {
        return shared.files()
                .tunnel(endpoint.access())
                .map(proxy -> new ConnectOptions()
                        .setRemoteAddress(SocketAddress.inetSocketAddress(endpoint.port(), endpoint.host()))
                        .setHost(endpoint.verifiedName())
                        .setPort(endpoint.port())
                        .setProxyOptions(proxy)
                        .setTimeout((int) Checker.CONNECT_TIMEOUT.toMillis()));
    }

    /** Races the addresses of the options' server. A proxy resolves the member's name itself. */
    <C> Future<C> connect(ConnectOptions to, Function<ConnectOptions, Future<C>> open, Function<C, Future<?>> close) {
        return to.getProxyOptions() == null
                ? shared.dialer()
                        .race(
                                to.getRemoteAddress(),
                                address -> open.apply(new ConnectOptions(to).setRemoteAddress(address)),
                                close)
                : open.apply(to);
    }

    /** Call for every new connection, with its session if it uses TLS. */
    void onConnected(@Nullable SSLSession session, boolean verified) {
        Requests.preventResumption(session);
        Instant expiry = CertificateExpiry.ofServer(session, run.startedAt());
        if (expiry != null) {
            onCertificate.accept(new ServerCertificate(expiry, verified));
        }
    }

    /** Registers the closing of a connection. It runs at once if the run is over. */
    void onEnd(Runnable close) {
        run.onEnd(close);
    }
}
