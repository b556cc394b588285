package io.quorumwatch.client;

import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.access.ClientOptions.Proxy;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Objects;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Creates requests with an endpoint's credentials, TLS settings, headers and proxy. Redirects are never followed. */
public record Requests(HttpClientAgent client, AccessFiles files, Dialer dialer) {

    /** Returns an unsent request on a new connection, which the caller must close. */
    public Future<HttpClientRequest> open(Endpoint endpoint, RequestOptions defaults) {
        return prepare(endpoint, defaults)
                .compose(options -> connect(endpoint, options).compose(connection -> {
                    // Connection errors also fail the response, which is where the caller handles them.
                    connection.exceptionHandler(ignored -> {});
                    return connection
                            .request(options)
                            .map(request -> request.exceptionHandler(ignored -> {}))
                            .recover(failure -> connection.close().transform(closed -> Future.failedFuture(failure)));
                }));
    }

    /** Reads the endpoint's files and returns the options for both connection and request. Configured headers replace defaults. */
    public Future<RequestOptions> prepare(Endpoint endpoint, RequestOptions defaults) {
        RequestOptions options = endpoint.address(new RequestOptions(defaults));
        return files.headers(endpoint.access())
                .compose(headers -> {
                    headers.names().forEach(options::removeHeader);
                    options.getHeaders().addAll(headers);
                    return applyProxy(endpoint, options);
                })
                .compose(proxied -> endpoint.tls()
                        ? files.tls(endpoint.access()).map(options::setSslOptions)
                        : Future.succeededFuture(options));
    }

    /** Races the addresses of the server, or of its proxy. Only the address changes, so TLS and {@code Host} keep the name. */
    public Future<HttpClientConnection> connect(Endpoint endpoint, RequestOptions prepared) {
        ProxyOptions tunnel = prepared.getProxyOptions();
        return dialer.race(
                tunnel == null
                        ? (SocketAddress) prepared.getServer()
                        : SocketAddress.inetSocketAddress(tunnel.getPort(), tunnel.getHost()),
                address -> connectOnce(
                        endpoint,
                        tunnel == null
                                ? new RequestOptions(prepared).setServer(address)
                                : new RequestOptions(prepared)
                                        .setProxyOptions(new ProxyOptions(tunnel)
                                                .setHost(Objects.requireNonNullElse(
                                                        address.hostAddress(), address.host())))),
                HttpClientConnection::close);
    }

    /** Tries a member's addresses in turn. A proxy resolves the member's name itself. */
    public Future<HttpClientConnection> connectInTurn(Endpoint endpoint, RequestOptions prepared) {
        return endpoint.access().client().proxy() == null
                ? dialer.inTurn(
                        (SocketAddress) prepared.getServer(),
                        address -> connectOnce(endpoint, new RequestOptions(prepared).setServer(address)),
                        HttpClientConnection::close)
                : connectOnce(endpoint, prepared);
    }

    /** Whether {@link #connectInTurn} is waiting for the address of this host. */
    public boolean isResolving(String host) {
        return dialer.isResolving(host);
    }

    private Future<HttpClientConnection> connectOnce(Endpoint endpoint, RequestOptions prepared) {
        return client.connect(prepared).recover(failure -> Future.failedFuture(namingProxy(endpoint, failure)));
    }

    /** Makes a failure to connect name the endpoint's proxy, so that a stopped proxy is not mistaken for a stopped server. */
    public static Throwable namingProxy(Endpoint endpoint, Throwable failure) {
        Proxy proxy = endpoint.access().client().proxy();
        return proxy != null && (failure instanceof ConnectException || failure instanceof UnknownHostException)
                ? new IOException(
                        "via proxy " + new ListenAddress(proxy.host(), proxy.port()) + ": " + failure.getMessage())
                : failure;
    }

    private Future<?> applyProxy(Endpoint endpoint, RequestOptions options) {
        return files.tunnel(endpoint.access()).map(proxy -> {
            if (proxy == null || !endpoint.isForwarded()) {
                return options.setProxyOptions(proxy);
            }
            if (proxy.getUsername() != null) {
                options.putHeader(
                        HttpHeaders.PROXY_AUTHORIZATION, AccessFiles.basic(proxy.getUsername(), proxy.getPassword()));
            }
            return options.setServer(SocketAddress.inetSocketAddress(proxy.getPort(), proxy.getHost()));
        });
    }

    /**
     * A resumed session skips the certificate exchange, which would hide both expiry and renewal. The JDK cannot disable resumption for
     * one client, so cached sessions get the shortest lifetime instead.
     */
    public static void preventResumption(@Nullable SSLSession session) {
        if (session != null && session.getSessionContext() != null) {
            session.getSessionContext().setSessionTimeout(1);
        }
    }
}
