package io.quorumwatch.history;

import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.recovery.LastKnownMembers;
import io.quorumwatch.state.ClusterState;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the clusters into the {@link History} on workers, and saves their records when they change. */
public final class HistoryRecorder extends VerticleBase {

    private static final int DISK_TIMEOUT_SECONDS = 5;

    private static final Logger logger = LoggerFactory.getLogger(HistoryRecorder.class);

    private final History history;
    private final HealthSnapshot health;
    private final ClusterSnapshots clusters;
    private final Function<Instant, Map<String, ClusterSample>> samples;
    private final RecordSampler sampler;
    private final @Nullable RecordFile file;
    private final AgentClock clock;

    /** The states from which the last known members were derived. */
    private final Map<String, ClusterState> remembered = new HashMap<>();

    private @Nullable PollLoop loop;
    private Future<?> saving = Future.succeededFuture();

    /** Without a state directory the history is kept in memory only. The records are restored when it has started. */
    public HistoryRecorder(
            History history,
            HealthSnapshot health,
            ClusterSnapshots clusters,
            Function<Instant, Map<String, ClusterSample>> samples,
            @Nullable StateDirectory directory,
            AgentClock clock) {
        this.history = history;
        this.health = health;
        this.clusters = clusters;
        this.samples = samples;
        sampler = new RecordSampler(history.records());
        file = directory == null ? null : new RecordFile(directory, history.records());
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        PollLoop sampling = new PollLoop(
                Timers.of(vertx),
                clock,
                RecordSampler.INTERVAL,
                tick -> vertx.executeBlocking(this::sample, false)
                        .onSuccess(sampled -> saveChanges())
                        .onFailure(failure -> logger.error("history_sampling_failed", failure)));
        loop = sampling;
        return bestEffort(this::restore).onSuccess(restored -> sampling.start(Duration.ZERO, LoopMonitor.REST_PERIOD));
    }

    @Override
    public Future<?> stop() {
        if (loop != null) {
            loop.stop();
        }
        return bestEffort(this::finish);
    }

    /** Forgets the records and charts. It waits for a sample in progress, so keep it off event loops. */
    public synchronized void clear() {
        sampler.clear();
        history.charts().sample(Map.of(), clock.wall());
    }

    private synchronized @Nullable Void sample() {
        Map<String, ClusterSample> taken = samples.apply(clock.wall());
        Instant now = clock.wall();
        sampler.sample(taken, health.report(), now, clock.nanos());
        history.charts().sample(clusters.all(), now);
        ClusterRecords records = history.records();
        clusters.all().forEach((name, cluster) -> {
            ClusterState state = cluster.state();
            if (cluster.looked() && !(state.equals(remembered.put(name, state)) && state.isSteady(now))) {
                records.remember(name, LastKnownMembers.next(records.members(name), state, now));
                records.rememberPosition(name, state.ledger().toStore());
                records.rememberDropped(name, state.droppedVoters().toStore());
            }
        });
        remembered.keySet().retainAll(taken.keySet());
        return null;
    }

    /** One save at a time, so that they do not pile up behind a hung disk. Sampling does not wait for it. */
    private void saveChanges() {
        RecordFile store = file;
        if (store != null && saving.isComplete()) {
            saving = vertx.executeBlocking(() -> {
                        store.saveChanges();
                        return null;
                    })
                    .onFailure(HistoryRecorder::warn);
        }
    }

    private @Nullable Void restore() throws IOException {
        if (file != null) {
            file.restore();
        }
        return null;
    }

    private @Nullable Void finish() {
        if (file != null) {
            sample();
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
