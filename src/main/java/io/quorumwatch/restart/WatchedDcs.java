package io.quorumwatch.restart;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.health.Aggregate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a step can say of a DCS. In a fleet, restart advice also knows one that other agents watch, so that raises no doubt here.
 *
 * @param incidents each cluster's open incident, whichever agent watches it
 */
public record WatchedDcs(HealthReport report, Function<String, @Nullable Incident> incidents) implements DcsHealth {

    public WatchedDcs(HealthReport report) {
        this(report, cluster -> null);
    }

    @Override
    public @Nullable String doubt(String cluster) {
        return Aggregate.partOf(report, cluster).isEmpty()
                ? null
                : DcsHealth.in(report).doubt(cluster);
    }

    @Override
    public boolean isDown(String cluster) {
        Incident shared = incidents.apply(cluster);
        Impact impact = shared == null ? null : shared.impact();
        return DcsHealth.in(report).isDown(cluster)
                || (impact != null && impact.service() == Impact.Service.NOT_SERVING);
    }
}
