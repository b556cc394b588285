package io.quorumwatch.web;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/** The route that a backup job calls after each success. */
public final class BackupRoute implements RouteSet {

    private static final Duration TIMEOUT = Duration.ofSeconds(9);

    private final WriteRequests writes;
    private final Function<String, Future<Boolean>> report;

    /** The {@code report} function records a backup of a cluster, and returns false if that cluster expects no reports. */
    public BackupRoute(MaintenanceManager tokens, Function<String, Future<Boolean>> report, AgentClock clock) {
        this.report = report;
        writes = new WriteRequests(tokens, clock, TIMEOUT, "no body", "repeat the request");
    }

    @Override
    public void mount(Router router) {
        writes.withoutBody(router.post("/api/v1/clusters/:cluster/backup"), this::record);
    }

    private Future<Answer> record(RoutingContext request) {
        String cluster = request.pathParam("cluster");
        return report.apply(cluster)
                .map(expected -> expected
                        ? Answer.json(200, Map.of("cluster", cluster, "recorded", true), Answer.pretty(request))
                        : Answer.refusal(
                                404,
                                "no cluster of this name expects backup reports",
                                "give the cluster backup.max-age without backup.files, and reload"))
                .otherwise(failure -> Answer.refusal(
                        503,
                        "the report counts, but would not survive a restart",
                        "see state_file_not_saved in the agent's log"));
    }
}
