package io.quorumwatch.watcher.registered;

import io.quorumwatch.custom.Watcher;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/** One watcher of one cluster, with its latest result. Thread-safe. */
public final class Registration {

    private final String cluster;
    private final Declaration declaration;
    private final Watcher watcher;
    private final @Nullable Context verticle;

    private volatile Result result = Result.NONE;
    private volatile boolean undeployed;
    private volatile Runnable onUndeploy = () -> {};
    private final Runnable removeHook;

    private Registration(String cluster, WatcherOptions options, Watcher watcher, @Nullable Context verticle) {
        declaration = Declaration.of(options);
        if (cluster == null || watcher == null) {
            throw new IllegalArgumentException("watcher '" + key() + "': the cluster and the watcher must not be null");
        }
        this.cluster = cluster;
        this.watcher = watcher;
        this.verticle = verticle;
        removeHook = verticle == null ? () -> {} : VertxInternals.onUndeploy(verticle, this::markUndeployed);
    }

    /** A watcher that belongs to the calling verticle, if there is one, and otherwise runs on a worker thread. */
    public static Registration ofCaller(String cluster, WatcherOptions options, Watcher watcher) {
        Context caller = Vertx.currentContext();
        return new Registration(
                cluster, options, watcher, caller == null || caller.deploymentID() == null ? null : caller);
    }

    /** A watcher that runs on a worker thread. */
    public static Registration onWorker(String cluster, WatcherOptions options, Watcher watcher) {
        return new Registration(cluster, options, watcher, null);
    }

    private void markUndeployed() {
        undeployed = true;
        onUndeploy.run();
    }

    void onUndeploy(Runnable listener) {
        onUndeploy = listener;
    }

    /** Detaches it from its verticle. */
    void release() {
        removeHook.run();
    }

    boolean isUndeployed() {
        return undeployed;
    }

    String cluster() {
        return cluster;
    }

    String key() {
        return declaration.key();
    }

    Declaration declaration() {
        return declaration;
    }

    Watcher watcher() {
        return watcher;
    }

    @Nullable
    Context verticle() {
        return verticle;
    }

    Result result() {
        return result;
    }

    void setResult(Result latest) {
        result = latest;
    }
}
