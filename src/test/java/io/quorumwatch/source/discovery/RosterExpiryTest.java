package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RosterExpiryTest {

    @Test
    void aRosterIsDeletedThirtyDaysAfterItsClusterWasLastConfigured(@TempDir Path path) throws IOException {
        List<ClusterConfig> clusters =
                TestClusters.load(Path.of("src/test/resources/released/826ebd22/fleet.yaml")).stream()
                        .filter(cluster -> cluster.discover() != null)
                        .toList();
        List<ClusterConfig> kept = clusters.subList(0, 1);
        Instant removedAt = Instant.parse("2040-01-01T00:00:00Z");
        try (StateDirectory directory = new StateDirectory(path)) {
            RosterStore store = new RosterStore(directory);
            assertThat(clusters).allMatch(cluster -> store.save(RosterStore.key(cluster), Roster.State.EMPTY));
            store.prune(clusters, removedAt);

            store.prune(kept, removedAt.plus(Duration.ofDays(29)));
            assertThat(path.resolve("rosters").toFile().list()).hasSize(clusters.size());

            store.prune(kept, removedAt.plus(Duration.ofDays(90)));
            assertThat(path.resolve("rosters").toFile().list()).containsExactly(RosterStore.key(kept.get(0)) + ".json");
        }
    }
}
