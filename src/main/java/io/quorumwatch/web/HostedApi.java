package io.quorumwatch.web;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The API for a host application's own server. An agent without a server deploys it, so that an outdated report still expires. */
public final class HostedApi extends VerticleBase {

    private final WebSources sources;
    private final AgentClock clock;

    public HostedApi(WebSources sources, AgentClock clock) {
        this.sources = sources;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        new ReportPulse(Timers.of(vertx), clock, sources.health()).start();
        return Future.succeededFuture();
    }

    /** Creates a router for the caller's context. It outlives the agent, and returns 503 once that is stopping. */
    public Router router(Vertx host, BooleanSupplier stopping) {
        Context caller = host.getOrCreateContext();
        Router router = Router.router(host);
        router.route().handler(request -> {
            HttpMethod method = request.request().method();
            Answer.guard(request.response());
            if (stopping.getAsBoolean()) {
                Answer.refusal(503, "the agent is not running", "deploy it again")
                        .to(request.request());
            } else if (lacksSlash(request)) {
                redirectToSlash(request);
            } else if (method.equals(HttpMethod.GET)
                    || method.equals(HttpMethod.HEAD)
                    || method.equals(HttpMethod.OPTIONS)) {
                // Cached responses belong to one context, even if several servers share this router.
                caller.runOnContext(now -> request.next());
            } else {
                request.next();
            }
        });
        HealthRoutes health = new HealthRoutes(new HealthPages(sources.health(), caller));
        WebFace.routes(host, health, new ProbeRoutes(sources), noBridge -> {}, sources, clock)
                .forEach(routes -> routes.mount(router));
        sources.more().forEach(routes -> routes.mount(router));
        return router;
    }

    /** The source of a host's health router. */
    public ProbeSource probes() {
        return new AgentProbes(sources, clock, false);
    }

    private static boolean lacksSlash(RoutingContext request) {
        String mountPoint = request.mountPoint();
        String path = request.normalizedPath();
        return mountPoint != null && !path.endsWith("/") && (mountPoint.equals(path + "/") || mountPoint.equals(path));
    }

    /** The web UI's links are relative, so it needs the slash. So is this location, which makes it work behind a proxy. */
    private static void redirectToSlash(RoutingContext request) {
        String path = request.normalizedPath();
        String query = request.request().query();
        var unused = request.response()
                .setStatusCode(307)
                .putHeader(
                        HttpHeaders.LOCATION,
                        "." + path.substring(path.lastIndexOf('/')) + "/" + (query == null ? "" : "?" + query))
                .end();
    }

    /** Returns a member's serving state as its readiness endpoint shows it, or null if there is no such member. */
    public @Nullable Map<String, Object> serving(String cluster, String member) {
        return new ClusterDirectory(sources).readiness(cluster, member, clock.wall());
    }

    /** Returns the fields {@code leader} and {@code members} of a cluster's report; neither if no agent has a current state. */
    public JsonObject members(String cluster) {
        return new ClusterDirectory(sources).members(cluster, clock.wall());
    }
}
