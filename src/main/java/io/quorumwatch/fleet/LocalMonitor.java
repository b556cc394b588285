package io.quorumwatch.fleet;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rest of the agent, as the fleet uses it. Called on the coordinator's context, on which futures must also complete. */
public interface LocalMonitor {

    /** Returns null if the cluster is not watched. Changes must be reported to {@link FleetCoordinator#onLocalChange}. */
    @Nullable
    Observation observe(String cluster);

    /** The time of the latest local health report. Observations are current only while it keeps changing. */
    Instant reportedAt();

    /**
     * Watches exactly these clusters.
     *
     * @param seeds clusters that must start from this state, even if they are watched already
     */
    Future<Void> watch(Set<String> clusters, List<ClusterMemory> seeds);

    /** Publishes a change of a shared incident to the agent's own subscribers. */
    void publish(Incident incident);

    /** Stores the verdicts from which to continue after a restart. */
    void persist(ClusterMemory memory);

    /** Whether the host may still add the clusters that it had before a restart. */
    default boolean awaitsClusters() {
        return false;
    }
}
