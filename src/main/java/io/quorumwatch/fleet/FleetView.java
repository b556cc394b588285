package io.quorumwatch.fleet;

import io.quorumwatch.bus.HealthStatus;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the fleet as one agent sees it. Agents whose state has expired are left out.
 *
 * @param joining whether this agent is still synchronizing after a start or a pause
 * @param problem why the fleet is incomplete, or null
 * @param agents the live agents, including this one, sorted by name
 * @param clusters every cluster that a live agent has configured
 */
public record FleetView(
        String self,
        int replicas,
        boolean joining,
        @Nullable String problem,
        List<Agent> agents,
        SortedMap<String, Cluster> clusters) {

    /** Returns the view of an agent that has not started yet. */
    public static FleetView initial(String self, int replicas) {
        return new FleetView(self, replicas, true, null, List.of(), Collections.emptySortedMap());
    }

    /**
     * A live agent.
     *
     * @param age the time since its last message
     * @param leaving whether it is handing over its clusters before it stops
     * @param configDifferences what it has configured differently: {@code fleet.replicas}, {@code notify}, {@code maintenance} or {@code clusters.NAME}
     */
    public record Agent(String name, String version, Duration age, boolean leaving, List<String> configDifferences) {}

    /**
     * A cluster.
     *
     * @param owners the agents that it is assigned to
     * @param notifier the agent that sends its notifications first
     * @param watchers the agents that watch it now, starting with the one whose health is shown; empty if its state is unknown
     */
    public record Cluster(String name, List<String> owners, String notifier, List<Watcher> watchers) {

        /** Whether ready watchers report different statuses. */
        public boolean disagreement() {
            return watchers.stream()
                            .filter(Watcher::ready)
                            .map(Watcher::status)
                            .distinct()
                            .count()
                    > 1;
        }
    }

    /**
     * One agent's opinion of a cluster.
     *
     * @param ready whether it has scraped and evaluated every member
     * @param cutOff whether it cannot reach members that another agent can
     * @param summary the cluster's entry in the HTTP API; must not be modified
     */
    public record Watcher(String agent, boolean ready, boolean cutOff, HealthStatus status, JsonObject summary) {}
}
