package io.quorumwatch.source.discovery;

import io.quorumwatch.client.KubernetesApi;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads StatefulSets while they lose pods or want none. A running cluster causes no request. Used on one context. */
final class StatefulSetSource {

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Logger logger = LoggerFactory.getLogger(StatefulSetSource.class);

    private final KubernetesApi api;
    private final String namespace;
    private final StatefulSets sets;
    private final Runnable changed;
    private final Alarm next;
    private boolean reading;
    private boolean stopped;

    StatefulSetSource(Vertx vertx, KubernetesConfig config, StatefulSets sets, AgentClock clock, Runnable changed) {
        this.sets = sets;
        this.changed = changed;
        api = new KubernetesApi(vertx, config);
        namespace = config.namespace();
        next = new Alarm(Timers.of(vertx), clock, this::refresh);
    }

    /** Call it whenever the pods have changed. */
    void refresh() {
        Set<String> names = sets.toRead();
        if (reading || stopped || names.isEmpty()) {
            return;
        }
        reading = true;
        var unused = Future.join(names.stream().map(this::read).toList()).onComplete(done -> {
            reading = false;
            next.setIn(INTERVAL);
        });
    }

    void stop() {
        stopped = true;
        next.cancel();
        var unused = api.close();
    }

    /** The permission is optional. Without it, the members are reported as stopped. */
    private Future<?> read(String name) {
        return api.statefulSet(namespace, name)
                .onSuccess(json -> {
                    if (!stopped && sets.accept(name, json)) {
                        changed.run();
                    }
                })
                .onFailure(failure -> logger.atDebug()
                        .addKeyValue("error", failure.getMessage())
                        .log("discovery_failed"));
    }
}
