package io.quorumwatch.health.history;

import io.quorumwatch.disk.DiskTrouble;
import io.quorumwatch.disk.StateDirectory;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.LoopMonitor;
import io.quorumwatch.time.PollLoop;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples health and cluster snapshots into the {@link History} on workers, and persists the status history. */
public final class HistoryRecorder extends VerticleBase {

    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(5);
    private static final int DISK_TIMEOUT_SECONDS = 5;
    private static final Logger logger = LoggerFactory.getLogger(HistoryRecorder.class);

    private final History history;
    private final HealthSnapshot health;
    private final ClusterSnapshots clusters;
    private final Function<Instant, Map<String, RecentService>> timelines;
    private final @Nullable StatusFile file;
    private final AgentClock clock;
    private List<PollLoop> loops = List.of();

    /** Without a journal directory the history is kept in memory only. */
    public HistoryRecorder(
            History history,
            HealthSnapshot health,
            ClusterSnapshots clusters,
            Function<Instant, Map<String, RecentService>> timelines,
            @Nullable StateDirectory directory,
            AgentClock clock) {
        this.history = history;
        this.health = health;
        this.clusters = clusters;
        this.timelines = timelines;
        file = directory == null ? null : new StatusFile(directory, history.status());
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        PollLoop sampling = new PollLoop(
                Timers.of(vertx),
                clock,
                SAMPLE_INTERVAL,
                tick -> vertx.executeBlocking(this::sample, false)
                        .onFailure(failure -> logger.error("history_sampling_failed", failure)));
        // The loop waits for each save, so saves do not pile up behind a hung disk.
        PollLoop saving = new PollLoop(
                Timers.of(vertx),
                clock,
                SAVE_INTERVAL,
                tick -> vertx.executeBlocking(this::save).onFailure(HistoryRecorder::warn));
        loops = List.of(sampling, saving);
        return bestEffort(this::restore).onSuccess(opened -> {
            sampling.start(Duration.ZERO, LoopMonitor.PERIOD);
            saving.start(SAVE_INTERVAL.dividedBy(2));
        });
    }

    @Override
    public Future<?> stop() {
        loops.forEach(PollLoop::stop);
        return bestEffort(this::save);
    }

    private @Nullable Void sample() {
        Instant now = clock.wall();
        history.status().sample(health.report(), timelines.apply(now), now);
        history.charts().sample(clusters.all(), now);
        return null;
    }

    private @Nullable Void restore() throws IOException {
        if (file != null) {
            file.restore();
        }
        return null;
    }

    private @Nullable Void save() {
        if (file != null) {
            file.save();
        }
        return null;
    }

    /** A failing disk must not keep the agent from starting or stopping. */
    private Future<?> bestEffort(Callable<@Nullable Void> work) {
        return vertx.executeBlocking(work)
                .timeout(DISK_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onFailure(HistoryRecorder::warn)
                .otherwiseEmpty();
    }

    private static void warn(Throwable failure) {
        logger.atWarn().addKeyValue("error", DiskTrouble.of(failure)).log("status_history_not_persisted");
    }
}
