package io.quorumwatch.runtime;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.raft.RaftReplyHandler;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes what a running agent watches: reloads, added and removed clusters, and the host's watchers. Call it from any thread. */
public final class Reconfiguration {

    private static final Logger logger = LoggerFactory.getLogger("io.quorumwatch.Agent");

    private final AgentParts parts;
    private final Lifecycle lifecycle;
    private final WebConfig web;
    private final ClusterChanges changes;
    private final AtomicBoolean replanQueued = new AtomicBoolean();
    private Set<String> clusters;
    private volatile AgentConfig configured;

    Reconfiguration(AgentConfig config, WebConfig web, AgentParts parts, Lifecycle lifecycle) {
        this.parts = parts;
        this.lifecycle = lifecycle;
        this.web = web;
        clusters = ClusterChanges.names(config);
        configured = config;
        changes = new ClusterChanges(config, this::changeClusters);
    }

    /** Changes that come together are applied as one. */
    void requestReplan() {
        if (!lifecycle.isStopping() && !replanQueued.getAndSet(true)) {
            lifecycle.whileRunning(this::replan);
        }
    }

    private void replan() {
        replanQueued.set(false);
        Future.join(parts.active.replan(), parts.fleet == null ? Future.succeededFuture() : parts.fleet.replan())
                .onFailure(failure -> logger.error("watchers_change_failed", failure));
    }

    /** Waits for the start. Without {@code nextWeb}, the users and the certificate stay as they are. */
    public Future<Void> reload(AgentConfig next, @Nullable WebConfig nextWeb) {
        return OnContext.run(
                lifecycle.context(),
                () -> lifecycle
                        .started()
                        .andThen(begun -> Prerequisites.check(next, parts.profiles, parts.fleet != null))
                        .compose(begun -> changes.reload(() -> applyReload(next, nextWeb)))
                        .onSuccess(scraped -> {
                            parts.outputs.selfReport().reloaded();
                            logger.atInfo()
                                    .addKeyValue("clusters", next.clusters().size())
                                    .log("config_reloaded");
                        }));
    }

    private Future<Void> applyReload(AgentConfig next, @Nullable WebConfig nextWeb) {
        parts.raftMembers.checkReload(next);
        if (parts.fleet == null) {
            Prerequisites.checkHeap(
                    changes.addTo(next),
                    parts.active.requested(),
                    Runtime.getRuntime().maxMemory());
        }
        Future<Void> webChanged = nextWeb != null && parts.atStart.http().enabled()
                ? parts.http.face().change(nextWeb)
                : Future.succeededFuture();
        return webChanged.compose(changed -> {
            logRestartKeys(next, nextWeb);
            AgentConfig all = changes.addTo(next);
            return prepare(all).compose(prepared -> {
                changes.configure(parts.raftMembers.withoutRemoved(next));
                return apply(all, () -> parts.outputs.useReceivers(next.notification()));
            });
        });
    }

    public void refuseReload(String why, String location) {
        lifecycle.context().runOnContext(now -> parts.outputs.selfReport().reloadFailed(why, location));
        logger.atError().addKeyValue("error", why).log("config_reload_failed");
    }

    /** Watches one more cluster. {@code loader} runs on a worker thread. Only a Raft group of the host has a handler. */
    public Future<Void> addCluster(Callable<ClusterConfig> loader, @Nullable RaftReplyHandler handler) {
        return inCallOrder(
                () -> {
                    ClusterConfig cluster = loader.call();
                    Prerequisites.check(
                            parts.atStart.withClusters(List.of(cluster)), parts.profiles, parts.fleet != null);
                    return cluster;
                },
                cluster -> {
                    changes.checkAddition(cluster.name());
                    if (handler != null) {
                        parts.raftMembers.serve(lifecycle.vertx().eventBus(), cluster.name(), handler);
                    }
                    return changes.add(cluster);
                });
    }

    /** Stops watching an added cluster or a Raft group of the host, and removes its watchers. */
    public Future<Void> removeCluster(String name) {
        return inCallOrder(() -> name, cluster -> {
            changes.checkRemoval(cluster);
            if (changes.has(cluster)) {
                parts.registered.removeAll(cluster);
            }
            return parts.raftMembers.remove(cluster, changes.remove(cluster));
        });
    }

    /** Every change passes through the context's ordered worker queue, so that a removal cannot overtake the validation of an addition. */
    private <T> Future<Void> inCallOrder(Callable<T> validation, Function<T, Future<Void>> change) {
        if (lifecycle.isStopping()) {
            return Future.failedFuture(hasStopped());
        }
        return OnContext.run(
                lifecycle.context(),
                () -> lifecycle
                        .context()
                        .executeBlocking(validation, true)
                        .compose(valid -> lifecycle
                                .started()
                                .compose(begun -> lifecycle.isStopping()
                                        ? Future.failedFuture(hasStopped())
                                        : change.apply(valid))));
    }

    private static IllegalStateException hasStopped() {
        return new IllegalStateException("the agent has stopped");
    }

    private Future<Void> changeClusters(AgentConfig next) {
        return prepare(next).compose(prepared -> apply(next, Future::succeededFuture));
    }

    private Future<?> prepare(AgentConfig next) {
        return parts.http.reload(next).compose(reloaded -> parts.backupTracker.configure(next));
    }

    /** The receivers change before the clusters do. */
    private Future<Void> apply(AgentConfig next, Supplier<Future<Void>> changeReceivers) {
        Set<String> before = clusters;
        clusters = ClusterChanges.names(next);
        configured = next;
        return applyClusters(next, changeReceivers).andThen(applied -> forgetRemoved(before));
    }

    /** Clusters that were removed while the agent was stopped. A host may still add its own. */
    void forgetUnconfigured() {
        parts.discovery.pruneRosters(() -> configured.clusters());
        if (!parts.outputs.awaited().isWaiting()) {
            parts.outputs.history().records().forgetPositions(name -> !clusters.contains(name));
        }
    }

    /** A cluster that is added again begins a new history. */
    private void forgetRemoved(Set<String> before) {
        parts.outputs.history().records().forgetPositions(name -> before.contains(name) && !clusters.contains(name));
    }

    private Future<Void> applyClusters(AgentConfig next, Supplier<Future<Void>> changeReceivers) {
        parts.configureWatchers(next);
        parts.outputs
                .health()
                .configure(ClusterChanges.names(next), parts.outputs.awaited().inOutage());
        if (parts.fleet != null) {
            return changeReceivers.get().compose(changed -> parts.fleet.reload(next));
        }
        parts.active.request(next);
        return changeReceivers
                .get()
                .compose(changed -> parts.discovery.watch(next))
                .compose(found -> parts.active.isRequested(next) ? parts.active.apply(found) : parts.active.applied());
    }

    private void logRestartKeys(AgentConfig next, @Nullable WebConfig nextWeb) {
        List<String> keys = new ArrayList<>(parts.atStart.needingRestart(next));
        if (nextWeb != null && (web.tls() == null) != (nextWeb.tls() == null)) {
            keys.add("http.web-config-file");
        }
        keys.forEach(key -> logger.atWarn().addKeyValue("key", key).log("setting_needs_restart"));
    }
}
