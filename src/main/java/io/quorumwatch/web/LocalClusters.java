package io.quorumwatch.web;

import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/** Serves the details of the clusters that this agent watches, to HTTP clients and to other agents. */
final class LocalClusters {

    private final Vertx vertx;
    private final WebSources sources;
    private final AgentClock clock;
    private final ClusterDirectory directory;
    private final DetailRoutes details;
    private final MemberAdvice advice;
    private final RestartRoute restarts;
    private final RecoveryRoute recovery;

    LocalClusters(Vertx vertx, WebSources sources, AgentClock clock) {
        this.vertx = vertx;
        this.sources = sources;
        this.clock = clock;
        directory = new ClusterDirectory(sources);
        details = new DetailRoutes(sources.details());
        advice = new MemberAdvice(sources);
        restarts = new RestartRoute(vertx, sources, clock);
        recovery = new RecoveryRoute(vertx, sources, clock);
    }

    /** Fails if this agent does not watch the cluster. */
    Future<Answer> get(ClusterRequest request) {
        ClusterSnapshot cluster = sources.clusters().cluster(request.cluster());
        if (cluster == null) {
            return Future.failedFuture("this agent does not watch the cluster");
        }
        return switch (request.part()) {
            case STATE -> ok(request, () -> state(cluster, request.query().contains("advice")));
            case ROUNDS -> ok(request, () -> ClusterJson.history(cluster));
            case CHARTS -> ok(request, () -> ChartsJson.of(sources.history(), cluster, clock.wall()));
            case MESSAGES -> ApiWorker.of(vertx).build(() -> details.messages(cluster, request.query()));
            case COMPONENTS -> ApiWorker.of(vertx).build(() -> details.components(cluster, request.query()));
            case RECOVERY -> recovery.respond(request);
            // A cluster that is handed over during the check must not be reported as unknown.
            case RESTART_ADVICE, RESERVATION ->
                restarts.respond(request)
                        .expecting(response ->
                                sources.fleet() == null || sources.clusters().cluster(request.cluster()) != null);
        };
    }

    private Map<String, Object> state(ClusterSnapshot cluster, boolean withAdvice) {
        Instant now = clock.wall();
        Map<String, Object> json = ClusterJson.whole(cluster, directory.entry(cluster, now), directory.stores(), now);
        if (withAdvice) {
            json.put("advice", advice.ofAll(cluster, now));
        }
        return json;
    }

    private Future<Answer> ok(ClusterRequest request, Supplier<Map<String, Object>> body) {
        return ApiWorker.of(vertx).build(() -> Answer.json(200, body.get(), request.pretty()));
    }
}
