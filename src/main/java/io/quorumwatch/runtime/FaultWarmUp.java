package io.quorumwatch.runtime;

import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the code of an incident off the event loops, where it would block probes for hundreds of milliseconds. Most of it is lambdas,
 * which only running it loads. So once the first scrapes are done, this evaluates a {@link SampleIncident} for each profile that
 * names no class of a user.
 */
final class FaultWarmUp extends VerticleBase {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Logger logger = LoggerFactory.getLogger(FaultWarmUp.class);

    /** For the many short-lived agents of the integration tests, each of which would spend a second of CPU on it. */
    private static final boolean SKIPPED = Boolean.getBoolean("quorumwatch.skip-warm-up");

    /** Loaded code serves every agent in the JVM. */
    private static final Set<String> WARM_PROFILES = ConcurrentHashMap.newKeySet();

    private final ClusterSnapshots clusters;
    private final AgentClock clock;
    private @Nullable PollLoop waiting;

    FaultWarmUp(ClusterSnapshots clusters, AgentClock clock) {
        this.clusters = clusters;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        if (!SKIPPED) {
            waiting = new PollLoop(Timers.of(vertx), clock, INTERVAL, this::beginIfScraped);
            waiting.start(Duration.ZERO, LoopMonitor.REST_PERIOD);
        }
        return Future.succeededFuture();
    }

    private void beginIfScraped() {
        List<ClusterSnapshot> watched = clusters.all().values().stream()
                .filter(cluster -> !cluster.state().members().isEmpty())
                .toList();
        if (watched.isEmpty() || !watched.stream().allMatch(ClusterSnapshot::looked)) {
            return;
        }
        Objects.requireNonNull(waiting).stop();
        // A worker of Vert.x would show in the metrics of its pool.
        Thread thread = new Thread(() -> watched.forEach(FaultWarmUp::warmUp), "fault-warm-up");
        thread.setDaemon(true);
        thread.start();
    }

    private static void warmUp(ClusterSnapshot cluster) {
        try {
            if (SampleIncident.runsOnlyOwnClasses(cluster.state().plan()) && WARM_PROFILES.add(cluster.profile())) {
                new SampleIncident(cluster.state(), cluster.at()).run();
            }
        } catch (RuntimeException | LinkageError e) {
            // The first real incident then loads the rest.
            logger.atDebug().setCause(e).log("warm_up_failed");
        }
    }
}
