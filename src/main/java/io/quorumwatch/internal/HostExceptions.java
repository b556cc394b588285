package io.quorumwatch.internal;

import io.vertx.core.Context;
import io.vertx.core.Handler;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives the host's exception handler what the agent catches from the host's own code, and Vert.x therefore never sees. */
public final class HostExceptions {

    private HostExceptions() {}

    /** Calls the handler of the context, or else that of its Vert.x instance. Without one it does nothing, so the caller must also log. */
    public static void report(@Nullable Context context, Throwable error) {
        if (context == null) {
            return;
        }
        Handler<Throwable> own = context.exceptionHandler();
        Handler<Throwable> handler = own == null ? context.owner().exceptionHandler() : own;
        if (handler != null) {
            context.runOnContext(now -> handler.handle(error));
        }
    }

    /** Returns the callback's result, or {@linkplain #report reports} what it throws and throws that again. */
    public static <T> T call(@Nullable Context context, Supplier<T> callback) {
        try {
            return callback.get();
        } catch (Throwable error) {
            report(context, error);
            throw error;
        }
    }
}
