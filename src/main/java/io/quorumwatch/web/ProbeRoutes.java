package io.quorumwatch.web;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;

/** {@code /livez} and {@code /readyz}: about the agent, never about how the clusters are. */
final class ProbeRoutes implements RouteSet {

    /** That this is answered at all is what it says. As it stands: what writes JSON is loaded later, and this is asked for first. */
    static final Answer ALIVE = Answer.json(200, Buffer.buffer("{\"status\":\"alive\"}"));

    private static final Answer NEEDS_RESTART = Answer.json(503, Buffer.buffer("{\"status\":\"needs_restart\"}"));

    private final WebSources sources;
    private boolean shuttingDown;

    ProbeRoutes(WebSources sources) {
        this.sources = sources;
    }

    static Answer liveness(WebSources sources) {
        FleetSources fleet = sources.fleet();
        return fleet != null && fleet.transport().needsRestart() ? NEEDS_RESTART : ALIVE;
    }

    /** From now on the agent is not ready, but alive. */
    void shutDown() {
        shuttingDown = true;
    }

    @Override
    public void mount(Router router) {
        RouteSet.probe(router, "/livez", request -> ProbeQuery.send(liveness(sources), request));
        RouteSet.probe(
                router,
                "/readyz",
                request ->
                        ProbeQuery.send(Readiness.of(sources).answer(shuttingDown, Answer.pretty(request)), request));
    }
}
