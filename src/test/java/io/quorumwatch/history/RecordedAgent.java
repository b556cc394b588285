package io.quorumwatch.history;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.history.ClusterRecords.Cursor;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.state.ClusterState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One agent from its scrapes of an {@link EtcdModel} to its stored record, in steps of a second. */
final class RecordedAgent {

    /** The model's first second. */
    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** Service is recorded from the timeline alone, also while health is ready and repeated samples are skipped. */
    private static final ComponentHealth READY =
            new ComponentHealth("kv/service", HealthStatus.READY, null, START, START, true, Map.of());

    ClusterRecords records;
    boolean running;
    boolean paused;

    private final WatchPlan plan;
    private final Path directory;
    private final Map<RecordedAgent, Cursor> cursors = new HashMap<>();
    private RecordSampler sampler;
    private RecordFile file;
    private ModelEvaluation evaluation;
    private boolean watching;
    private Duration clockError = Duration.ZERO;

    RecordedAgent(WatchPlan plan, Path directory) throws IOException {
        this.plan = plan;
        this.directory = directory;
        start(Duration.ZERO);
    }

    void start(Duration error) throws IOException {
        clockError = error;
        records = new ClusterRecords();
        sampler = new RecordSampler(records);
        file = new RecordFile(StateDirectories.of(directory), records);
        file.restore();
        cursors.clear();
        evaluation = null;
        running = true;
    }

    void watch(boolean assigned) {
        watching = assigned;
        evaluation = assigned ? evaluation : null;
    }

    /** As in the agent, the cluster's state starts again. */
    void setClockError(Duration error) {
        clockError = error;
        evaluation = null;
    }

    void tick(EtcdModel etcd, int second) {
        if (!running || paused) {
            return;
        }
        Instant now = START.plusSeconds(second).plus(clockError);
        if (watching && second % plan.cluster().pollEvery().toSeconds() == 0) {
            if (evaluation == null) {
                evaluation =
                        new ModelEvaluation(plan, ClusterMemory.of(plan, now, null, List.of()), null, any -> {}, now);
            }
            for (int member = 0; member < EtcdModel.MEMBERS; member++) {
                evaluation.scrape(etcd, member, now);
            }
        }
        if (second % RecordSampler.INTERVAL.toSeconds() == 0) {
            HealthReport report = Aggregate.of(new TreeMap<>(Map.of(READY.name(), READY)), now, Map.of());
            sampler.sample(samples(), report, now, Duration.ofSeconds(second).toNanos());
            file.saveChanges();
        }
    }

    private Map<String, ClusterSample> samples() {
        if (evaluation == null) {
            return Map.of();
        }
        ClusterState state = state();
        return Map.of("kv", new ClusterSample(state.timeline().proven(), state, false, false, null));
    }

    ClusterState state() {
        return evaluation.snapshot().state();
    }

    void fetchFrom(RecordedAgent other) throws IOException {
        if (running && !paused && other.running && !other.paused) {
            cursors.put(
                    other, RecordSamplerTest.fetch(other.records, records, cursors.getOrDefault(other, Cursor.START)));
        }
    }
}
