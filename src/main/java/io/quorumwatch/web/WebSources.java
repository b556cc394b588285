package io.quorumwatch.web;

import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.history.History;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.source.logs.LogIntake;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the face shows.
 *
 * @param health the present report
 * @param clusters the present snapshots of the clusters
 * @param incidents the present incidents
 * @param metrics answers {@code /metrics}
 * @param logs takes in logs that are pushed
 * @param more paths of others, such as the faults of a demo
 * @param fleet null unless the agent is part of a fleet
 */
public record WebSources(
        HealthSnapshot health,
        ClusterSnapshots clusters,
        IncidentBoard incidents,
        Handler<RoutingContext> metrics,
        LogIntake logs,
        List<RouteSet> more,
        DetailBoard details,
        History history,
        MaintenanceManager maintenance,
        @Nullable FleetSources fleet) {

    public WebSources {
        more = List.copyOf(more);
    }
}
