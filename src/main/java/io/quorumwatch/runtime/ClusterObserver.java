package io.quorumwatch.runtime;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.fleet.Observation;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.web.ClusterSummary;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Reads the local state of a cluster for the fleet. */
record ClusterObserver(Outputs outputs, HealthSnapshot localHealth, CheckpointExchange checkpoints) {

    @Nullable
    Observation observe(String name) {
        ClusterSnapshot cluster = outputs.clusterSnapshots().cluster(name);
        HealthReport report = localHealth.report();
        SortedMap<String, ComponentHealth> components = Aggregate.partOf(report, name);
        if (cluster == null || components.isEmpty()) {
            return null;
        }
        Map<String, Instant> reached = new HashMap<>();
        Map<String, Instant> failed = new HashMap<>();
        cluster.members().forEach((member, snapshot) -> {
            if (snapshot.last() != null) {
                (snapshot.up() ? reached : failed).put(member, snapshot.last().askedAt());
            }
        });
        // A failed scrape can leave components unevaluated for as long as the fault lasts.
        boolean evaluated = cluster.looked()
                && (!failed.isEmpty()
                        || components.values().stream()
                                .noneMatch(each ->
                                        UnknownReason.NOT_LOOKED_YET.word().equals(each.reason())));
        return new Observation(
                evaluated,
                reached,
                failed,
                cluster.freshFor(),
                Aggregate.of(components, report.generatedAt(), Map.of()),
                ClusterSummary.of(cluster, outputs.board().blindSpots(name)),
                outputs.localIncidents().incident(name),
                outputs.localIncidents().verdicts(name),
                checkpoints.canExport(name),
                cluster.state().plan().catalogue());
    }
}
