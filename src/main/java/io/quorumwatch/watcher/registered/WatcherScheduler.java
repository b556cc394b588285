package io.quorumwatch.watcher.registered;

import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Keeps one {@link WatcherLoop} for each registered watcher. Without watchers it has no timer and no thread. */
public final class WatcherScheduler extends VerticleBase {

    private final WatcherRegistry registry;
    private final ClusterSnapshots clusters;
    private final ErrorBarrier barrier;
    private final AgentClock clock;
    private final Map<Registration, WatcherLoop> loops = new HashMap<>();
    private final AtomicBoolean updateQueued = new AtomicBoolean();

    /** A watcher has at most one call in progress, which bounds the threads. A fixed pool would let blocked watchers starve the others. */
    private final ExecutorService workers = Executors.newCachedThreadPool(WatcherScheduler::newThread);

    private volatile boolean stopped;

    public WatcherScheduler(
            WatcherRegistry registry, ClusterSnapshots clusters, ErrorBarrier barrier, AgentClock clock) {
        this.registry = registry;
        this.clusters = clusters;
        this.barrier = barrier;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        registry.onChange(() -> {
            if (!stopped && !updateQueued.getAndSet(true)) {
                context.runOnContext(now -> update());
            }
        });
        update();
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        loops.values().forEach(WatcherLoop::stop);
        workers.shutdownNow();
        return Future.succeededFuture();
    }

    private void update() {
        updateQueued.set(false);
        if (stopped) {
            return;
        }
        Set<Registration> current = new HashSet<>(registry.all());
        loops.forEach((registration, loop) -> {
            if (current.contains(registration)) {
                loop.checkDeployment();
            } else {
                loop.stop();
            }
        });
        loops.keySet().retainAll(current);
        current.removeAll(loops.keySet());
        for (Registration added : current) {
            WatcherLoop loop = new WatcherLoop(
                    added,
                    () -> clusters.cluster(added.cluster()),
                    executor(added.verticle()),
                    context,
                    barrier.forCluster(added.cluster()),
                    clock);
            loops.put(added, loop);
            loop.run();
        }
    }

    private Executor executor(@Nullable Context verticle) {
        return verticle == null ? workers : task -> verticle.runOnContext(now -> task.run());
    }

    /** A thread that hangs on a mount cannot be interrupted, and must not keep the JVM running. */
    private static Thread newThread(Runnable task) {
        Thread thread = new Thread(task, "quorumwatch-watcher");
        thread.setDaemon(true);
        return thread;
    }
}
