package io.quorumwatch.runtime;

import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.WorkerPools;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Deploys verticles and undeploys them in reverse order. Used on one context only. */
final class Deployments {

    private final Supplier<Vertx> vertx;
    private final Deque<String> started = new ArrayDeque<>();
    private @Nullable Future<Void> stopped;

    Deployments(Supplier<Vertx> vertx) {
        this.vertx = vertx;
    }

    /** Fails after {@link #stop}, so that a start that is under way deploys nothing more. */
    Future<Void> start(Deployable verticle) {
        if (stopped != null) {
            return Future.failedFuture("stopped");
        }
        return vertx.get().deployVerticle(verticle, WorkerPools.deployment()).map(id -> {
            started.push(id);
            return null;
        });
    }

    Future<Void> startInOrder(List<? extends Deployable> verticles) {
        Future<Void> all = Future.succeededFuture();
        for (Deployable verticle : verticles) {
            all = all.compose(before -> start(verticle));
        }
        return all;
    }

    /** For verticles that do not depend on each other. */
    Future<Void> startTogether(List<? extends Deployable> verticles) {
        List<Future<Void>> all = new ArrayList<>();
        verticles.forEach(verticle -> all.add(start(verticle)));
        return Future.all(all).mapEmpty();
    }

    /** Leaves it to {@link #stop} to undeploy these verticles. Vert.x would undeploy them all at once, before it stops their parent. */
    void detachFrom(Context parent) {
        started.forEach(id -> VertxInternals.detachChild(parent, id));
    }

    /** Stops the verticles, the last first, and continues after a failure. Idempotent. */
    Future<Void> stop() {
        if (stopped != null) {
            return stopped;
        }
        Future<Void> stopping = Future.succeededFuture();
        for (String id : started) {
            stopping = stopping.transform(before -> vertx.get().undeploy(id));
        }
        started.clear();
        stopped = stopping;
        return stopping;
    }

    /** Completes at once, or with the stop that is in progress. */
    Future<Void> stopped() {
        return stopped == null ? Future.succeededFuture() : stopped.otherwiseEmpty();
    }
}
