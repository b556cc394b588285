package io.quorumwatch.restart;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.Service;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The health of stores as a report has it. */
record ReportedDcs(HealthReport report) implements DcsHealth {

    @Override
    public @Nullable String doubt(String cluster) {
        Map<String, ComponentHealth> components = Aggregate.partOf(report, cluster);
        String reasons = components.values().stream()
                .filter(component -> !component.status().healthy())
                .map(component -> Objects.requireNonNullElse(component.reason(), "not ready"))
                .distinct()
                .collect(Collectors.joining(", "));
        return components.isEmpty() ? UNKNOWN.doubt(cluster) : reasons.isEmpty() ? null : reasons;
    }

    @Override
    public boolean isDown(String cluster) {
        ComponentHealth service = report.components().get(cluster + "/service");
        return service != null && Service.isFailure(service.reason());
    }
}
