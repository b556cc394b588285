package io.quorumwatch.web;

import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.ext.web.Router;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port for probes, which serves a {@link HealthRouter}. It has its own connection limit, which clients of the main port cannot use up.
 */
public final class HealthPort extends VerticleBase {

    static final int MAX_CONNECTIONS = 256;

    private static final Logger logger = LoggerFactory.getLogger(HealthPort.class);

    private final ListenAddress address;
    private final WebSources sources;
    private final AgentClock clock;
    private final ConnectionLimit connections = new ConnectionLimit(() -> MAX_CONNECTIONS, connection -> false);
    private volatile int port;
    private volatile boolean shuttingDown;

    public HealthPort(ListenAddress address, WebSources sources, AgentClock clock) {
        this.address = address;
        this.sources = sources;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        Router router = HealthRouter.create(vertx, () -> new AgentProbes(sources, clock, shuttingDown));
        router.errorHandler(
                404, request -> HealthRouter.status(404, "not_found").to(request.request()));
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
                .invalidRequestHandler(
                        request -> HealthRouter.status(400, "bad_request").toAndClose(request))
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
}
