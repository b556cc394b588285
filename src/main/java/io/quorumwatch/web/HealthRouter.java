package io.quorumwatch.web;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.subscriber.FakeHealth;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The routes for probes. They return the same status codes as the main port. They have no authentication, so each body is only
 * <code>{"status": ...}</code>.
 */
public final class HealthRouter {

    private HealthRouter() {}

    /** Creates a router that any of the host's verticles may mount. The fake clusters of a test replace the agent. */
    public static Router forHost(Supplier<ProbeSource> agent) {
        // The Vert.x instance is not known before the agent is deployed; see DeferredRouter.
        return create(null, () -> {
            FakeHealth fake =
                    FakeHealth.of(Objects.requireNonNull(Vertx.currentContext()).owner());
            return fake == null ? agent.get() : new FixedProbes(fake, false);
        });
    }

    static Router create(@Nullable Vertx vertx, Supplier<ProbeSource> source) {
        Router router = Router.router(vertx);
        route(router, "/livez", source, (probes, request) -> probes.liveness());
        route(router, "/readyz", source, (probes, request) -> aggregate(probes, readyIf(probes.isReady())));
        route(
                router,
                "/health",
                source,
                (probes, request) -> aggregate(probes, probes.report().status()));
        route(router, "/health/:cluster", source, HealthRouter::cluster);
        route(router, "/health/:cluster/:component", source, HealthRouter::component);
        route(router, MemberHealthRoute.PATH, source, HealthRouter::member);
        router.errorHandler(400, request -> status(400, "bad_request").to(request.request()));
        return router;
    }

    private static void route(
            Router router,
            String path,
            Supplier<ProbeSource> source,
            BiFunction<ProbeSource, RoutingContext, Answer> response) {
        RouteSet.probe(
                router, path, request -> response.apply(source.get(), request).to(request.request()));
    }

    private static Answer cluster(ProbeSource probes, RoutingContext request) {
        HealthReport report = probes.report();
        SortedMap<String, ComponentHealth> components = Aggregate.partOf(report, request.pathParam("cluster"));
        if (components.isEmpty()) {
            return missing(probes, report);
        }
        HealthStatus status =
                Aggregate.of(components, report.generatedAt(), Map.of()).status();
        return !probes.isShuttingDown() && UnknownHealth.keeps(request, report)
                ? status(200, status.word())
                : aggregate(probes, status);
    }

    private static Answer component(ProbeSource probes, RoutingContext request) {
        HealthReport report = probes.report();
        ComponentHealth component =
                report.components().get(request.pathParam("cluster") + "/" + request.pathParam("component"));
        return component == null ? missing(probes, report) : status(component.status());
    }

    private static Answer member(ProbeSource probes, RoutingContext request) {
        Map<String, Object> readiness = probes.readiness(request.pathParam("cluster"), request.pathParam("member"));
        return readiness == null
                ? missing(probes, probes.report())
                : status(readyIf(MemberHealthRoute.getsTraffic(readiness, request)));
    }

    private static HealthStatus readyIf(boolean ready) {
        return ready ? HealthStatus.READY : HealthStatus.NOT_READY;
    }

    private static Answer missing(ProbeSource probes, HealthReport report) {
        return StartupGuard.isStarting(report) ? aggregate(probes, HealthStatus.NOT_READY) : status(404, "not_found");
    }

    private static Answer aggregate(ProbeSource probes, HealthStatus status) {
        return status(probes.isShuttingDown() ? HealthStatus.SHUTTING_DOWN : status);
    }

    private static Answer status(HealthStatus status) {
        return status(status.healthy() ? 200 : 503, status.word());
    }

    static Answer status(int code, String status) {
        return Answer.json(code, Map.of("status", status), false);
    }
}
