package io.quorumwatch.web;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.source.logs.LogIntake;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The one path that takes something in: lines of a member's log. Everybody who knows that log's token may push, and nobody else; the
 * users of the other paths do not count here.
 */
final class LogRoutes implements RouteSet {

    /** The front door lets bodies in below this path. */
    static final String PREFIX = "/api/v1/logs/";

    /** So many senders are served at once; each holds a piece of its body. */
    static final int MOST_PUSHES = 64;

    /** The last is what curl and many libraries say of any body when nobody tells them better. */
    private static final Set<String> TYPES = Set.of(
            "",
            "text/plain",
            "application/json",
            "application/jsonl",
            "application/jsonlines",
            "application/x-ndjson",
            "application/x-www-form-urlencoded");

    private static final Answer NO_TOKEN =
            Answer.refusal(401, "bearer token required", "send the header Authorization: Bearer TOKEN");

    /** One response for all three mistakes, so that a caller without a token cannot find out which names exist. */
    private static final Answer WRONG_TOKEN = Answer.refusal(
            401,
            "invalid token, unknown member, or log push not enabled",
            "check the names in the path, and use the token in the member's logs.push.token-file");

    private static final Answer UNKNOWN =
            Answer.refusal(404, "path not found", "POST to /api/v1/logs/{cluster}/{member}");
    private static final Answer BAD_TYPE = Answer.refusal(
            415, "unsupported media type", "send text/plain or application/x-ndjson with one log entry per line");
    private static final Answer BAD_ENCODING =
            Answer.refusal(415, "unsupported content encoding", "send gzip or no Content-Encoding");
    private static final Answer NO_SECRET =
            Answer.refusal(503, "the token-file of this log cannot be read", "make it readable for the agent");
    private static final Answer BUSY =
            Answer.refusal(429, "too many concurrent requests", "try again in a second, or send larger bodies");

    private final Vertx vertx;
    private final AgentClock clock;
    private final LogIntake intake;
    private final LingeringRefusal refusals;
    private int pushing;

    LogRoutes(Vertx vertx, AgentClock clock, LogIntake intake) {
        this.vertx = vertx;
        this.clock = clock;
        this.intake = intake;
        refusals = new LingeringRefusal(vertx, clock);
    }

    @Override
    public void mount(Router router) {
        String path = PREFIX + ":cluster/:member";
        router.route(path).method(HttpMethod.POST).handler(this::push);
        router.route(path).handler(request -> Answer.methodNotAllowed("POST").to(request.request()));
        // What the front door has let in is read by nobody else.
        router.route(PREFIX + "*")
                .method(HttpMethod.POST)
                .handler(request -> refusals.send(request.request(), UNKNOWN));
    }

    private void push(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        request.pause();
        String token = WriteAuthorizer.token(request);
        if (token == null) {
            request.response().putHeader("www-authenticate", "Bearer realm=\"quorumwatch\"");
            refusals.send(request, NO_TOKEN);
            return;
        }
        LogIntake.Log log = intake.find(routing.pathParam("cluster"), routing.pathParam("member"));
        Path tokenFile = log == null ? null : log.tokenFile();
        if (log == null || tokenFile == null) {
            refusals.send(request, WRONG_TOKEN);
            return;
        }
        BearerToken.matches(vertx, token, tokenFile).onComplete(read -> {
            if (read.failed()) {
                refusals.send(request, NO_SECRET);
            } else if (!read.result()) {
                refusals.send(request, WRONG_TOKEN);
            } else {
                admit(request, log);
            }
        });
    }

    private void admit(HttpServerRequest request, LogIntake.Log log) {
        String encoding = lower(request.getHeader(HttpHeaders.CONTENT_ENCODING));
        boolean gzip = encoding.equals("gzip") || encoding.equals("x-gzip");
        if (!gzip && !encoding.isEmpty() && !encoding.equals("identity")) {
            refusals.send(request, BAD_ENCODING);
        } else if (!TYPES.contains(mediaType(request.getHeader(HttpHeaders.CONTENT_TYPE)))) {
            refusals.send(request, BAD_TYPE);
        } else if (pushing >= MOST_PUSHES) {
            request.response().putHeader(HttpHeaders.RETRY_AFTER, "1");
            refusals.send(request, BUSY);
        } else {
            pushing++;
            new LogPush(vertx, clock, request, log.begin(gzip), () -> pushing--).start();
        }
    }

    private static String mediaType(@Nullable String header) {
        String type = lower(header);
        int parameters = type.indexOf(';');
        return parameters < 0 ? type : type.substring(0, parameters).strip();
    }

    private static String lower(@Nullable String header) {
        return header == null ? "" : header.strip().toLowerCase(Locale.ROOT);
    }
}
