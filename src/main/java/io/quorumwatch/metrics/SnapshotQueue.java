package io.quorumwatch.metrics;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorumwatch.internal.WorkerPools;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Takes one snapshot of a registry at a time, on a worker. Requests that arrive meanwhile share the next one, because the current one may
 * lack what happened just before them. Confined to its context.
 */
final class SnapshotQueue {

    private final Context context;
    private final PrometheusRegistry registry;
    private final Map<MetricsLevel, Promise<MetricSnapshots>> waiting = new LinkedHashMap<>();
    private boolean collecting;

    SnapshotQueue(Context context, PrometheusRegistry registry) {
        this.context = context;
        this.registry = registry;
    }

    Future<MetricSnapshots> request(MetricsLevel level) {
        Future<MetricSnapshots> snapshot =
                waiting.computeIfAbsent(level, unused -> Promise.promise()).future();
        collectNext();
        return snapshot;
    }

    /** Fails the requests that still wait. */
    void close() {
        waiting.values().forEach(promise -> promise.fail(new Unavailable()));
        waiting.clear();
    }

    private void collectNext() {
        if (collecting || waiting.isEmpty()) {
            return;
        }
        collecting = true;
        MetricsLevel level = waiting.keySet().iterator().next();
        Promise<MetricSnapshots> next = Objects.requireNonNull(waiting.remove(level));
        WorkerPools.buildResponse(context, () -> registry.scrape(level::includes, null))
                .onComplete(result -> {
                    collecting = false;
                    next.handle(result);
                    collectNext();
                });
    }

    /** The agent is starting or stopping. */
    static final class Unavailable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unavailable() {
            super("the metrics are not running", null, false, false);
        }
    }
}
