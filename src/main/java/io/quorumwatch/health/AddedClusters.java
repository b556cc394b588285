package io.quorumwatch.health;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a change of the configured clusters from taking a working application out of service. While another cluster serves, a new one
 * makes the overall status at most {@code affected}, until it is first ready or for {@link #GRACE}. Its components keep their own status.
 * An agent that is configured without any cluster is ready. Pure and not thread-safe.
 */
final class AddedClusters {

    static final Duration GRACE = Duration.ofSeconds(15);

    /** When each new cluster was added, on the monotonic clock. */
    private final Map<String, Long> addedAtNanos = new HashMap<>();

    /** Null until the first configuration, whose clusters are not new. */
    private @Nullable Set<String> configured;

    /** A cluster that returns {@code inOutage} after a restart is not new. */
    void configure(Set<String> names, Set<String> inOutage, long nanos) {
        for (String name : names) {
            if (configured != null && !configured.contains(name) && !inOutage.contains(name)) {
                addedAtNanos.put(name, nanos);
            }
        }
        addedAtNanos.keySet().retainAll(names);
        configured = Set.copyOf(names);
    }

    /** Returns the report with the overall status that applies now. */
    HealthReport apply(HealthReport report, long nanos) {
        if (configured != null && configured.isEmpty() && HealthState.hasNoClusters(report)) {
            Map<String, Object> details = new HashMap<>(report.details());
            details.remove("reason");
            return Aggregate.of(report.components(), report.generatedAt(), details);
        }
        addedAtNanos
                .entrySet()
                .removeIf(added -> nanos - added.getValue() >= GRACE.toNanos() || isReady(report, added.getKey()));
        if (addedAtNanos.isEmpty() || report.status().healthy() || !anyOtherServes(report)) {
            return report;
        }
        List<ComponentHealth> impaired = report.components().values().stream()
                .filter(component -> component.status() != HealthStatus.READY)
                .map(component -> isNew(component) ? notCritical(component) : component)
                .toList();
        return Aggregate.of(report.components(), impaired, report.generatedAt(), report.details());
    }

    private static boolean isReady(HealthReport report, String cluster) {
        Collection<ComponentHealth> components =
                Aggregate.partOf(report, cluster).values();
        return !components.isEmpty()
                && components.stream().allMatch(component -> component.status().healthy());
    }

    private boolean anyOtherServes(HealthReport report) {
        return configured != null
                && configured.stream().anyMatch(name -> !addedAtNanos.containsKey(name) && isReady(report, name));
    }

    private boolean isNew(ComponentHealth component) {
        return addedAtNanos.containsKey(Aggregate.clusterOf(component.name()));
    }

    private static ComponentHealth notCritical(ComponentHealth component) {
        return new ComponentHealth(
                component.name(),
                component.status(),
                component.reason(),
                component.since(),
                component.judgedAt(),
                false,
                component.details());
    }
}
