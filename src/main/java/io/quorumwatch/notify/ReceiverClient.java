package io.quorumwatch.notify;

import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.client.BoundedBody;
import io.quorumwatch.client.Dialer;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.Failure;
import io.quorumwatch.client.Requests;
import io.quorumwatch.client.TlsPortGuard;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.ClientOptions.Proxy;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Integration.Protocol;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/**
 * Sends single requests to receivers, each on its own connection. Failure messages contain no secrets.
 *
 * <p>If a receiver's name has several addresses, the next one is tried after a failure or one second, and the request uses the first connection
 * that opens. After a failed request, the next one begins with another address.
 */
final class ReceiverClient implements Transport, AutoCloseable {

    /** Covers connecting, sending and the response. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_ERROR_BYTES = 256;

    private final Vertx vertx;
    private final AccessFiles files;
    private final Requests requests;
    private final TlsPortGuard tlsPorts;
    private final SmtpClient smtp;
    private final AgentClock clock;
    private final SpareDescriptors spares;

    /** The network clients are closed with the current verticle. */
    ReceiverClient(Vertx vertx, AgentClock clock) {
        this.vertx = vertx;
        this.clock = clock;
        spares = new SpareDescriptors(Timers.of(vertx), clock);
        files = new AccessFiles(vertx.fileSystem(), TIMEOUT);
        HttpClientOptions options =
                new HttpClientOptions().setKeepAlive(false).setConnectTimeout((int) TIMEOUT.toMillis());
        requests = new Requests(vertx.createHttpClient(options), files, new Dialer(vertx, TIMEOUT));
        tlsPorts = new TlsPortGuard(vertx, requests, TIMEOUT, requests::connect);
        smtp = new SmtpClient(vertx, files, spares, SmtpClient.TIMEOUT, clock);
    }

    @Override
    public Future<Destination> resolve(Receiver receiver) {
        Secret secret = receiver.config().secret();
        return within(
                TIMEOUT,
                baseUrl(receiver.config())
                        .compose(url -> (secret == null ? Future.succeededFuture("") : read(secret))
                                .map(value -> new Destination(
                                        receiver,
                                        URI.create(receiver.integration().postUrl(url)),
                                        value))));
    }

    @Override
    public Future<Response> post(Destination destination, String message) {
        Integration integration = destination.receiver().integration();
        if (integration.protocol() == Protocol.SMTP) {
            return smtp.send(destination, message).map(Response.UNDATED);
        }
        return exchange(destination, request -> {
            Integration.Request content = integration.request(message, destination.secret());
            content.headers().forEach(request::putHeader);
            return request.send(content.body())
                    .compose(response -> check(integration, response).map(dated(response)));
        });
    }

    @Override
    public Future<Response> head(Destination destination) {
        return exchange(
                destination,
                request -> request.setMethod(HttpMethod.HEAD).send().map(ReceiverClient::dated));
    }

    @Override
    public Future<String> get(Destination destination, String parameter, int maxBytes) {
        return exchange(destination, request -> {
            request.setURI(request.getURI() + (request.getURI().contains("?") ? "&" : "?") + parameter);
            request.setMethod(HttpMethod.GET).headers().remove(HttpHeaders.CONTENT_TYPE);
            return request.send().compose(response -> wholeBody(response, maxBytes));
        });
    }

    private static Future<String> wholeBody(HttpClientResponse response, int maxBytes) {
        response.exceptionHandler(closed -> {});
        if (response.statusCode() != 200) {
            return Future.failedFuture("status " + response.statusCode());
        }
        return BoundedBody.read(response, maxBytes)
                .compose(body -> body.truncated()
                        ? Future.failedFuture("the response has more than " + maxBytes + " bytes")
                        : Future.succeededFuture(body.bytes().toString()));
    }

    private static Response dated(HttpClientResponse response) {
        return new Response(HttpDate.parse(response.getHeader(HttpHeaders.DATE)));
    }

    @Override
    public Future<Void> beat(Destination destination, HeartbeatConfig config, String message) {
        Integration integration = destination.receiver().integration();
        return exchange(destination, request -> {
            if (config.usesGet()) {
                request.setMethod(HttpMethod.GET).headers().remove(HttpHeaders.CONTENT_TYPE);
                return request.send().compose(response -> check(integration, response));
            }
            return request.send(message)
                    .compose(response -> check(integration, response)
                            .recover(failure -> Future.failedFuture(suggestGet(response.statusCode(), failure))));
        });
    }

    private static Throwable suggestGet(int status, Throwable failure) {
        return status == 404 || status == 405
                ? new DeliveryFailure(
                        "status " + status + " (check the URL, or set method: GET)", Scope.REJECTED, Duration.ZERO)
                : failure;
    }

    @Override
    public Future<Void> probe(Destination destination) {
        return destination.receiver().integration().protocol() == Protocol.SMTP
                ? smtp.probe(destination)
                : exchange(destination, request -> Future.succeededFuture());
    }

