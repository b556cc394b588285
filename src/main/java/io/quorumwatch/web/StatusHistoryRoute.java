package io.quorumwatch.web;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.health.history.History;
import io.quorumwatch.health.history.StatusHistory;
import io.quorumwatch.time.AgentClock;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.time.Duration;

/** {@code /api/v1/history}: the 24-hour status strips and the availability of all clusters in one response. */
record StatusHistoryRoute(History history, AgentClock clock) implements RouteSet {

    @Override
    public void mount(Router router) {
        RouteSet.read(router, "/api/v1/history", request -> Answer.fromWorker(request, this::body));
    }

    private JsonObject body() {
        StatusHistory.Day day = history.status().day(clock.wall());
        return new JsonObject()
                .put("from", JsonForm.time(day.from()))
                .put("step_seconds", StatusHistory.STEP_SECONDS)
                .put("clusters", day.strips().stream().map(this::json).toList());
    }

    private JsonObject json(StatusHistory.Strip strip) {
        return new JsonObject()
                .put("name", strip.cluster())
                .put("intervals", strip.intervals())
                .put("ready_seconds", strip.readySeconds())
                .put("affected_seconds", strip.affectedSeconds())
                .put("not_ready_seconds", strip.notReadySeconds())
                .put(
                        "availability",
                        JsonObject.of("24h", uptime(strip.cluster(), 1), "30d", uptime(strip.cluster(), 30)));
    }

    private JsonObject uptime(String cluster, int days) {
        StatusHistory.Uptime uptime = history.status().uptime(cluster, Duration.ofDays(days), clock.wall());
        return new JsonObject()
                .put("serving_seconds", uptime.servingSeconds())
                .put("down_seconds", uptime.downSeconds())
                .put("unseen_seconds", uptime.unseenSeconds());
    }
}
