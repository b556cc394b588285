package io.quorumwatch.restart;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.Aggregate;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The health of the watched clusters that others use as their distributed configuration store (DCS). */
@FunctionalInterface
public interface DcsHealth {

    /** Nothing is known of other clusters, so a restart that needs a DCS is refused. */
    DcsHealth UNKNOWN = cluster -> "its health is unknown";

    /** Why the cluster is not known to serve; null if it serves. */
    @Nullable
    String doubt(String cluster);

    /** Whether the cluster is proven not to serve, which is more than a doubt. */
    default boolean isDown(String cluster) {
        return false;
    }

    /** The cluster that this one names as its DCS; null if it names none. */
    static @Nullable String nameIn(WatchPlan plan) {
        return plan.cluster().parameters().values().get("dcs") instanceof String name ? name : null;
    }

    /** Reads the components of the cluster, which do not depend on whether it is critical. A cluster without any is unknown. */
    static DcsHealth in(HealthReport report) {
        return cluster -> {
            Map<String, ComponentHealth> components = Aggregate.partOf(report, cluster);
            String reasons = components.values().stream()
                    .filter(component -> !component.status().healthy())
                    .map(component -> Objects.requireNonNullElse(component.reason(), "not ready"))
                    .distinct()
                    .collect(Collectors.joining(", "));
            return components.isEmpty() ? UNKNOWN.doubt(cluster) : reasons.isEmpty() ? null : reasons;
        };
    }
}
