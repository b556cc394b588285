package io.quorumwatch.fleet;

import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the clusters' decisions to start and stop watching, in one batch at a time. */
final class WatchScheduler {

    private static final Logger logger = LoggerFactory.getLogger(WatchScheduler.class);

    private final LocalMonitor monitor;
    private final CheckpointTransfer checkpoints;
    private final AgentClock clock;
    private Set<String> applied = Set.of();
    private boolean outdated;
    private boolean busy;

    WatchScheduler(LocalMonitor monitor, CheckpointTransfer checkpoints, AgentClock clock) {
        this.monitor = monitor;
        this.checkpoints = checkpoints;
        this.clock = clock;
    }

    /** Takes a cluster's latest decision. */
    void onUpdate(String cluster, @Nullable Watch watch) {
        outdated |= watch == null ? applied.contains(cluster) : watch.pending() != null;
    }

    void apply(Map<String, SharedCluster> clusters) {
        if (busy || !outdated) {
            return;
        }
        outdated = false;
        Set<String> wanted = new HashSet<>();
        Map<Watch, ClusterMemory> starting = new HashMap<>();
        List<Future<Void>> prepared = new ArrayList<>();
        clusters.forEach((name, cluster) -> {
            Watch watch = cluster.watch();
            if (watch == null) {
                return;
            }
            wanted.add(name);
            Watch.Start start = watch.pending();
            if (start != null) {
                starting.put(watch, start.seed());
                prepared.add(checkpoints.prepare(name, start.checkpointFrom()));
            }
        });
        if (starting.isEmpty() && wanted.equals(applied)) {
            return;
        }
        busy = true;
        applied = wanted;
        logger.atInfo()
                .addKeyValue("clusters", wanted.size())
                .addKeyValue("starting", starting.size())
                .log("fleet_assignment_changed");
        var unused = Future.join(prepared)
                .compose(done -> monitor.watch(wanted, List.copyOf(starting.values())))
                .onFailure(failure -> logger.error("fleet_assignment_failed", failure))
                .onComplete(done -> {
                    // A cluster that failed to start reports that through its health; the others are running.
                    starting.keySet().forEach(watch -> watch.started(clock.nanos()));
                    busy = false;
                });
    }

    /** Registers the clusters that the agent started by itself. */
    void resume(Set<String> running) {
        applied = Set.copyOf(running);
    }
}
