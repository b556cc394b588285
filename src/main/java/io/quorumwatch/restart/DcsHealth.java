package io.quorumwatch.restart;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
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

    /** Whether this cluster names a store that {@linkplain #isDown is down}. */
    default boolean isStoreDown(WatchPlan dependent) {
        String store = Stores.of(dependent);
        return store != null && isDown(store);
    }

    /** Reads the components of the cluster, which do not depend on whether it is critical. A cluster without any is unknown. */
    static DcsHealth in(HealthReport report) {
        return new ReportedDcs(report);
    }
}
