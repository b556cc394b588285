package io.quorumwatch.fleet;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What this agent shows of a cluster.
 *
 * @param health as reported by the view's first watcher; null if there is none
 * @param differing the agents that have the cluster configured differently
 */
record ClusterStatus(FleetView.Cluster view, @Nullable HealthReport health, boolean critical, List<String> differing) {

    /** Of the agents with the best view of the cluster, the most pessimistic one is shown. */
    private static final Comparator<Opinion> PREFERENCE = Comparator.comparing(Opinion::ready)
            .thenComparing(opinion -> !opinion.cutOff())
            .thenComparingInt(opinion -> opinion.reachability().reached())
            .thenComparing(ClusterStatus::worst)
            .reversed();

    static ClusterStatus of(
            String name,
            String self,
            List<String> owners,
            String notifier,
            Map<String, Opinion> opinions,
            boolean critical,
            List<String> differing) {
        List<Map.Entry<String, Opinion>> ranked = opinions.entrySet().stream()
                .sorted(Map.Entry.<String, Opinion>comparingByValue(PREFERENCE)
                        .thenComparing(each -> !each.getKey().equals(self)))
                .toList();
        List<FleetView.Watcher> watchers = ranked.stream()
                .map(each -> watcher(each.getKey(), each.getValue()))
                .toList();
        return new ClusterStatus(
                new FleetView.Cluster(name, owners, notifier, watchers),
                ranked.isEmpty() ? null : ranked.get(0).getValue().health(),
                critical,
                differing);
    }

    /** Whether agents differ in their configuration of the cluster, or in whether they reach it. */
    boolean isDisputed() {
        return !differing.isEmpty() || view.watchers().stream().anyMatch(FleetView.Watcher::cutOff);
    }

    private static FleetView.Watcher watcher(String agent, Opinion opinion) {
        return new FleetView.Watcher(agent, opinion.ready(), opinion.cutOff(), worst(opinion), opinion.summary());
    }

    private static HealthStatus worst(Opinion opinion) {
        return opinion.health().components().values().stream()
                .map(ComponentHealth::status)
                .reduce(HealthStatus::worse)
                .orElse(HealthStatus.NOT_READY);
    }
}
