package io.quorumwatch.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FleetCollectorTest {

    @Test
    void exportsReplicasForAllClustersAndReadinessForLocalOnes() {
        FleetCollector.Snapshot fleet = new FleetCollector.Snapshot(
                3, true, 2, Map.of("local", 2, "remote", 1), Map.of("local", false), Set.of("local"));
        PrometheusMeterRegistry registry = VertxMetrics.newRegistry();
        registry.getPrometheusRegistry().register(new FleetCollector(() -> fleet));

        assertThat(registry.scrape().lines().filter(line -> !line.startsWith("#")))
                .containsExactlyInAnyOrder(
                        "quorumwatch_fleet_agents 3.0",
                        "quorumwatch_fleet_joined 1.0",
                        "quorumwatch_fleet_config_mismatches 2.0",
                        "quorumwatch_fleet_replicas{watched=\"local\"} 2.0",
                        "quorumwatch_fleet_replicas{watched=\"remote\"} 1.0",
                        "quorumwatch_fleet_cluster_ready{watched=\"local\"} 0.0",
                        "quorumwatch_fleet_cut_off{watched=\"local\"} 1.0");
    }

    @Test
    void exportsNothingUntilTheFleetIsKnown() {
        assertThat(new FleetCollector(() -> null).collect()).isEmpty();
    }
}
