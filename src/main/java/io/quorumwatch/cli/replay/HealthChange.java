package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.health.Aggregate;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What {@code /health/{cluster}} would have returned from a point in a recording.
 *
 * @param reasons the reason of each component that is not ready, by component name
 */
public record HealthChange(Instant at, String watched, HealthStatus status, SortedMap<String, String> reasons) {

    /** Extracts one cluster's health from a report. */
    public static HealthChange of(HealthReport report, String cluster) {
        SortedMap<String, ComponentHealth> components = Aggregate.partOf(report, cluster);
        SortedMap<String, String> reasons = new TreeMap<>();
        for (ComponentHealth component : components.values()) {
            if (component.reason() != null) {
                reasons.put(component.name(), component.reason());
            }
        }
        HealthStatus status =
                Aggregate.of(components, report.generatedAt(), Map.of()).status();
        return new HealthChange(report.generatedAt(), cluster, status, Collections.unmodifiableSortedMap(reasons));
    }
}
