package io.quorumwatch.web;

import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.maintenance.MaintenanceSchedule;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;

/** Lists, adds and ends maintenance windows. */
final class MaintenanceRoutes implements RouteSet {

    private static final String PATH = "/api/v1/maintenance";
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(4);

    private final MaintenanceManager manager;
    private final IncidentBoard incidents;
    private final AgentClock clock;
    private final WriteRequests writes;

    MaintenanceRoutes(MaintenanceManager manager, IncidentBoard incidents, AgentClock clock) {
        this.incidents = incidents;
        this.manager = manager;
        this.clock = clock;
        writes = new WriteRequests(
                manager,
                clock,
                WRITE_TIMEOUT,
                "{\"clusters\": [\"kv\"], \"for\": \"2h\"}",
                "list the windows before you retry");
    }

    @Override
    public void mount(Router router) {
        router.get(PATH).method(HttpMethod.HEAD).handler(this::list);
        writes.post(router, PATH, this::add);
        writes.delete(router, PATH + "/:id", this::end);
    }

    private void list(RoutingContext request) {
        Instant now = clock.wall();
        MaintenanceSchedule schedule = manager.schedule();
        response(
                        request,
                        200,
                        new JsonObject()
                                .put("windows", new WindowJson(schedule, incidents, now).all())
                                .put(
                                        "reservations",
                                        new ReservationJson(
                                                        manager.reservations().active(now))
                                                .all())
                                .put("writable", manager.tokenFile() != null)
                                .put("problems", schedule.problems()))
                .to(request.request());
    }

    private Future<Answer> add(RoutingContext request, JsonObject body) {
        return manager.add(body, request.request().getHeader("Idempotency-Key"))
                .map(added -> response(
                        request,
                        201,
                        new WindowJson(manager.schedule(), incidents, clock.wall())
                                .of(added.window())
                                .put("unconfirmed_agents", added.unconfirmedAgents())));
    }

    private Future<Answer> end(RoutingContext request) {
        String id = request.pathParam("id");
        return manager.end(id)
                .map(unconfirmed -> response(
                        request, 200, JsonObject.of("id", id, "state", "ended", "unconfirmed_agents", unconfirmed)));
    }

    private static Answer response(RoutingContext request, int status, JsonObject body) {
        return Answer.json(status, body.getMap(), Answer.pretty(request));
    }
}
