package io.quorumwatch.fleet;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one agent replicates about one cluster.
 *
 * @param spec null if the agent does not have the cluster configured
 * @param opinion null if it does not watch the cluster
 * @param incident the latest incident that it knows, open or resolved
 * @param receipts the times of the latest delivered incident changes, by receiver
 * @param unconfirmed the open incident of an agent that is joining, which the fleet may have resolved meanwhile
 */
record ClusterEntry(
        @Nullable ClusterSpec spec,
        @Nullable Opinion opinion,
        @Nullable SharedIncident incident,
        Map<String, List<Instant>> receipts,
        @Nullable SharedIncident unconfirmed) {

    static final ClusterEntry EMPTY = new ClusterEntry(null, null, null, Map.of(), null);
}
