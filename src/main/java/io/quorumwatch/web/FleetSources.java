package io.quorumwatch.web;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.fleet.transport.FleetTransport;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What the HTTP server needs to respond for a whole fleet. The suppliers may be called from any thread.
 *
 * @param plans all clusters that are configured on this agent, including those that it does not watch
 */
public record FleetSources(FleetTransport transport, Supplier<FleetView> view, Supplier<Map<String, WatchPlan>> plans) {

    /** The live agents that watch the cluster, starting with the one whose health is shown. */
    public List<FleetView.Watcher> watchers(String cluster) {
        FleetView.Cluster known = view.get().clusters().get(cluster);
        return known == null ? List.of() : known.watchers();
    }
}