    /** Drops queued mails, and releases the spare file descriptors. */
    @Override
    public void close() {
        smtp.close();
        spares.close();
    }

    private Future<String> read(Secret secret) {
        return spares.lendTo(() -> files.secret(secret));
    }

    private Future<String> baseUrl(ReceiverConfig config) {
        Path file = config.urlFile();
        if (file == null) {
            return Future.succeededFuture(config.url());
        }
        return read(new Secret.InFile(file))
                .compose(text -> ReceiverConfig.isValidUrl(text)
                        ? Future.succeededFuture(text)
                        : Future.failedFuture("invalid URL in " + file));
    }

    private <T> Future<T> exchange(Destination destination, Function<HttpClientRequest, Future<T>> action) {
        Endpoint endpoint = Endpoint.of(
                destination.receiver().integration().requestUrl(destination.url()),
                destination.receiver().config().access());
        Proxy proxy = endpoint.access().client().proxy();
        return requests.dialer()
                .attempt(
                        proxy == null ? endpoint.host() : proxy.host(),
                        () -> testPortAndExchange(destination, endpoint, action),
                        DeliveryFailure::mayBeOfServer);
    }

    private <T> Future<T> testPortAndExchange(
            Destination destination, Endpoint endpoint, Function<HttpClientRequest, Future<T>> action) {
        Future<Void> plain = spares.lendTo(
                () -> destination.secret().isEmpty() ? tlsPorts.check(endpoint) : tlsPorts.checkForSecret(endpoint));
        return (plain.isComplete() ? plain : within(TIMEOUT, plain))
                .compose(
                        tested -> exchange(destination, endpoint, action),
                        failure -> Future.failedFuture(deliveryFailure(destination, failure, false)));
    }

    private <T> Future<T> exchange(
            Destination destination, Endpoint endpoint, Function<HttpClientRequest, Future<T>> action) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.USER_AGENT, "quorumwatch");
        long deadline = clock.nanos() + TIMEOUT.toNanos();
        Future<HttpClientRequest> opened = spares.lendTo(() -> requests.open(endpoint, options))
                .onSuccess(request -> tlsPorts.observe(endpoint, request));
        // A connection that opens after the timeout is closed unused: a late request could overtake a newer one.
        return within(TIMEOUT, opened)
                .compose(request -> within(Duration.ofNanos(deadline - clock.nanos()), action.apply(request)))
                .andThen(finished -> opened.onComplete((request, failure) -> {
                    if (request != null) {
                        var unused = request.connection().close().onComplete(closed -> spares.refillSoon());
                    }
                }))
                .recover(failure -> Future.failedFuture(deliveryFailure(destination, failure, opened.succeeded())));
    }

    private static Throwable deliveryFailure(Destination destination, Throwable failure, boolean connected) {
        return failure instanceof DeliveryFailure
                ? failure
                : new DeliveryFailure(
                        Urls.scrub(describe(failure), destination.url()) + (connected ? "" : proxyHint(destination)),
                        connected ? Scope.UNCERTAIN : Scope.RECEIVER,
                        Duration.ZERO);
    }

    private static String proxyHint(Destination destination) {
        boolean hasProxy = destination.receiver().config().access().client().proxy() != null;
        return hasProxy ? "" : ProxyHint.of(destination.url(), System.getenv());
    }

    /** A future without a context would time out on a foreign thread. */
    private <T> Future<T> within(Duration timeout, Future<T> future) {
        Promise<T> onContext = VertxInternals.contextPromise(vertx);
        future.onComplete(onContext);
        return onContext.future().timeout(Math.max(1, timeout.toMillis()), TimeUnit.MILLISECONDS);
    }

    private static String describe(Throwable failure) {
        if (failure instanceof TimeoutException) {
            return "no response within " + TIMEOUT.toSeconds() + " s";
        }
        return failure instanceof SSLException || failure.getCause() instanceof SSLException
                ? "TLS: " + Failure.classify(failure).message()
                : String.valueOf(failure.getMessage());
    }

    private Future<Void> check(Integration integration, HttpClientResponse response) {
        response.exceptionHandler(closed -> {});
        int status = response.statusCode();
        if (status / 100 == 2) {
            return Future.succeededFuture();
        }
        Duration retryAfter = DeliveryFailure.parseRetryAfter(
                response.getHeader("Retry-After"),
                clock.wall(),
                status == 429 ? integration.throttleDelay() : Duration.ZERO);
        Future<String> code = integration.explainsFromBody() ? shortBody(response) : Future.succeededFuture("");
        return code.compose(body -> {
            String detail = integration.explain(status, body);
            String message = "status " + status + (detail.isEmpty() ? "" : " (" + detail + ")");
            return Future.failedFuture(
                    new DeliveryFailure(message, integration.scope(status), integration.retryAfter(retryAfter)));
        });
    }

    private static Future<String> shortBody(HttpClientResponse response) {
        return BoundedBody.read(response, MAX_ERROR_BYTES)
                .map(body -> body.bytes().toString().strip())
                .otherwise("");
    }
}
