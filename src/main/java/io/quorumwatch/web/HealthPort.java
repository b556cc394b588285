package io.quorumwatch.web;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port for probes. Its routes return the same status codes as on the main port. It has no authentication, so each body is only
 * <code>{"status": ...}</code>. It has its own connection limit, which clients of the main port cannot use up.
 */
public final class HealthPort extends VerticleBase {

    static final int MAX_CONNECTIONS = 256;

    private static final Logger logger = LoggerFactory.getLogger(HealthPort.class);

    private final ListenAddress address;
    private final WebSources sources;
    private final ClusterDirectory clusters;
    private final AgentClock clock;
    private final ConnectionLimit connections = new ConnectionLimit(() -> MAX_CONNECTIONS, connection -> false);
    private volatile int port;
    private volatile boolean shuttingDown;

    public HealthPort(ListenAddress address, WebSources sources, AgentClock clock) {
        this.address = address;
        this.sources = sources;
        this.clock = clock;
        clusters = new ClusterDirectory(sources);
    }

    @Override
    public Future<?> start() {
        Router router = router();
        // The main port's check of the report's age stops with that port's event loop.
        new ReportPulse(Timers.of(vertx), clock, sources.health()).start();
        return vertx.createHttpServer(ServerOptions.of(
                        new WebSettings(address.host(), address.port(), WebConfig.OPEN, WebLimits.DEFAULT)))
                .connectionHandler(connection -> {
                    // See WebFace.admit.
                    if (port == 0) {
                        var unused = connection.close();
                    } else {
                        connections.opened(connection);
                    }
                })
                .invalidRequestHandler(request -> status(400, "bad_request").toAndClose(request))
                .requestHandler(request -> {
                    connections.received(request);
                    router.handle(request);
                })
                .listen()
                .onSuccess(server -> {
                    port = server.actualPort();
                    logger.atInfo()
                            .addKeyValue("listen", actualAddress().toString())
                            .log("health_port_started");
                })
                .recover(failure -> Future.failedFuture(new IOException(
                        "cannot listen on " + address + " (http.health-listen): " + failure.getMessage(), failure)));
    }

    /** The address that it is bound to. */
    public ListenAddress actualAddress() {
        return new ListenAddress(address.host(), port);
    }

    /** Like {@link WebFace#beginShutdown}. May be called from any thread. */
    public void beginShutdown() {
        shuttingDown = true;
    }

    private Router router() {
        Router router = Router.router(vertx);
        route(router, "/livez", request -> ProbeRoutes.liveness(sources));
        route(router, "/readyz", request -> agentReadiness());
        route(router, "/health", request -> aggregate(sources.health().report().status()));
        route(router, "/health/:cluster", this::cluster);
        route(router, "/health/:cluster/:component", this::component);
        route(router, MemberHealthRoute.PATH, this::member);
        router.errorHandler(400, request -> status(400, "bad_request").to(request.request()));
        router.errorHandler(404, request -> status(404, "not_found").to(request.request()));
        return router;
    }

    private static void route(Router router, String path, Function<RoutingContext, Answer> response) {
        RouteSet.probe(router, path, request -> response.apply(request).to(request.request()));
    }

    private Answer agentReadiness() {
        return aggregate(Readiness.of(sources).ready() ? HealthStatus.READY : HealthStatus.NOT_READY);
    }

    private Answer cluster(RoutingContext request) {
        HealthReport report = sources.health().report();
        SortedMap<String, ComponentHealth> components = Aggregate.partOf(report, request.pathParam("cluster"));
        if (components.isEmpty()) {
            return missing(report);
        }
        HealthStatus status =
                Aggregate.of(components, report.generatedAt(), Map.of()).status();
        return !shuttingDown && UnknownHealth.keeps(request, report) ? status(200, status.word()) : aggregate(status);
    }

    private Answer component(RoutingContext request) {
        HealthReport report = sources.health().report();
        ComponentHealth component =
                report.components().get(request.pathParam("cluster") + "/" + request.pathParam("component"));
        return component == null ? missing(report) : status(component.status());
    }

    private Answer member(RoutingContext request) {
        Map<String, Object> readiness =
                clusters.readiness(request.pathParam("cluster"), request.pathParam("member"), clock.wall());
        if (readiness == null) {
            return missing(sources.health().report());
        }
        return status(MemberHealthRoute.getsTraffic(readiness, request) ? HealthStatus.READY : HealthStatus.NOT_READY);
    }

    private Answer missing(HealthReport report) {
        return StartupGuard.isStarting(report) ? aggregate(HealthStatus.NOT_READY) : status(404, "not_found");
    }

    private Answer aggregate(HealthStatus status) {
        return status(shuttingDown ? HealthStatus.SHUTTING_DOWN : status);
    }

    private static Answer status(HealthStatus status) {
        return status(status.healthy() ? 200 : 503, status.word());
    }

    private static Answer status(int code, String status) {
        return Answer.json(code, Map.of("status", status), false);
    }
}
