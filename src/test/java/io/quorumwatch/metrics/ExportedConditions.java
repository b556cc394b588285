package io.quorumwatch.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The series of {@code quorumwatch_condition_firing} for one cluster, from the real ledger. */
public final class ExportedConditions {

    private final MetricsLedger ledger;

    public ExportedConditions(WatchPlan plan, ClusterSnapshots snapshots) {
        ledger = new MetricsLedger("0", "test", Instant.EPOCH, snapshots);
        Set<String> keys = plan.enabled().stream().map(ConditionSpec::key).collect(Collectors.toSet());
        ledger.expect(List.of(MeteredCluster.of(plan.cluster(), Set.of(), keys)));
        ledger.followsIncidents(plan.watched());
    }

    public void update(WaitResults waits) {
        ledger.update(waits);
    }

    public void update(Incident incident) {
        ledger.incident(incident);
    }

    /** The severity of each condition whose series is 1. */
    public Map<String, Severity> firing(Instant now) {
        return ledger.collect(now, MetricNames.CONDITION_FIRING.baseName()::equals).stream()
                .flatMap(family -> ((GaugeSnapshot) family).getDataPoints().stream())
                .filter(point -> point.getValue() == 1)
                .collect(Collectors.toMap(
                        point -> point.getLabels().get("condition"),
                        point -> Severity.valueOf(
                                point.getLabels().get("severity").toUpperCase(Locale.ROOT))));
    }
}
