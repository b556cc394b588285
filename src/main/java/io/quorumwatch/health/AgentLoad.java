package io.quorumwatch.health;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.config.ClusterConfig;
import java.time.Duration;
import java.time.Instant;

/** Reads from an agent's own health report whether it is short of CPU, and how many clusters suffer from that. */
public final class AgentLoad {

    /** The time after which a cluster that the agent cannot see would page. */
    private static final Duration MAX_STALE = Duration.ofSeconds(60);

    private AgentLoad() {}

    public static boolean isOverloaded(HealthReport report) {
        ComponentHealth lag = report.components().get(ClusterConfig.AGENT + "/lag");
        return lag != null && lag.status() != HealthStatus.READY;
    }

    /** Counts the clusters that an overloaded agent has left stale for a minute. Those that it has yet to start do not count. */
    public static int staleClusters(HealthReport report, Instant now) {
        if (!isOverloaded(report)) {
            return 0;
        }
        return (int) report.components().values().stream()
                .filter(each -> !each.status().healthy() && Ageing.STALE.equals(each.reason()))
                .filter(each -> !each.since().plus(MAX_STALE).isAfter(now))
                .map(each -> each.name().split("/", 2)[0])
                .filter(cluster -> !cluster.equals(ClusterConfig.AGENT))
                .distinct()
                .count();
    }
}
