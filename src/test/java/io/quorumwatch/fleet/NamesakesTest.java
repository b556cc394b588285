package io.quorumwatch.fleet;

import static io.quorumwatch.bus.IncidentState.OPENED;
import static io.quorumwatch.bus.IncidentState.RESOLVED;
import static io.quorumwatch.fleet.ModelWatcher.SLOW_DISK;
import static io.quorumwatch.fleet.SimulatedFleet.KV;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.fleet.SimulatedFleet.Node;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamesakesTest {

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "1, 2", "2, 0", "2, 1", "2, 2"})
    void anAgentWithOtherServersWatchesAndNotifiesForItsOwn(int replicas, int rank) {
        SimulatedFleet fleet = new SimulatedFleet(replicas);
        Node production = fleet.ranked(rank);
        fleet.nodes.values().forEach(node -> node.coordinator.apply(SimulatedFleet.atServers("staging")));
        production.coordinator.apply(SimulatedFleet.atServers("production"));
        fleet.run(10);
        assertThat(fleet.watching()).contains(production).hasSize(replicas + 1);

        production.ownFaults.add(SLOW_DISK);
        fleet.run(65);
        assertThat(fleet.nodes.values()).filteredOn(node -> node.open() != null).containsExactly(production);
        assertThat(production.coordinator.view().agents())
                .filteredOn(agent -> agent.configDifferences().contains("clusters." + KV))
                .hasSize(2);
        assertThat(fleet.nodes.values()).allMatch(node -> node.coordinator.hasNamesakes(KV));

        production.ownFaults.clear();
        fleet.run(15);
        assertThat(fleet.notifications()).containsExactly(OPENED, RESOLVED);
    }

    @Test
    void oneCommonServerOrUnknownOnesKeepAClusterShared() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        fleet.ranked(0).coordinator.apply(SimulatedFleet.atServers("m1", "m2"));
        fleet.ranked(1).coordinator.apply(SimulatedFleet.atServers("m2", "m3"));
        fleet.ranked(2).coordinator.apply(SimulatedFleet.atServers());
        fleet.run(10);
        assertThat(fleet.watching()).containsExactly(fleet.ranked(0));
        assertThat(fleet.nodes.values()).noneMatch(node -> node.coordinator.hasNamesakes(KV));
    }

    @Test
    void theServersSurviveTheWire() {
        ClusterSpec spec = new ClusterSpec(KV, Set.of(), true, "", Set.of("m1"));
        assertThat(WireFormat.decode(WireFormat.encode(spec), ClusterSpec.class))
                .isEqualTo(spec);
    }
}
