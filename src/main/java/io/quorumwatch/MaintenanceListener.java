package io.quorumwatch;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.incident.IncidentTracker;
import io.quorumwatch.maintenance.MaintenanceSchedule;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Passes maintenance windows to incident tracking, and reports storage faults as the health component {@code agent/maintenance}. */
final class MaintenanceListener implements Function<MaintenanceSchedule, Future<Void>> {

    private static final String COMPONENT = "maintenance";

    private final IncidentTracker incidents;
    private final HealthAggregator health;
    private List<String> reported = List.of();

    MaintenanceListener(IncidentTracker incidents, HealthAggregator health) {
        this.incidents = incidents;
        this.health = health;
    }

    @Override
    public Future<Void> apply(MaintenanceSchedule schedule) {
        if (!schedule.problems().equals(reported)) {
            reported = schedule.problems();
            if (reported.isEmpty()) {
                health.note(COMPONENT, HealthStatus.READY, null, Map.of());
            } else {
                health.note(
                        COMPONENT,
                        HealthStatus.AFFECTED,
                        "maintenance-storage-failed",
                        Map.of("error", String.join("; ", reported)));
            }
        }
        return incidents.useWindows(
                schedule.windows().stream().map(window -> window.scope()).toList());
    }
}
