package io.quorumwatch.web;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.quorumwatch.internal.HostExceptions;
import io.quorumwatch.internal.LimitText;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What is said to requests that nobody answers, in the one form of all refusals. */
final class Refusals {

    private static final Answer NOT_FOUND =
            Answer.refusal(404, "path not found", "GET /openapi.yaml lists the endpoints");
    private static final Answer PREFIX_KEPT = Answer.refusal(
            404,
            "path not found",
            "the path begins with the prefix of http.external-url, which the proxy must remove; in nginx, end proxy_pass with a slash");
    private static final Answer BAD_PATH =
            Answer.refusal(400, "the path or query cannot be decoded", "write % as %25 and use UTF-8");
    private static final Answer FAULT =
            Answer.refusal(500, "internal error", "check the agent's log and report the error");
    private static final Answer URI_TOO_LONG = Answer.refusal(
            414,
            "the request line is too long",
            "use a shorter URL; the limit is " + LimitText.bytes(WebLimits.DEFAULT.uriBytes()));
    private static final Answer HEAD_TOO_LARGE = Answer.refusal(
            431,
            "the request headers are too large",
            "send at most " + LimitText.bytes(WebLimits.DEFAULT.headerBytes()) + " of headers");
    private static final Answer MALFORMED = Answer.refusal(400, "malformed request", "send a valid HTTP/1.1 request");

    private static final Logger logger = LoggerFactory.getLogger(Refusals.class);

    private Refusals() {}

    /** Only for the agent's own server. In a router that a host mounts, these handlers would also take the host's requests. */
    static void mount(Router router, Supplier<@Nullable URI> externalUrl) {
        router.errorHandler(400, request -> BAD_PATH.to(request.request()));
        router.errorHandler(
                404,
                request -> notFound(request.request().path(), externalUrl.get()).to(request.request()));
        router.errorHandler(
                405,
                request -> Answer.methodNotAllowed(AllowedMethods.of(router, request.normalizedPath()))
                        .to(request.request()));
        router.errorHandler(500, Refusals::internalError);
    }

    /** Recognizes a proxy that kept the path prefix of the external URL. */
    private static Answer notFound(String path, @Nullable URI externalUrl) {
        String prefix = externalUrl == null ? "" : externalUrl.getRawPath();
        return !prefix.isEmpty() && (path + "/").startsWith(prefix + "/") ? PREFIX_KEPT : NOT_FOUND;
    }

    /** A router with an error handler no longer logs what its routes throw. */
    private static void internalError(RoutingContext request) {
        Throwable failure = request.failure();
        if (failure != null) {
            logger.error("route_failed", failure);
            HostExceptions.report(Vertx.currentContext(), failure);
        }
        FAULT.to(request.request());
    }

    /** For what Netty could not make a request of. The connection is beyond repair. */
    static void invalid(HttpServerRequest request) {
        Throwable cause = request.decoderResult().cause();
        Answer answer = cause instanceof TooLongHttpLineException
                ? URI_TOO_LONG
                : cause instanceof TooLongHttpHeaderException ? HEAD_TOO_LARGE : MALFORMED;
        answer.toAndClose(request);
    }
}
