package io.quorumwatch.web;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.history.RecordView;
import io.quorumwatch.history.RecordView.Outage;
import io.quorumwatch.history.RecordView.Period;
import io.quorumwatch.history.RecordView.Uptime;
import io.quorumwatch.history.StatusStrip;
import io.quorumwatch.history.StatusStrip.Scale;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What the clusters' records say: the status and availability of all in one response, and the outages of each. */
final class HistoryRoutes implements RouteSet {

    private final ClusterRecords records;
    private final IncidentBoard incidents;
    private final ClusterDirectory directory;
    private final AgentClock clock;

    HistoryRoutes(WebSources sources, AgentClock clock) {
        records = sources.history().records();
        incidents = sources.incidents();
        directory = new ClusterDirectory(sources);
        this.clock = clock;
    }

    @Override
    public void mount(Router router) {
        RouteSet.read(router, "/api/v1/history", request -> Answer.fromWorker(request, this::history));
        RouteSet.read(router, "/api/v1/clusters/:cluster/outages", this::respondWithOutages);
    }

    private JsonObject history() {
        Instant now = clock.wall();
        return new JsonObject()
                .put("from", JsonForm.time(Scale.DAY.from(now)))
                .put("step_seconds", Scale.DAY.step().toSeconds())
                .put("days_from", JsonForm.time(Scale.MONTH.from(now)))
                .put(
                        "clusters",
                        directory.names().stream()
                                .map(name -> history(name, records.view(name, now)))
                                .toList());
    }

    private static JsonObject history(String name, RecordView record) {
        StatusStrip day = StatusStrip.ofDay(record);
        JsonObject json = new JsonObject()
                .put("name", name)
                .put("intervals", day.intervals())
                .put("days", StatusStrip.ofMonth(record).intervals())
                .put("ready_seconds", seconds(day.ready()))
                .put("affected_seconds", seconds(day.affected()))
                .put("not_ready_seconds", seconds(day.notReady()))
                .put("availability", availability(record));
        record.periods().stream()
                .findFirst()
                .ifPresent(first -> json.put("observed_since", JsonForm.time(first.from())));
        return json;
    }

    private static JsonObject availability(RecordView record) {
        return JsonObject.of("24h", availability(record, 1), "30d", availability(record, 30));
    }

    private static JsonObject availability(RecordView record, int days) {
        Duration window = Duration.ofDays(days);
        Uptime uptime = record.uptime(record.until().minus(window), record.until());
        long down = seconds(uptime.down());
        long serving = Math.min(seconds(uptime.serving()), window.toSeconds() - down);
        return new JsonObject()
                .put("serving_seconds", serving)
                .put("down_seconds", down)
                .put("planned_down_seconds", seconds(uptime.planned()))
                .put("unseen_seconds", window.toSeconds() - serving - down);
    }

    private void respondWithOutages(RoutingContext request) {
        String cluster = request.pathParam("cluster");
        if (directory.contains(cluster)) {
            Answer.fromWorker(request, () -> outages(cluster));
        } else {
            directory.missing().to(request.request());
        }
    }

    private JsonObject outages(String cluster) {
        RecordView record = records.view(cluster, clock.wall());
        List<JsonObject> outages = new ArrayList<>();
        for (Outage outage : record.outages()) {
            JsonObject json =
                    JsonObject.of("from", JsonForm.time(outage.from())).mergeIn(json(outage));
            Optional.ofNullable(record.incidentOf(outage))
                    .or(() -> rememberedIncident(cluster, outage))
                    .ifPresent(id -> json.put("incident", id));
            outages.add(json);
        }
        Collections.reverse(outages);
        return new JsonObject()
                .put("cluster", cluster)
                .put("from", JsonForm.time(record.from()))
                .put("until", JsonForm.time(record.until()))
                .put("outages", outages)
                .put("availability", availability(record))
                .put(
                        "periods",
                        record.periods().stream().map(HistoryRoutes::json).toList());
    }

    /** The history of release 0.6.0 names no incidents. */
    private Optional<String> rememberedIncident(String cluster, Outage outage) {
        IncidentBoard.Picture known = incidents.picture();
        return Stream.concat(known.open().stream(), known.recent().stream())
                .filter(each -> each.watched().equals(cluster)
                        && RecordView.startOf(each).isBefore(outage.until())
                        && Objects.requireNonNullElse(each.resolvedAt(), Instant.MAX)
                                .isAfter(outage.from()))
                .min(Comparator.comparing(Incident::openedAt))
                .map(Incident::id);
    }

    /** Without its start, which has another name in a timeline. */
    static JsonObject json(Outage outage) {
        return new JsonObject()
                .put("until", JsonForm.time(outage.until()))
                .put("ongoing", outage.servingAt() == null)
                .put("down_seconds", seconds(outage.uptime().down()))
                .put("lower_bound", outage.lowerBound())
                .put("unseen_seconds", seconds(outage.uptime().unseen()))
                .put("planned_seconds", seconds(outage.uptime().planned()));
    }

    private static JsonObject json(Period period) {
        return new JsonObject()
                .put("from", JsonForm.time(period.from()))
                .put("until", JsonForm.time(period.until()))
                .put("state", period.state().name().toLowerCase(Locale.ROOT));
    }

    /** Rounded, as in messages. */
    static long seconds(Duration time) {
        return time.plusMillis(500).toSeconds();
    }
}
