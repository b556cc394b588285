package io.quorumwatch.internal.time;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Work that belongs to a verticle, asked for from anywhere. Waiting for the context first and composing the work afterwards is not
 * the same: where the context is quicker than the caller, the caller's own thread would do it.
 */
public final class OnContext {

    private OnContext() {}

    /**
     * Does this work on the context. May be called from any thread.
     *
     * @return completes with the work, and fails also when the work throws; on the caller's own context when it has one, so that what is
     *     composed on it goes on there
     */
    public static <T> Future<T> run(Context context, Supplier<Future<T>> work) {
        @Nullable Context caller = Vertx.currentContext();
        Promise<T> done = Promise.promise();
        context.runOnContext(now -> Future.succeededFuture()
                .compose(here -> work.get())
                .onComplete(result -> {
                    if (caller == null) {
                        done.handle(result);
                    } else {
                        caller.runOnContext(back -> done.handle(result));
                    }
                }));
        return done.future();
    }
}
