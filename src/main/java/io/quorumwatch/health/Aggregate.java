package io.quorumwatch.health;

import io.quorumwatch.bus.ChunkedMap;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How many components become one status: the worst counts, but one that is not critical counts as {@code affected} at most. */
public final class Aggregate {

    private Aggregate() {}

    /** The report over these components; {@code not_ready} when there are none. */
    public static HealthReport of(
            SortedMap<String, ComponentHealth> components, Instant generatedAt, Map<String, Object> details) {
        if (components.isEmpty()) {
            Map<String, Object> why = new TreeMap<>(details);
            why.put("reason", "no-components");
            return new HealthReport(HealthStatus.NOT_READY, generatedAt, List.of(), why, components);
        }
        return of(components, components.values(), generatedAt, details);
    }

    /** The same, where {@code impaired} includes every component that is not ready, by name. */
    public static HealthReport of(
            SortedMap<String, ComponentHealth> components,
            Collection<ComponentHealth> impaired,
            Instant generatedAt,
            Map<String, Object> details) {
        HealthStatus worst = HealthStatus.READY;
        List<String> causes = new ArrayList<>();
        for (ComponentHealth component : impaired) {
            HealthStatus weight = weight(component);
            if (weight.compareTo(worst) > 0) {
                worst = weight;
                causes.clear();
            }
            if (weight == worst && worst != HealthStatus.READY) {
                causes.add(component.name());
            }
        }
        return new HealthReport(worst, generatedAt, causes, details, components);
    }

    /**
     * The components that came, went, or changed their status, reason or severity between two reports, by name. Between an agent's own
     * reports, this reads only the components that were replaced.
     */
    public static List<String> changedComponents(HealthReport before, HealthReport after) {
        Collection<String> names = ChunkedMap.replacedKeys(before.components(), after.components());
        if (names == null) {
            names = new TreeSet<>(before.components().keySet());
            names.addAll(after.components().keySet());
        }
        return names.stream()
                .filter(name -> differs(
                        before.components().get(name), after.components().get(name)))
                .toList();
    }

    /** The clusters of the {@link #changedComponents}, among them the agent under its reserved name. */
    public static Set<String> changedClusters(HealthReport before, HealthReport after) {
        return changedComponents(before, after).stream()
                .map(Aggregate::clusterOf)
                .collect(Collectors.toSet());
    }

    static boolean differs(@Nullable ComponentHealth one, @Nullable ComponentHealth other) {
        return one == null
                || other == null
                || one.status() != other.status()
                || !Objects.equals(one.reason(), other.reason())
                || !Objects.equals(
                        one.details().get("severity"), other.details().get("severity"));
    }

    static String clusterOf(String component) {
        return component.substring(0, component.indexOf('/'));
    }

    /** The components of one cluster, or of the agent; empty when the report knows none. */
    public static SortedMap<String, ComponentHealth> partOf(HealthReport report, String cluster) {
        // '0' is the character after '/', so this is every name that begins with the cluster's and a slash.
        return report.components().subMap(cluster + "/", cluster + "0");
    }

    /** The report's details, with the open incidents of this cluster alone. */
    public static Map<String, Object> detailsOf(HealthReport report, String cluster) {
        Map<String, Object> details = new TreeMap<>(report.details());
        if (details.get("incidents") instanceof List<?> incidents) {
            List<?> own = incidents.stream()
                    .filter(incident -> incident instanceof Map<?, ?> told && cluster.equals(told.get("watched")))
                    .toList();
            if (own.isEmpty()) {
                details.remove("incidents");
            } else {
                details.put("incidents", own);
            }
        }
        return details;
    }

    private static HealthStatus weight(ComponentHealth component) {
        return component.critical() ? component.status() : atMostAffected(component.status());
    }

    /** The status, as something may show it that must not take anything out. */
    static HealthStatus atMostAffected(HealthStatus status) {
        return status.healthy() ? status : HealthStatus.AFFECTED;
    }
}
