package io.quorumwatch.runtime;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.incident.IncidentTracker;
import io.quorumwatch.incident.Readiness;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.notify.agent.AgentHealth;
import io.quorumwatch.notify.agent.MonitoringCheck;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows the notifier the state of the rest of the agent. */
record LocalHealth(
        HealthSnapshot health,
        ClusterSnapshots clusters,
        IncidentTracker incidents,
        AwaitedClusters awaited,
        SelfReport report,
        ErrorBarrier barrier,
        AgentClock clock)
        implements AgentHealth {

    @Override
    public boolean serves(String cluster) {
        return Readiness.of(health.report(), cluster).ready();
    }

    @Override
    public boolean haveScrapesFailedSince(String cluster, Instant time) {
        ClusterSnapshot snapshot = clusters.cluster(cluster);
        return snapshot != null && MonitoringCheck.haveScrapesFailedSince(snapshot, time);
    }

    @Override
    public boolean wasScrapedSince(String cluster, Instant time) {
        ClusterSnapshot snapshot = clusters.cluster(cluster);
        return snapshot != null && MonitoringCheck.wasScrapedSince(snapshot, time);
    }

    @Override
    public boolean confirms(String cluster, Topic condition) {
        ClusterSnapshot snapshot = clusters.cluster(cluster);
        return snapshot != null && MonitoringCheck.confirms(snapshot, condition);
    }

    @Override
    public @Nullable String journalError() {
        return report.journal().error();
    }

    @Override
    public @Nullable String damagedState() {
        return report.damagedState();
    }

    @Override
    public @Nullable String membersBeyondLimit() {
        return report.memberLimit().error();
    }

    @Override
    public @Nullable String failedReload() {
        return report.failedReload();
    }

    @Override
    public @Nullable String unreviewedDeletion() {
        return report.unreviewedDeletion();
    }

    @Override
    public Map<String, String> stalledRemovals() {
        return report.stalledRemovals();
    }

    @Override
    public int staleClusters() {
        return incidents.withheldPages();
    }

    @Override
    public boolean awaitsClusters() {
        return awaited.isWaiting();
    }

    @Override
    public boolean isMonitoring() {
        return clusters.declared()
                && MonitoringCheck.isRunning(
                        health.report(), clusters.all().values(), incidents.workedAt(), clock.wall());
    }
}
