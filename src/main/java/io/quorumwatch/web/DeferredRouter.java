package io.quorumwatch.web;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The router of an agent that has not been deployed yet. It returns 503 until it can pass requests to the real one. */
public final class DeferredRouter {

    private final BooleanSupplier deployed;
    private final Supplier<Router> factory;
    private @Nullable Router target;

    private DeferredRouter(BooleanSupplier deployed, Supplier<Router> factory) {
        this.deployed = deployed;
        this.factory = factory;
    }

    /** The factory is called once, for the first request after the deployment. */
    public static Router create(BooleanSupplier deployed, Supplier<Router> factory) {
        // The Vert.x instance is not known yet. A router only hands it to its requests, and a mounted one uses that of
        // its parent.
        Router router = Router.router(null);
        router.route().handler(new DeferredRouter(deployed, factory)::handle);
        return router;
    }

    private void handle(RoutingContext request) {
        if (!deployed.getAsBoolean()) {
            Answer.guard(request.response());
            Answer.refusal(503, "the agent is not running", "deploy it").to(request.request());
        } else if (request.mountPoint() == null) {
            target().handle(request.request());
        } else {
            target().handleContext(request);
        }
    }

    private synchronized Router target() {
        if (target == null) {
            target = factory.get();
        }
        return target;
    }
}
