package io.quorumwatch.incident;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.health.Aggregate;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A cluster's own health, whether or not it is critical to the agent's.
 *
 * @param reasons the reason of each component that is not ready, by component name; empty if the cluster is ready or affected
 */
public record Readiness(SortedMap<String, String> reasons) {

    public static final Readiness READY = new Readiness(new TreeMap<>());

    /** No health is known, which never counts as ready. */
    static final Readiness UNKNOWN = notReady("health", UnknownReason.NOT_LOOKED_YET.word());

    public Readiness {
        reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
    }

    /** A cluster with one component that is not ready. */
    public static Readiness notReady(String component, String reason) {
        return new Readiness(new TreeMap<>(Map.of(component, reason)));
    }

    /** Extracts one cluster's readiness from a report. */
    public static Readiness of(HealthReport report, String cluster) {
        Collection<ComponentHealth> components =
                Aggregate.partOf(report, cluster).values();
        SortedMap<String, String> reasons = new TreeMap<>();
        for (ComponentHealth component : components) {
            if (!component.status().healthy()) {
                reasons.put(
                        component.name(),
                        Objects.requireNonNullElse(
                                component.reason(), component.status().word()));
            }
        }
        if (reasons.isEmpty()) {
            return components.isEmpty() ? UNKNOWN : READY;
        }
        return new Readiness(reasons);
    }

    public boolean ready() {
        return reasons.isEmpty();
    }
}
