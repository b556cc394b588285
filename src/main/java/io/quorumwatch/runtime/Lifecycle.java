package io.quorumwatch.runtime;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Whether an agent has started or is stopping, and the context that it runs on. */
final class Lifecycle {

    private volatile @Nullable Context context;
    private volatile boolean stopping;
    private Future<Void> started = Future.succeededFuture();

    /** Runs the start on the owner's context. It fails if the agent has stopped, or an earlier start did not fail. */
    Future<Void> start(Context owner, Supplier<Future<Void>> steps) {
        if (stopping || (context != null && !started.failed())) {
            return Future.failedFuture(
                    new IllegalStateException("an agent can be deployed only once; create a new one"));
        }
        context = owner;
        started = steps.get();
        return started;
    }

    boolean hasBegun() {
        return context != null;
    }

    /** The result of the start. Call on the agent's context. */
    Future<Void> started() {
        return started;
    }

    /** Runs the action on the agent's context once the start has succeeded, unless the agent is stopping by then. */
    void whileRunning(Runnable action) {
        context()
                .runOnContext(now -> started.onComplete(
                        begun -> {
                            if (!stopping) {
                                action.run();
                            }
                        },
                        notStarted -> {}));
    }

    void beginStop() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    Context context() {
        return Objects.requireNonNull(context, "the agent has not been deployed yet");
    }

    Vertx vertx() {
        return context().owner();
    }
}
