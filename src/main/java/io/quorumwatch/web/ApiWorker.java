package io.quorumwatch.web;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Builds API responses on threads of their own, behind a bounded queue. However many are requested, they occupy neither the event loop nor
 * the workers that {@code /health} and {@code /metrics} need.
 */
final class ApiWorker {

    static final int MAX_PENDING = 64;
    private static final int THREADS = 2;
    private static final Answer BUSY =
            Answer.refusal(503, "too many concurrent API requests", "retry in a few seconds");

    private final WorkerExecutor threads;
    private final Semaphore pending = new Semaphore(MAX_PENDING);

    private ApiWorker(Vertx vertx) {
        threads = vertx.createSharedWorkerExecutor("quorumwatch-api", THREADS);
    }

    /** Returns the calling verticle's queue, so that other agents and HTTP clients cannot fill each other's. */
    static ApiWorker of(Vertx vertx) {
        Context context = vertx.getOrCreateContext();
        ApiWorker worker = context.get(ApiWorker.class);
        if (worker == null) {
            worker = new ApiWorker(vertx);
            context.put(ApiWorker.class, worker);
        }
        return worker;
    }

    /** Sends the response, which is not built if the client disconnects while it is queued. */
    static void respond(RoutingContext request, Supplier<Answer> response) {
        AtomicBoolean abandoned = new AtomicBoolean();
        request.addEndHandler(ended -> abandoned.set(true));
        Answer.whenThere(of(request.vertx()).build(() -> abandoned.get() ? BUSY : response.get()), request);
    }

    /** Completes with the response, or at once with a 503 if the queue is full. */
    Future<Answer> build(Supplier<Answer> response) {
        return pending.tryAcquire()
                ? threads.executeBlocking(response::get, false).andThen(built -> pending.release())
                : Future.succeededFuture(BUSY);
    }
}
