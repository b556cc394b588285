package io.quorumwatch.restart;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.Service;
import org.jspecify.annotations.Nullable;

/** What a step can say of a DCS. In a fleet, restart advice also knows one that other agents watch, so that raises no doubt here. */
public record WatchedDcs(HealthReport report) implements DcsHealth {

    @Override
    public @Nullable String doubt(String cluster) {
        return Aggregate.partOf(report, cluster).isEmpty()
                ? null
                : DcsHealth.in(report).doubt(cluster);
    }

    @Override
    public boolean isDown(String cluster) {
        ComponentHealth service = report.components().get(cluster + "/service");
        return service != null && Service.isFailure(service.reason());
    }
}
