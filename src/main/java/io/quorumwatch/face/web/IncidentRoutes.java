package io.quorumwatch.face.web;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.desk.blindspot.BlindSpot;
import io.quorumwatch.desk.blindspot.BlindSpots;
import io.quorumwatch.desk.health.ClusterSnapshot;
import io.quorumwatch.desk.health.ClusterSnapshots;
import io.quorumwatch.desk.incident.IncidentBoard;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code /api/v1/incidents} and {@code /api/v1/blind-spots}: what is wrong and why, and what cannot be judged. */
final class IncidentRoutes implements Routes {

    private final IncidentBoard board;
    private final ClusterSnapshots snapshots;

    IncidentRoutes(IncidentBoard board, ClusterSnapshots snapshots) {
        this.board = board;
        this.snapshots = snapshots;
    }

    @Override
    public void mount(Router router) {
        Routes.read(router, "/api/v1/incidents", request -> all(request).to(request.request()));
        Routes.read(router, "/api/v1/incidents/:id", request -> one(request).to(request.request()));
        Routes.read(
                router, "/api/v1/blind-spots", request -> blindSpots(request).to(request.request()));
    }

    private Answer all(RoutingContext request) {
        IncidentBoard.Picture picture = board.picture();
        List<Object> incidents = new ArrayList<>();
        Stream.concat(picture.open().stream(), picture.recent().stream())
                .forEach(incident -> incidents.add(withSummaries(incident)));
        return Answer.json(200, Map.of("incidents", incidents), Answer.pretty(request));
    }

    private Answer one(RoutingContext request) {
        Incident incident = board.picture().find(request.pathParam("id"));
        return incident == null
                ? Answer.refusal(404, "incident not found", "GET /api/v1/incidents lists open and recent incidents")
                : Answer.json(200, withSummaries(incident), Answer.pretty(request));
    }

    /** Adds each condition's summary, which depends on the cluster's profile and thresholds. */
    private Map<String, Object> withSummaries(Incident incident) {
        ClusterSnapshot cluster = snapshots.all().get(incident.watched());
        Map<String, Object> json = new TreeMap<>(JsonForm.of(incident));
        if (cluster != null) {
            JsonArray findings = new JsonObject(json).getJsonArray("findings");
            List<Object> described = new ArrayList<>();
            for (int i = 0; i < findings.size(); i++) {
                JsonObject finding = findings.getJsonObject(i).copy();
                described.add(finding.put(
                        "summary",
                        cluster.state()
                                .plan()
                                .text()
                                .summary(finding.getString("condition"), finding.getString("subject"))));
            }
            json.put("findings", described);
        }
        return json;
    }

    private Answer blindSpots(RoutingContext request) {
        List<Object> spots = new ArrayList<>();
        for (ClusterSnapshot cluster : snapshots.all().values()) {
            Map<String, Signals> signals = new HashMap<>();
            cluster.members().forEach((name, member) -> signals.put(name, member.signals()));
            BlindSpots.ofVerdicts(cluster.state().plan(), cluster.verdicts(), signals)
                    .forEach(spot -> spots.add(json(spot)));
        }
        board.picture().blindSpots().forEach(spot -> spots.add(json(spot)));
        return Answer.json(200, Map.of("blind_spots", spots), Answer.pretty(request));
    }

    @SuppressWarnings("NullAway")
    private static Map<String, Object> json(BlindSpot spot) {
        Map<String, Object> json = new HashMap<>();
        json.put("watched", spot.watched());
        json.put("member", spot.member());
        json.put("conditions", spot.conditions());
        json.put("condition", spot.conditions().get(0));
        json.put("reason", spot.reason());
        json.put("remedy", spot.remedy());
        return new TreeMap<>(json);
    }
}
