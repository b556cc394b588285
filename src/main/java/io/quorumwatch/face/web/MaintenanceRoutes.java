package io.quorumwatch.face.web;

import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.maintenance.MaintenanceSchedule;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * Lists, adds and ends maintenance windows. Writes require a bearer token instead of basic authentication: browsers never attach one on
 * their own, and the password that Prometheus scrapes with cannot silence alerts.
 */
final class MaintenanceRoutes implements Routes {

    private static final String PATH = "/api/v1/maintenance";
    private static final Pattern WINDOW_PATH = Pattern.compile(PATH + "/[\\w-]+");
    private static final Pattern JSON_TYPE = Pattern.compile("(?i)application/json\\s*(;.*)?");
    private static final int MAX_BODY_BYTES = 4096;
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(4);

    private final MaintenanceManager manager;
    private final AgentClock clock;

    MaintenanceRoutes(MaintenanceManager manager, AgentClock clock) {
        this.manager = manager;
        this.clock = clock;
    }

    /** Whether these routes authenticate the request and limit its body themselves. */
    static boolean isWrite(HttpServerRequest request) {
        return (request.method().equals(HttpMethod.POST) && PATH.equals(request.path()))
                || (request.method().equals(HttpMethod.DELETE)
                        && WINDOW_PATH.matcher(String.valueOf(request.path())).matches());
    }

    @Override
    public void mount(Router router) {
        router.get(PATH).method(HttpMethod.HEAD).handler(this::list);
        router.post(PATH).handler(this::authorize).handler(this::requireJson);
        router.post(PATH)
                .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES))
                .handler(this::add)
                .failureHandler(this::failed);
        router.delete(PATH + "/:id").handler(this::authorize).handler(this::end).failureHandler(this::failed);
    }

    private void list(RoutingContext request) {
        Instant now = clock.wall();
        MaintenanceSchedule schedule = manager.schedule();
        respond(
                request,
                200,
                new JsonObject()
                        .put(
                                "windows",
                                schedule.open(now)
                                        .map(window -> window.describe(now))
                                        .toList())
                        .put("writable", manager.tokenFile() != null)
                        .put("problems", schedule.problems()));
    }

    private void authorize(RoutingContext request) {
        Path file = manager.tokenFile();
        String token = BearerToken.of(request.request().getHeader(HttpHeaders.AUTHORIZATION));
        if (file == null) {
            reject(request, 403, "writes are disabled on this agent", "set http.write-token-file and reload it");
        } else if (!SameOrigin.allows(request.request())) {
            reject(request, 403, "cross-origin writes are not allowed", "use: quorumwatch maintenance");
        } else if (token == null) {
            challenge(request, "bearer token required");
        } else {
            request.request().pause();
            BearerToken.matches(request.vertx(), token, file).onComplete(matches -> {
                if (matches.failed()) {
                    reject(request, 503, "http.write-token-file cannot be read", "make it readable for the agent");
                } else if (matches.result()) {
                    request.next();
                } else {
                    challenge(request, "invalid token");
                }
            });
        }
    }

    private void challenge(RoutingContext request, String error) {
        request.response().putHeader("www-authenticate", "Bearer realm=\"quorumwatch\"");
        reject(request, 401, error, "use the token in the agent's http.write-token-file");
    }

    private void requireJson(RoutingContext request) {
        String type = request.request().getHeader(HttpHeaders.CONTENT_TYPE);
        if (type != null && JSON_TYPE.matcher(type).matches()) {
            request.next();
        } else {
            reject(request, 415, "unsupported media type", "send Content-Type: application/json");
        }
    }

    private void add(RoutingContext request) {
        if (request.body().isEmpty() || !(Json.decodeValue(request.body().buffer()) instanceof JsonObject body)) {
            throw new DecodeException("not an object");
        }
        complete(
                request,
                201,
                manager.add(body)
                        .map(added -> added.window()
                                .describe(clock.wall())
                                .put("unconfirmed_agents", added.unconfirmedAgents())));
    }

    private void end(RoutingContext request) {
        request.request().resume();
        String id = request.pathParam("id");
        complete(
                request,
                200,
                manager.end(id)
                        .map(unconfirmed ->
                                JsonObject.of("id", id, "state", "ended", "unconfirmed_agents", unconfirmed)));
    }

    private void complete(RoutingContext request, int status, Future<JsonObject> change) {
        Alarm deadline = new Alarm(
                Timers.of(request.vertx()),
                clock,
                () -> reject(
                        request,
                        503,
                        "the change timed out and may still take effect",
                        "list the windows before you retry"));
        deadline.setIn(WRITE_TIMEOUT);
        change.andThen(done -> deadline.cancel())
                .onSuccess(body -> respond(request, status, body))
                .onFailure(request::fail);
    }

    private void failed(RoutingContext request) {
        if (request.failure() instanceof MaintenanceException failure) {
            int status = switch (failure.kind()) {
                case INVALID -> 400;
                case NOT_FOUND -> 404;
                case CONFLICT -> 409;
                case UNAVAILABLE -> 503;
            };
            reject(request, status, String.valueOf(failure.getMessage()), failure.remedy());
        } else if (request.failure() instanceof DecodeException) {
            reject(
                    request,
                    400,
                    "the body is not a JSON object",
                    "send, for example, {\"clusters\": [\"kv\"], \"for\": \"2h\"}");
        } else if (request.statusCode() == 413) {
            reject(request, 413, "the body is too large", "send at most " + MAX_BODY_BYTES + " bytes");
        } else {
            request.next();
        }
    }

    private static void respond(RoutingContext request, int status, JsonObject body) {
        Answer.json(status, body.getMap(), Answer.pretty(request)).to(request.request());
    }

    private void reject(RoutingContext request, int status, String error, String remedy) {
        new LingeringRefusal(request.vertx(), clock).send(request.request(), Answer.refusal(status, error, remedy));
    }
}
