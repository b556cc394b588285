package io.quorumwatch.guard;

import io.quorumwatch.client.KubernetesApi;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.discovery.PodSource;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Consumer;

/** A running {@link PodGuard}, with its API client, its watch and its timer. Used on one context. */
record GuardedCluster(PodGuard guard, KubernetesApi api, PodSource watch, PollLoop ticks) {

    static GuardedCluster start(
            Vertx vertx,
            String name,
            KubernetesConfig config,
            Advisor advisor,
            Consumer<String> bypasses,
            Runnable ticked,
            AgentClock clock) {
        KubernetesApi api = new KubernetesApi(vertx, config);
        PodGuard guard = new PodGuard(name, config, api, advisor, bypasses, clock);
        PodSource watch = new PodSource(vertx, config, guard.view(), clock, () -> {});
        PollLoop ticks = new PollLoop(
                Timers.of(vertx),
                clock,
                Duration.ofSeconds(1),
                tick -> guard.tick().andThen(done -> ticked.run()));
        watch.start();
        ticks.start(Duration.ZERO);
        return new GuardedCluster(guard, api, watch, ticks);
    }

    void close() {
        ticks.stop();
        watch.stop();
        var unused = api.close();
    }
}
