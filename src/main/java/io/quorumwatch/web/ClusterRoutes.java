package io.quorumwatch.web;

import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;

/** {@code /api/v1/clusters}: what was seen last of each cluster, and whether a member may be restarted. */
final class ClusterRoutes implements RouteSet {

    private final ClusterDirectory directory;
    private final Function<ClusterRequest, Future<Answer>> details;
    private final ReservationRoutes reservations;
    private final HostRoutes hosts;
    private final AgentClock clock;

    ClusterRoutes(Vertx vertx, WebSources sources, AgentClock clock) {
        this.clock = clock;
        directory = new ClusterDirectory(sources);
        details = owner(vertx, sources, clock);
        reservations = new ReservationRoutes(sources, details, clock);
        hosts = new HostRoutes(vertx, sources, clock);
    }

    /** Routes a request to an agent that watches the cluster. */
    static Function<ClusterRequest, Future<Answer>> owner(Vertx vertx, WebSources sources, AgentClock clock) {
        LocalClusters local = new LocalClusters(vertx, sources, clock);
        FleetSources fleet = sources.fleet();
        return fleet == null ? local::get : new OwnerClient(fleet, local, clock)::get;
    }

    @Override
    public void mount(Router router) {
        RouteSet.read(
                router,
                "/api/v1/clusters",
                request -> Answer.fromWorker(request, () -> directory.overview(clock.wall())));
        for (ClusterRequest.Part part : ClusterRequest.Part.values()) {
            if (part != ClusterRequest.Part.RESERVATION) {
                RouteSet.read(router, part.path, request -> respond(request, part));
            }
        }
        reservations.mount(router);
        hosts.mount(router);
    }

    static Answer unknownCluster() {
        return Answer.unknown("cluster", "GET /api/v1/clusters lists the watched clusters");
    }

    private void respond(RoutingContext request, ClusterRequest.Part part) {
        String cluster = request.pathParam("cluster");
        if (directory.contains(cluster)) {
            Answer.whenThere(details.apply(new ClusterRequest(cluster, part, request.queryParams())), request);
        } else {
            directory.missing().to(request.request());
        }
    }
}
