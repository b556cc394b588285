package io.quorumwatch.history;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.Service;
import java.util.Comparator;
import java.util.Set;

/** A health status that tells a fault from a lack of data. When components differ, the later constant applies. */
enum ObservedStatus {
    READY,
    AFFECTED,
    UNKNOWN,
    NOT_READY;

    /** These give status 503 although nothing is known to be wrong with the cluster. */
    private static final Set<String> UNSEEN =
            Set.of(UnknownReason.NOT_LOOKED_YET.word(), UnknownReason.STALE.word(), Condition.WATCHER_BLIND.key());

    /** The status of one cluster in a report. */
    static ObservedStatus of(HealthReport report, String cluster) {
        return Aggregate.partOf(report, cluster).values().stream()
                .map(ObservedStatus::of)
                .max(Comparator.naturalOrder())
                .orElse(UNKNOWN);
    }

    private static ObservedStatus of(ComponentHealth component) {
        if (component.status().healthy()) {
            // A watcher that has not run yet, such as that of backups, has found nothing wrong.
            boolean starting = UnknownReason.isStartup(String.valueOf(component.reason()));
            return component.status() == HealthStatus.READY || starting ? READY : AFFECTED;
        }
        return Service.isUnseen(component.reason()) || UNSEEN.contains(String.valueOf(component.reason()))
                ? UNKNOWN
                : NOT_READY;
    }
}
