package io.quorumwatch.source.check;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.client.BoundedBody;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import io.quorumwatch.source.scrape.probe.Transcoder;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The HTTP client of one probe or check of one member. It keeps a login's token until the server rejects it, and follows no redirect. */
public final class HttpSession {

    static final int MAX_BODY_BYTES = 64 * 1024;

    /** A new connection, and a request with the endpoint's headers. With a transcoder, it is a gRPC connection. */
    public record Connection(
            HttpClientConnection http,
            RequestOptions request,
            @Nullable Transcoder transcoder) {}

    private final ProbePlan.@Nullable Login login;
    private @Nullable String token;

    public HttpSession(ProbePlan.@Nullable Login login) {
        this.login = login;
    }

    /**
     * Whether the server closes the connection after this response: it says so, or nothing else ends the body. Vert.x does not show that a
     * response is HTTP/1.0.
     */
    public static boolean announcesClose(HttpClientResponse response) {
        String connection = response.getHeader(HttpHeaders.CONNECTION);
        return (connection != null && connection.toLowerCase(Locale.ROOT).contains("close"))
                || (response.getHeader(HttpHeaders.CONTENT_LENGTH) == null
                        && response.getHeader(HttpHeaders.TRANSFER_ENCODING) == null);
    }

    /** The requests of one run, with at most one login. They share a connection, except that a login gets its own, as a server may close it unannounced. */
    public final class Exchange {

        private final Runner.Run run;
        private final Endpoint endpoint;
        private final AccessFiles files;
        private final Supplier<Future<Connection>> connector;
        private final UnaryOperator<String> targets;
        private @Nullable Future<Connection> connection;
        private MultiMap sentHeaders = HttpHeaders.headers();
        private boolean responded;
        private boolean loginTried;

        /** {@code targets} turns a path into a request target. */
        public Exchange(
                Runner.Run run,
                Endpoint endpoint,
                AccessFiles files,
                Supplier<Future<Connection>> connector,
                UnaryOperator<String> targets) {
            this.run = run;
            this.endpoint = endpoint;
            this.files = files;
            this.connector = connector;
            this.targets = targets;
        }

        /** Logs in and repeats the request if the server asks for it. Of an oversized body, only the start is returned. */
        public Future<Response> send(HttpMethod method, String path, @Nullable String json) {
            return request(method, path, json, token).compose(response -> {
                String user = endpoint.access().basicUser();
                if (login == null || user == null || loginTried || !login.isRequiredBy(response)) {
                    return Future.succeededFuture(response);
                }
                loginTried = true;
                token = null;
                connection = null;
                return logIn(login, user, response)
                        .compose(refusal -> token == null ? Future.succeededFuture(refusal) : send(method, path, json));
            });
        }

        /** Whether any response has begun. */
        public boolean responded() {
            return responded;
        }

        /** Removes the credentials of the latest request from a server's text. */
        public String scrub(String text) {
            return endpoint.scrub(text, sentHeaders);
        }

        /** Stores the token. Returns the response that best explains why there is none, and that holds no secret. */
        private Future<Response> logIn(ProbePlan.Login login, String user, Response rejection) {
            return files.password(endpoint.access()).compose(password -> {
                ProbePlan.Request request = login.request(user, password);
                // Some servers reject a login that carries an Authorization header.
                return request(
                                request.json() == null ? HttpMethod.GET : HttpMethod.POST,
                                request.path(),
                                request.json(),
                                "")
                        .map(response -> {
                            token = login.token(response);
                            connection = null;
                            return response.status() < 300 || response.body().contains(password) ? rejection : response;
                        });
            });
        }

        /** An authorization replaces the configured one, and an empty one removes it. */
        private Future<Response> request(
                HttpMethod method, String path, @Nullable String json, @Nullable String authorization) {
            return connect().compose(open -> {
                RequestOptions options = new RequestOptions(open.request());
                if ("".equals(authorization)) {
                    options.removeHeader(HttpHeaders.AUTHORIZATION);
                } else if (authorization != null) {
                    options.putHeader(HttpHeaders.AUTHORIZATION, authorization);
                }
                sentHeaders = options.getHeaders();
                if (open.transcoder() != null) {
                    return call(open.http(), options, open.transcoder(), path, json);
                }
                options.setMethod(method)
                        .setURI(targets.apply(path))
                        .putHeader(HttpHeaders.ACCEPT_ENCODING, "identity");
                if (json != null) {
                    options.putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
                }
                return open.http().request(options).compose(request -> {
                    // Errors also fail the response. Without a handler, Vert.x would log them.
                    request.exceptionHandler(ignored -> {});
                    return (json == null ? request.send() : request.send(json)).compose(this::read);
                });
            });
        }

        private Future<Response> call(
                HttpClientConnection http,
                RequestOptions options,
                Transcoder transcoder,
                String path,
                @Nullable String json) {
            Transcoder.Call call = transcoder.encode(path, json);
            call.metadata().forEach(options::putHeader);
            return GrpcCall.send(http, options.setURI(call.method()), call.message())
                    .map(ended -> {
                        responded = true;
                        run.onResponse();
                        return ended.asGatewayResponse(transcoder, path);
                    });
        }

        private Future<Connection> connect() {
            if (run.isOver()) {
                return Future.failedFuture("the run has ended");
            }
            if (connection == null) {
                connection = connector.get().onSuccess(open -> run.onEnd(open.http()::close));
            }
            return connection;
        }

        private Future<Response> read(HttpClientResponse response) {
            responded = true;
            return BoundedBody.read(response, MAX_BODY_BYTES).map(body -> {
                run.onResponse();
                connection = body.truncated() || announcesClose(response) ? null : connection;
                return new Response(
                        response.statusCode(),
                        body.bytes().toString(),
                        body.truncated() ? ScrapeFailure.TOO_LARGE : null);
            });
        }
    }
}
