package io.quorumwatch.web;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.ReservationRequest;
import io.quorumwatch.maintenance.Reservations;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/** Reserves and releases the restart of a member. The agent that watches the cluster decides on a reservation. */
final class ReservationRoutes implements RouteSet {

    /** Longer than {@link OwnerClient} waits, and shorter than the command line does. */
    private static final Duration TIMEOUT = Duration.ofSeconds(9);

    private final Reservations reservations;
    private final WriteRequests writes;
    private final Function<ClusterRequest, Future<Answer>> owner;
    private final ClusterDirectory directory;

    ReservationRoutes(WebSources sources, Function<ClusterRequest, Future<Answer>> owner, AgentClock clock) {
        this.owner = owner;
        reservations = sources.maintenance().reservations();
        directory = new ClusterDirectory(sources);
        writes = new WriteRequests(
                sources.maintenance(),
                clock,
                TIMEOUT,
                "{\"for\": \"5m\", \"holder\": \"deploy\"}",
                "repeat the request");
    }

    @Override
    public void mount(Router router) {
        String path = ClusterRequest.Part.RESERVATION.path;
        writes.postReservation(router, path, this::reserve);
        writes.deleteReservation(router, path, this::release);
    }

    private Future<Answer> reserve(RoutingContext request, JsonObject body) {
        ReservationRequest unused = ReservationRequest.parse(body);
        String cluster = request.pathParam("cluster");
        if (!directory.contains(cluster)) {
            return Future.succeededFuture(directory.missing());
        }
        MultiMap query = MultiMap.caseInsensitiveMultiMap()
                .add("member", request.pathParam("member"))
                .add(RestartRoute.RESERVE, PrivateJson.encode(body));
        return owner.apply(new ClusterRequest(cluster, ClusterRequest.Part.RESERVATION, query));
    }

    private Future<Answer> release(RoutingContext request) {
        String cluster = request.pathParam("cluster");
        String member = request.pathParam("member");
        if (!directory.contains(cluster)) {
            return Future.succeededFuture(directory.missing());
        }
        return reservations
                .release(cluster, member, request.queryParams().get("holder"))
                .map(result -> Answer.json(
                        200,
                        Map.of(
                                "cluster",
                                cluster,
                                "member",
                                member,
                                "released",
                                result.any(),
                                "unconfirmed_agents",
                                result.unconfirmedAgents()),
                        Answer.pretty(request)));
    }
}
