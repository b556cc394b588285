package io.quorumwatch.watcher.registered;

import io.quorumwatch.custom.Watcher;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One instance of a watcher of one cluster, with its latest result. Thread-safe. */
public final class Registration {

    private final String cluster;
    private final Declaration declaration;
    private final Watcher watcher;
    private final @Nullable Context verticle;
    private final boolean awaitsCluster;

    private volatile Result result = Result.NONE;
    private volatile boolean undeployed;
    private volatile Runnable onUndeploy = () -> {};
    private final Runnable removeHook;

    private Registration(
            String cluster,
            Declaration declaration,
            Watcher watcher,
            @Nullable Context verticle,
            boolean awaitsCluster) {
        this.declaration = declaration;
        this.awaitsCluster = awaitsCluster;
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
                cluster,
                Declaration.of(options),
                watcher,
                caller == null || caller.deploymentID() == null ? null : caller,
                false);
    }

    /** A watcher that runs on a worker thread. */
    public static Registration onWorker(String cluster, WatcherOptions options, Watcher watcher) {
        return new Registration(cluster, Declaration.of(options), watcher, null, false);
    }

    /** A watcher that is a verticle of its own. It outlives its cluster and its agent. */
    public static Registration ofVerticle(String cluster, WatcherOptions options, Watcher watcher, Context verticle) {
        return new Registration(cluster, Declaration.of(options), watcher, verticle, true);
    }

    /** Returns the same watcher without a result, for one agent. */
    Registration copy() {
        return new Registration(cluster, declaration, watcher, verticle, awaitsCluster);
    }

    /** Whether it stays registered while its cluster does not exist. */
    boolean awaitsCluster() {
        return awaitsCluster && !undeployed;
    }

    /** Returns why it cannot run beside the others, or null if it can. Only the instances of one deployment share a name. */
    @Nullable
    String conflictWith(List<Registration> others) {
        return others.stream()
                .map(this::conflict)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable String conflict(Registration other) {
        if (other.undeployed || !cluster.equals(other.cluster) || !key().equals(other.key())) {
            return null;
        }
        if (verticle == null
                || other.verticle == null
                || !verticle.deploymentID().equals(other.verticle.deploymentID())
                || VertxInternals.isSameInstance(verticle, other.verticle)) {
            return "it is already registered for " + cluster;
        }
        return declaration.equals(other.declaration) ? null : "all instances of a verticle must use the same options";
    }

    /** Releases it, and returns the exception that rejects it. */
    IllegalArgumentException reject(String problem) {
        release();
        return new IllegalArgumentException("watcher '" + key() + "': " + problem);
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
