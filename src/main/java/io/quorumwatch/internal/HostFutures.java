package io.quorumwatch.internal;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The futures that the agent returns to its host.
 *
 * <p>Neither kind of Vert.x future fits. One without a context swallows what its listeners throw. One with a context passes that on to
 * every future composed from it, so {@code future.compose(done -> vertx.close())} is due on an event loop that has ended, and never
 * completes.
 */
public final class HostFutures {

    private HostFutures() {}

    /** Returns the result on the caller's context. Once Vert.x has closed, listeners run on the thread that completes their future. */
    public static <T> Future<T> onCallerContext(Vertx vertx, Future<T> result) {
        ContextInternal context = (ContextInternal) Proxy.newProxyInstance(
                ContextInternal.class.getClassLoader(),
                new Class<?>[] {ContextInternal.class},
                new OutlivingContext((ContextInternal) vertx.getOrCreateContext()));
        Promise<T> bound = context.promise();
        var unused = result.onComplete(bound);
        return bound.future();
    }

    /** Delegates to a context, and runs the tasks that it rejects. */
    private record OutlivingContext(ContextInternal context) implements InvocationHandler {

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            if (method.getName().equals("promise") && arguments == null) {
                return InvocationHandler.invokeDefault(proxy, method);
            }
            try {
                return method.invoke(context, arguments);
            } catch (InvocationTargetException failure) {
                if (failure.getCause() instanceof RejectedExecutionException
                        && arguments != null
                        && arguments[0] instanceof Runnable task) {
                    task.run();
                    return null;
                }
                throw failure.getTargetException();
            }
        }
    }
}
