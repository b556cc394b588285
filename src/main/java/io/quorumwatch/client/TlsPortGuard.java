package io.quorumwatch.client;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Keeps credentials from going in clear to a TLS port whose address was written without a scheme. Before the first request, it tests
 * the port with {@code HEAD /}. Only plain HTTP is remembered, so that a port that stops or changes is reported as it is now. Thread-safe.
 */
public final class TlsPortGuard {

    /** The failure of a request that was not sent. */
    public static final RequestFailure USES_TLS = RequestFailure.ofTls(
            TlsFault.MAY_BE_REQUIRED,
            "the port uses TLS, so no credentials were sent; write https:// before the address");

    private static final int BAD_REQUEST = 400;

    private final Vertx vertx;
    private final Requests requests;
    private final Duration timeout;
    private final BiFunction<Endpoint, RequestOptions, Future<HttpClientConnection>> connector;

    /** The running and the passed tests, by host and port. */
    private final Map<String, PortTest> tests = new ConcurrentHashMap<>();

    /** {@code connector} opens a connection with prepared options, within a timeout of its own. */
    public TlsPortGuard(
            Vertx vertx,
            Requests requests,
            Duration timeout,
            BiFunction<Endpoint, RequestOptions, Future<HttpClientConnection>> connector) {
        this.vertx = vertx;
        this.requests = requests;
        this.timeout = timeout;
        this.connector = connector;
    }

    /** Succeeds once the endpoint's credentials may be sent. If nothing responds, it fails as a request would. */
    public Future<Void> check(Endpoint endpoint) {
        return endpoint.access().hasCredentials() ? checkForSecret(endpoint) : Future.succeededFuture();
    }

    /** Like {@link #check}, for a request that carries a secret of its own. */
    public Future<Void> checkForSecret(Endpoint endpoint) {
        if (endpoint.tls() || !endpoint.access().client().schemeAssumed()) {
            return Future.succeededFuture();
        }
        PortTest fresh = new PortTest(endpoint);
        PortTest test = tests.computeIfAbsent(key(endpoint), absent -> fresh);
        if (test.equals(fresh)) {
            test.start();
        }
        if (test.result.future().succeeded()) {
            return Future.succeededFuture();
        }
        Promise<Void> onContext = VertxInternals.contextPromise(vertx);
        test.result.future().onComplete(onContext);
        return onContext.future();
    }

    /** Whether the port has accepted the connection of a test that is still running. */
    public boolean awaitsResponse(Endpoint endpoint) {
        PortTest test = tests.get(key(endpoint));
        return test != null && test.connected && !test.result.future().isComplete();
    }

    /** Has the port tested again before the next connection. */
    public void forget(Endpoint endpoint) {
        tests.computeIfPresent(
                key(endpoint), (same, test) -> test.result.future().isComplete() ? null : test);
    }

    /** Has the port tested again if it treats this request as a TLS port would. */
    public void observe(Endpoint endpoint, HttpClientRequest request) {
        var unused = request.response().onComplete((response, failure) -> {
            if (response == null || response.statusCode() == BAD_REQUEST) {
                forget(endpoint);
            }
        });
    }

    private static String key(Endpoint endpoint) {
        return endpoint.host() + " " + endpoint.port();
    }

    private final class PortTest {

        private final Endpoint endpoint;
        private final Promise<Void> result = Promise.promise();
        private volatile boolean connected;

        PortTest(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        void start() {
            Endpoint plain = anonymous(false);
            RequestOptions head =
                    new RequestOptions().setMethod(HttpMethod.HEAD).putHeader(HttpHeaders.USER_AGENT, "quorumwatch");
            requests.prepare(plain, head)
                    .compose(
                            options -> connector.apply(plain, options).compose(connection -> send(connection, options)))
                    .onFailure(failure -> tests.remove(key(endpoint), this))
                    .onComplete(result);
        }

        private Future<Void> send(HttpClientConnection connection, RequestOptions options) {
            connected = true;
            connection.exceptionHandler(ignored -> {});
            return connection
                    .request(options)
                    .compose(request -> request.exceptionHandler(ignored -> {}).send())
                    .map(response -> response.exceptionHandler(ignored -> {}))
                    .map(HttpClientResponse::statusCode)
                    .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .andThen(ended -> close(connection))
                    .compose(
                            status -> status == BAD_REQUEST
                                    ? refuseIfTls(Future.succeededFuture())
                                    : Future.succeededFuture(),
                            this::onNoStatus);
        }

        /** A TLS port closes the connection, and may first send an alert, which is no HTTP. */
        private Future<Void> onNoStatus(Throwable thrown) {
            RequestFailure failure = Failure.whileReading(thrown);
            return switch (failure.kind()) {
                case CLOSED -> refuseIfTls(Failure.future(failure));
                case BAD_RESPONSE -> refuseIfTls(Future.succeededFuture());
                default -> Future.failedFuture(thrown);
            };
        }

        /** A rejected handshake proves TLS too. {@code otherwise} is the result if the handshake gets no response. */
        private Future<Void> refuseIfTls(Future<Void> otherwise) {
            Endpoint secure = anonymous(true);
            return requests.prepare(secure, new RequestOptions())
                    .compose(options -> connector.apply(secure, options))
                    .onSuccess(TlsPortGuard::close)
                    .compose(connection -> Failure.future(USES_TLS), thrown -> {
                        RequestFailure failure = Failure.classify(thrown);
                        if (failure.kind() == Kind.TLS) {
                            return failure.tls() == TlsFault.NO_TLS
                                    ? Future.succeededFuture()
                                    : Failure.future(USES_TLS);
                        }
                        // Without a connection the port was not tested. A proxy may refuse every tunnel, though.
                        boolean tested = failure.reason() == ScrapeFailure.TLS
                                || failure.kind() == Kind.CLOSED
                                || endpoint.access().client().proxy() != null;
                        return tested ? otherwise : Future.failedFuture(thrown);
                    });
        }

        /** The root of the same port, without credentials. Any certificate will do, because nothing is sent over TLS. */
        private Endpoint anonymous(boolean tls) {
            ClientOptions client = new ClientOptions(
                    null, null, List.of(), endpoint.access().client().proxy());
            Access access = new Access(null, null, null, null, null, true, null, client);
            return new Endpoint(endpoint.host(), endpoint.port(), tls, "/", endpoint.authority(), access);
        }
    }

    private static void close(HttpClientConnection connection) {
        var unused = connection.close();
    }
}
