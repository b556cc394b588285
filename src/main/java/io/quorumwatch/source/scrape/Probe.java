package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.scrape.ProbePlan.Request;
import io.quorumwatch.source.scrape.ProbeResult.Response;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One probe: opens a new connection, sends the plan's requests in order and closes it. Redirects are not followed. */
final class Probe {

    private static final int MAX_BODY_BYTES = 64 * 1024;

    /** What one probe of a member passes on to the next. */
    static final class Session {
        private @Nullable String token;
        private @Nullable Instant certificateExpiry;
        private @Nullable Instant clientCertificateExpiry;
    }

    private final Connector connector;
    private final Target target;
    private final ProbePlan plan;
    private final Session session;
    private final Instant startedAt;
    private final Promise<ProbeResult> result = Promise.promise();
    private final Map<String, Response> responses = new HashMap<>();
    private Connector.@Nullable Opened open;
    private MultiMap sentHeaders = HttpHeaders.headers();
    private Runnable onResponse = () -> {};
    private boolean responded;
    private boolean loginTried;

    Probe(Connector connector, Target target, ProbePlan plan, Session session, Instant startedAt) {
        this.connector = connector;
        this.target = target;
        this.plan = plan;
        this.session = session;
        this.startedAt = startedAt;
    }

    /** The future never fails. The caller enforces the deadline with {@link #abort}. */
    Future<ProbeResult> run() {
        return run(HttpMethod.HEAD);
    }

    /** Like {@link #run()}, with this method for the one request of a plan that lists none. */
    Future<ProbeResult> run(HttpMethod connectionTest) {
        Future<?> exchange =
                plan.requests().isEmpty() ? connect().compose(opened -> test(opened, connectionTest)) : sendRemaining();
        exchange.onComplete(done -> finish(done.succeeded() ? null : LookError.whileReading(done.cause())));
        return result.future();
    }

    /** Runs the action after each response, while the probe goes on. */
    void onResponse(Runnable action) {
        onResponse = action;
    }

    /** Ends the probe with the responses received so far. */
    void abort() {
        finish(LookError.of(ScrapeFailure.TIMEOUT));
    }

    /** The body is discarded, but awaited, so that the member does not log a broken connection. */
    private Future<?> test(Connector.Opened opened, HttpMethod method) {
        return opened.connection()
                .request(new RequestOptions(opened.request()).setMethod(method))
                .compose(request -> MemberClient.send(request, null).compose(response -> {
                    responded = true;
                    return response.exceptionHandler(ignored -> {}).end();
                }));
    }

    private Future<Void> sendRemaining() {
        if (responses.size() >= plan.requests().size()) {
            return Future.succeededFuture();
        }
        Request request = plan.requests().get(responses.size());
        return send(request)
                .compose(response -> retryAfterLogin(request, response))
                .compose(response -> {
                    responses.put(request.name(), new Response(response.status(), scrub(response), null));
                    if (!result.future().isComplete()) {
                        onResponse.run();
                    }
                    return sendRemaining();
                });
    }

    private Future<Response> retryAfterLogin(Request request, Response response) {
        ProbePlan.Login login = plan.login();
        String user = target.access().basicUser();
        if (login == null || user == null || loginTried || !login.isRequiredBy(response)) {
            return Future.succeededFuture(response);
        }
        loginTried = true;
        session.token = null;
        return connector
                .password(target)
                .compose(password -> {
                    // Some servers reject a login that carries an Authorization header.
                    session.token = "";
                    return send(login.request(user, password)).andThen(ended -> session.token = null);
                })
                .compose(granted -> {
                    session.token = login.token(granted);
                    return session.token == null ? Future.succeededFuture(response) : send(request);
                });
    }

    private Future<Response> send(Request request) {
        return connect()
                .compose(opened -> opened.connection().request(options(opened, request)))
                .compose(created -> MemberClient.send(created, request.json()).compose(this::read));
    }

    private RequestOptions options(Connector.Opened opened, Request request) {
        RequestOptions options = new RequestOptions(opened.request(request.json()))
                .setURI(target.sibling(request.path()))
                .putHeader(HttpHeaders.ACCEPT_ENCODING, "identity");
        sentHeaders = options.getHeaders();
        if ("".equals(session.token)) {
            return options.removeHeader(HttpHeaders.AUTHORIZATION);
        }
        return session.token == null ? options : options.putHeader(HttpHeaders.AUTHORIZATION, session.token);
    }

    private Future<Response> read(HttpClientResponse response) {
        responded = true;
        Buffer body = Buffer.buffer();
        response.exceptionHandler(ignored -> {}).handler(chunk -> {
            if (body.length() + chunk.length() > MAX_BODY_BYTES) {
                finish(LookError.of(ScrapeFailure.TOO_LARGE));
            } else {
                body.appendBuffer(chunk);
            }
        });
        return response.end().map(ended -> {
            if (Answer.announcesClose(response)) {
                disconnect();
            }
            return new Response(response.statusCode(), body.toString(), null);
        });
    }

    /** Responses are recorded. Error pages of proxies may repeat the request with its credentials, so only JSON is kept. */
    private String scrub(Response response) {
        if (!response.body().stripLeading().startsWith("{")) {
            return "";
        }
        return response.status() == 200 ? response.body() : target.endpoint().scrub(response.body(), sentHeaders);
    }

    private Future<Connector.Opened> connect() {
        if (result.future().isComplete()) {
            return Future.failedFuture("the probe has ended");
        }
        if (open != null) {
            return Future.succeededFuture(open);
        }
        return connector.open(target).andThen(connected -> {
            if (connected.failed()) {
                finish(LookError.whileConnecting(connected.cause(), target.tls()));
                return;
            }
            open = connected.result();
            session.certificateExpiry = TlsSessions.certificateExpiry(open.connection(), startedAt);
            session.clientCertificateExpiry = TlsSessions.clientCertificateExpiry(open.connection(), startedAt);
            if (result.future().isComplete()) {
                disconnect();
            }
        });
    }

    private void finish(@Nullable LookError error) {
        if (result.future().isComplete()) {
            return;
        }
        if (error != null && responses.size() < plan.requests().size()) {
            responses.put(plan.requests().get(responses.size()).name(), new Response(0, "", error.reason()));
        }
        Connection connection = error == null || responded
                ? new Connection(startedAt, null, null, session.certificateExpiry, session.clientCertificateExpiry)
                : new Connection(
                        startedAt,
                        error.reason(),
                        error.text(),
                        session.certificateExpiry,
                        session.clientCertificateExpiry);
        result.complete(new ProbeResult(connection, responses));
        disconnect();
    }

    private void disconnect() {
        Connector.Opened closing = open;
        open = null;
        if (closing != null) {
            var unused = closing.connection().close();
        }
    }
}
