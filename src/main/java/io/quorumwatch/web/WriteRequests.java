package io.quorumwatch.web;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Limits and completes requests that change something, once {@link WriteAuthorizer} has granted them.
 *
 * {@code afterTimeout} tells the caller what to do when the outcome is unknown.
 */
record WriteRequests(
        MaintenanceManager manager, AgentClock clock, Duration timeout, String exampleBody, String afterTimeout) {

    private static final String RESERVATION =
            "/api/v1/clusters/[^/]+/reservations/[^/]+|/api/v1/hosts/[^/]+/reservation(/renew)?";
    private static final Pattern POST_PATHS = Pattern.compile(
            "/api/v1/maintenance|/api/v1/clusters/[^/]+/backup|/api/v1/incidents/[^/]+/(un)?acknowledge|"
                    + RESERVATION);
    private static final Pattern DELETE_PATHS = Pattern.compile("/api/v1/maintenance/[\\w-]+|" + RESERVATION);
    private static final Pattern JSON_TYPE = Pattern.compile("(?i)application/json\\s*(;.*)?");
    private static final String GRANT = WriteAuthorizer.Granted.class.getName();
    private static final int MAX_BODY_BYTES = 4096;

    /** Whether this class authenticates the request and limits its body. */
    static boolean isWrite(HttpServerRequest request) {
        String path = String.valueOf(request.path());
        return (request.method().equals(HttpMethod.POST)
                        && POST_PATHS.matcher(path).matches())
                || (request.method().equals(HttpMethod.DELETE)
                        && DELETE_PATHS.matcher(path).matches());
    }

    void post(Router router, String path, BiFunction<RoutingContext, JsonObject, Future<Answer>> change) {
        post(router, path, this::authorize, change);
    }

    /** Also accepts a login. Browsers attach that on their own, but another site cannot send JSON without a preflight, which fails. */
    void postWithLogin(Router router, String path, BiFunction<RoutingContext, JsonObject, Future<Answer>> change) {
        post(
                router,
                path,
                request -> authorize(request, () -> WriteAuthorizer.byTokenOrLogin(request, manager.tokenFile())),
                change);
    }

    /** Also accepts the reserve token. */
    void postReservation(Router router, String path, BiFunction<RoutingContext, JsonObject, Future<Answer>> change) {
        post(router, path, this::authorizeReservation, change);
    }

    /** Also accepts the reserve token, if the request names a holder. */
    void deleteReservation(Router router, String path, Function<RoutingContext, Future<Answer>> change) {
        withoutBody(
                router.delete(path),
                this::authorizeReservation,
                request -> grantOf(request).onlyReserves()
                                && !request.queryParams().contains("holder")
                        ? Future.succeededFuture(Answer.refusal(
                                403,
                                "the reserve token can only release by holder",
                                "name the holder, or use the write token"))
                        : change.apply(request));
    }

    /** What authorized a request that has reached its handler. */
    static WriteAuthorizer.Granted grantOf(RoutingContext request) {
        return request.get(GRANT);
    }

    private void post(
            Router router,
            String path,
            Handler<RoutingContext> authorize,
            BiFunction<RoutingContext, JsonObject, Future<Answer>> change) {
        router.post(path).handler(authorize).handler(this::requireJson);
        router.post(path)
                .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES))
                .handler(request -> complete(request, change.apply(request, body(request))))
                .failureHandler(this::failed);
    }

    void delete(Router router, String path, Function<RoutingContext, Future<Answer>> change) {
        withoutBody(router.delete(path), change);
    }

    /** Discards any body. */
    void withoutBody(Route route, Function<RoutingContext, Future<Answer>> change) {
        withoutBody(route, this::authorize, change);
    }

    private void withoutBody(
            Route route, Handler<RoutingContext> authorize, Function<RoutingContext, Future<Answer>> change) {
        route.handler(authorize)
                .handler(request -> {
                    request.request().resume();
                    complete(request, change.apply(request));
                })
                .failureHandler(this::failed);
    }

    static Answer refusal(MaintenanceException failure) {
        int status = switch (failure.kind()) {
            case INVALID -> 400;
            case NOT_FOUND -> 404;
            case CONFLICT -> 409;
            case UNAVAILABLE -> 503;
        };
        return Answer.refusal(status, String.valueOf(failure.getMessage()), failure.remedy());
    }

    private void authorize(RoutingContext request) {
        authorize(request, () -> WriteAuthorizer.byToken(request, manager.tokenFile()));
    }

    private void authorizeReservation(RoutingContext request) {
        authorize(
                request, () -> WriteAuthorizer.byEitherToken(request, manager.tokenFile(), manager.reserveTokenFile()));
    }

    private void authorize(RoutingContext request, Supplier<Future<WriteAuthorizer.Decision>> check) {
        // Scripts give up after 403, and a host that runs the agent releases its reservation while that starts.
        if (!manager.isConfigured()) {
            reject(request, 503, "the agent is starting", "try again in a few seconds");
            return;
        }
        Future<WriteAuthorizer.Decision> pending = check.get();
        if (!pending.isComplete()) {
            request.request().pause();
        }
        pending.onFailure(request::fail).onSuccess(decision -> {
            if (decision instanceof WriteAuthorizer.Refused refused) {
                if (refused.status() == 401) {
                    request.response().putHeader("www-authenticate", "Bearer realm=\"quorumwatch\"");
                }
                reject(request, refused.status(), refused.error(), refused.remedy());
            } else {
                request.put(GRANT, decision).next();
            }
        });
    }

    private void requireJson(RoutingContext request) {
        String type = request.request().getHeader(HttpHeaders.CONTENT_TYPE);
        if (type != null && JSON_TYPE.matcher(type).matches()) {
            request.next();
        } else {
            reject(request, 415, "unsupported media type", "send Content-Type: application/json");
        }
    }

    private static JsonObject body(RoutingContext request) {
        if (request.body().isEmpty()) {
            throw new DecodeException("not an object");
        }
        return PrivateJson.object(request.body().buffer());
    }

    private void complete(RoutingContext request, Future<Answer> change) {
        Alarm deadline = new Alarm(
                Timers.of(request.vertx()),
                clock,
                () -> reject(request, 503, "the change timed out and may still take effect", afterTimeout));
        deadline.setIn(timeout);
        change.andThen(done -> deadline.cancel())
                .onSuccess(response -> response.to(request.request()))
                .onFailure(request::fail);
    }

    private void failed(RoutingContext request) {
        if (request.failure() instanceof MaintenanceException failure) {
            new LingeringRefusal(request.vertx(), clock).send(request.request(), refusal(failure));
        } else if (request.failure() instanceof DecodeException) {
            reject(request, 400, "the body is not a JSON object", "send, for example, " + exampleBody);
        } else if (request.statusCode() == 413) {
            reject(request, 413, "the body is too large", "send at most " + MAX_BODY_BYTES + " bytes");
        } else {
            request.next();
        }
    }

    private void reject(RoutingContext request, int status, String error, String remedy) {
        new LingeringRefusal(request.vertx(), clock).send(request.request(), Answer.refusal(status, error, remedy));
    }
}
