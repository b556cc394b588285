package io.quorumwatch.health.history;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.config.ClusterConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** A health status that tells a fault from a lack of data. When components differ, the later constant applies. */
enum ObservedStatus {
    READY,
    UNKNOWN,
    AFFECTED,
    NOT_READY;

    /** Without a firing condition, a status counts once it has lasted this long. Every cluster is briefly not ready when an agent starts. */
    private static final Duration WARM_UP = Duration.ofSeconds(15);

    /** The status of each cluster in a report. */
    static Map<String, ObservedStatus> ofClusters(HealthReport report) {
        Map<String, ObservedStatus> clusters = new HashMap<>();
        report.components()
                .forEach((name, component) -> clusters.merge(
                        name.substring(0, name.indexOf('/')),
                        of(component, report.generatedAt()),
                        (a, b) -> a.compareTo(b) > 0 ? a : b));
        clusters.remove(ClusterConfig.AGENT);
        return clusters;
    }

    private static ObservedStatus of(ComponentHealth component, Instant now) {
        if (component.status() == HealthStatus.READY) {
            return READY;
        }
        boolean firing = component.details().containsKey("severity");
        boolean lasting = UnknownReason.STALE.word().equals(component.reason())
                || !now.isBefore(component.since().plus(WARM_UP));
        if (!firing && !lasting) {
            return UNKNOWN;
        }
        return component.status().healthy() || !component.critical() ? AFFECTED : NOT_READY;
    }
}
