package io.quorumwatch.web;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.incident.diagnosis.PlannedWork;
import io.quorumwatch.maintenance.MaintenanceSchedule;
import io.quorumwatch.maintenance.Window;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;

/** Maintenance windows as the API shows them, each with the clusters in which an unplanned outage suspends it. */
final class WindowJson {

    private final MaintenanceSchedule schedule;
    private final Instant now;
    private final List<String> suspended;

    WindowJson(MaintenanceSchedule schedule, IncidentBoard incidents, Instant now) {
        this.schedule = schedule;
        this.now = now;
        suspended = incidents.picture().open().stream()
                .filter(incident -> incident.conditions().stream().anyMatch(PlannedWork::isSuspendedBy))
                .map(Incident::watched)
                .sorted()
                .toList();
    }

    List<JsonObject> all() {
        return schedule.open(now).map(this::of).toList();
    }

    List<JsonObject> ofCluster(String cluster) {
        return schedule.open(cluster, now).map(this::of).toList();
    }

    JsonObject of(Window window) {
        List<String> clusters = suspended.stream()
                .filter(cluster -> window.scope().hasBegun(now)
                        && schedule.open(cluster, now).anyMatch(window::equals))
                .toList();
        JsonObject json = window.describe(now);
        return clusters.isEmpty() ? json : json.put("suspended_in", clusters);
    }
}
