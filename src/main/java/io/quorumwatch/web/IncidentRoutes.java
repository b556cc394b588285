package io.quorumwatch.web;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** {@code /api/v1/incidents} and {@code /api/v1/blind-spots}: what is wrong and why, and what cannot be judged. */
final class IncidentRoutes implements RouteSet {

    private final WebSources sources;
    private final ClusterDirectory directory;
    private final AgentClock clock;

    IncidentRoutes(WebSources sources, AgentClock clock) {
        this.clock = clock;
        this.sources = sources;
        directory = new ClusterDirectory(sources);
    }

    @Override
    public void mount(Router router) {
        RouteSet.read(router, "/api/v1/incidents", request -> {
            List<String> clusters = request.queryParam("cluster");
            Answer.fromWorker(request, () -> list(clusters));
        });
        RouteSet.read(router, "/api/v1/incidents/:id", request -> {
            String id = request.pathParam("id");
            boolean pretty = Answer.pretty(request);
            ApiWorker.respond(request, () -> one(id, pretty));
        });
        RouteSet.read(
                router,
                "/api/v1/blind-spots",
                request -> Answer.fromWorker(request, () -> JsonObject.of("blind_spots", directory.blindSpots())));
    }

    /** Lists those of all clusters if none is named. */
    private JsonObject list(List<String> clusters) {
        IncidentBoard.Picture picture = sources.incidents().picture();
        return JsonObject.of(
                "incidents",
                Stream.concat(picture.open().stream(), picture.recent().stream())
                        .filter(incident -> clusters.isEmpty() || clusters.contains(incident.watched()))
                        .map(this::json)
                        .toList());
    }

    private Answer one(String id, boolean pretty) {
        IncidentBoard.Picture picture = sources.incidents().picture();
        Incident incident = picture.find(id);
        if (incident == null && sources.fleet() != null) {
            incident = SupersededIncidents.find(picture, id);
        }
        return incident == null
                ? Answer.refusal(404, "incident not found", "GET /api/v1/incidents lists open and recent incidents")
                : Answer.json(
                        200, json(incident).put("timeline", timeline(incident)).getMap(), pretty);
    }

    private List<JsonObject> timeline(Incident incident) {
        WatchPlan plan = directory.plan(incident.watched());
        return IncidentTimeline.of(
                incident,
                sources.history().records().view(incident, clock.wall()),
                sources.incidents().activity().eventsOf(incident.id()),
                plan == null ? Duration.ZERO : plan.terms().pollEvery());
    }

    private JsonObject json(Incident incident) {
        JsonObject json = IncidentJson.full(
                        incident,
                        directory.plan(incident.watched()),
                        directory.status(incident.watched(), clock.wall()),
                        sources.incidents().activity())
                .mergeIn(IncidentJson.activity(incident, sources.incidents().activity()));
        return incident.resolved()
                ? json
                : json.mergeIn(DeliveryJson.waiting(sources, incident.watched(), clock.wall()));
    }
}
