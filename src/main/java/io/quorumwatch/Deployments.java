package io.quorumwatch;

import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What has been started, to be stopped in reverse. Used on one context only. */
final class Deployments {

    private final Supplier<Vertx> vertx;
    private final Deque<String> started = new ArrayDeque<>();
    private @Nullable Future<Void> stopped;

    /** To be started with this Vert.x, which need not be there yet. */
    public Deployments(Supplier<Vertx> vertx) {
        this.vertx = vertx;
    }

    /** Fails after {@link #stop}, so that a start that is under way deploys nothing more. */
    public Future<Void> start(Deployable verticle) {
        if (stopped != null) {
            return Future.failedFuture("stopped");
        }
        return vertx.get().deployVerticle(verticle).map(id -> {
            started.push(id);
            return null;
        });
    }

    /** One after the other. */
    public Future<Void> startInOrder(List<? extends Deployable> verticles) {
        Future<Void> all = Future.succeededFuture();
        for (Deployable verticle : verticles) {
            all = all.compose(before -> start(verticle));
        }
        return all;
    }

    /** All at once: none of them needs another. */
    public Future<Void> startTogether(List<? extends Deployable> verticles) {
        List<Future<Void>> all = new ArrayList<>();
        verticles.forEach(verticle -> all.add(start(verticle)));
        return Future.all(all).mapEmpty();
    }

    /** Stops everything, the last first; what cannot be stopped keeps nothing else from it. Asked again, it is the same stop. */
    public Future<Void> stop() {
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

    /** Done at once, or with the stop that has begun. */
    public Future<Void> stopped() {
        return stopped == null ? Future.succeededFuture() : stopped.otherwiseEmpty();
    }
}
