package io.quorumwatch.face.web;

import io.quorumwatch.desk.health.ClusterSnapshot;
import io.quorumwatch.desk.health.ClusterSnapshots;
import io.quorumwatch.desk.health.HealthSnapshot;
import io.quorumwatch.time.AgentClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;

/** {@code /api/v1/clusters}: what was seen last of each cluster, and whether a member may be restarted. */
final class ClusterRoutes implements Routes {

    private final ClusterSnapshots snapshots;
    private final HealthSnapshot health;
    private final AgentClock clock;

    ClusterRoutes(ClusterSnapshots snapshots, HealthSnapshot health, AgentClock clock) {
        this.snapshots = snapshots;
        this.health = health;
        this.clock = clock;
    }

    @Override
    public void mount(Router router) {
        RestartRoute restarts = new RestartRoute(snapshots, clock);
        Routes.read(
                router,
                "/api/v1/clusters",
                request -> Answer.whenThere(all(request.vertx(), Answer.pretty(request)), request));
        Routes.read(
                router,
                "/api/v1/clusters/:cluster",
                request -> answer(
                        request,
                        cluster ->
                                Answer.json(200, ClusterJson.whole(cluster, health.report()), Answer.pretty(request))));
        Routes.read(
                router,
                "/api/v1/clusters/:cluster/rounds",
                request -> answer(
                        request, cluster -> Answer.json(200, ClusterJson.history(cluster), Answer.pretty(request))));
        Routes.read(
                router,
                "/api/v1/clusters/:cluster/safe-to-restart",
                request -> Answer.whenThere(restarts.respond(request), request));
    }

    /** There may be thousands of clusters, so this is written on a worker. */
    private Future<Answer> all(Vertx vertx, boolean pretty) {
        return vertx.executeBlocking(
                () -> Answer.json(
                        200, ClusterJson.all(snapshots.all().values(), health.report(), clock.wall()), pretty),
                false);
    }

    static Answer unknownCluster() {
        return Answer.refusal(404, "unknown cluster", "GET /api/v1/clusters lists the watched clusters");
    }

    private void answer(RoutingContext request, Function<ClusterSnapshot, Answer> answering) {
        ClusterSnapshot cluster = snapshots.cluster(request.pathParam("cluster"));
        Answer answer = cluster == null ? unknownCluster() : answering.apply(cluster);
        answer.to(request.request());
    }
}
