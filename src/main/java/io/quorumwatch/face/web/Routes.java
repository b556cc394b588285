package io.quorumwatch.face.web;

import io.quorumwatch.web.RouteSet;
import io.vertx.core.Handler;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** HTTP routes that a host application mounts beside the agent's own. */
@FunctionalInterface
public interface Routes extends RouteSet {

    /** Adds the paths to the router. Called once, when the HTTP server starts. */
    @Override
    void mount(Router router);

    /** Adds a path for {@code GET} and {@code HEAD}, and rejects every other method. */
    static void read(Router router, String path, Handler<RoutingContext> answering) {
        RouteSet.read(router, path, answering);
    }
}
