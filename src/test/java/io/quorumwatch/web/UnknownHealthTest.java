package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.health.Aggregate;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnknownHealthTest {

    @ParameterizedTest
    @CsvSource({
        "cannot-see, watcher-blind, true",
        "stale, stale, true",
        "cannot-see, cluster-not-ready, true",
        "no-leader, cluster-not-ready, false",
        "member-cut-off, watcher-blind, false",
        "member-stalled, watcher-blind, false",
        "cannot-see, leader-multiple, false",
        "cannot-see, quorum-lost, false",
        "cannot-see, requests-stuck, false"
    })
    void keepsAClusterOnlyIfEveryReasonIsTheAgentsBlindness(String service, String other, boolean kept) {
        SortedMap<String, ComponentHealth> components = new TreeMap<>();
        Map.of("kv/service", service, "kv/other", other, "db/service", "no-leader")
                .forEach((name, reason) -> components.put(
                        name,
                        new ComponentHealth(
                                name, HealthStatus.NOT_READY, reason, Instant.EPOCH, Instant.EPOCH, true, Map.of())));

        assertThat(UnknownHealth.isOnlyUnseen(Aggregate.of(components, Instant.EPOCH, Map.of()), "kv"))
                .isEqualTo(kept);
    }
}
