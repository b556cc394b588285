package io.quorumwatch.fleet;

import static io.quorumwatch.bus.IncidentState.OPENED;
import static io.quorumwatch.bus.IncidentState.RESOLVED;
import static io.quorumwatch.fleet.ModelWatcher.SLOW_DISK;
import static io.quorumwatch.fleet.SimulatedFleet.KV;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.fleet.SimulatedFleet.Node;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FleetIncidentTest {

    private static void rename(Node node) {
        node.coordinator.rename(KV, "store");
        node.coordinator.apply(SimulatedFleet.config("", "store"));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 10", "2, 0", "2, 10"})
    void aRenamedClusterKeepsItsIncident(int replicas, int secondsBetweenAgents) {
        SimulatedFleet fleet = new SimulatedFleet(replicas);
        fleet.faults.add(SLOW_DISK);
        fleet.run(65);
        String id = fleet.received.get(0).id();
        for (Node node : fleet.nodes.values()) {
            rename(node);
            node.published.clear();
            fleet.run(secondsBetweenAgents);
        }
        fleet.run(30);
        for (Node node : fleet.nodes.values()) {
            assertThat(node.published).isNotEmpty().allSatisfy(change -> {
                assertThat(change.id()).isEqualTo(id);
                assertThat(change.watched()).isEqualTo("store");
                assertThat(change.state()).isEqualTo(IncidentState.CHANGED);
            });
            assertThat(node.coordinator.view().clusters()).containsOnlyKeys("store");
        }
        fleet.faults.clear();
        fleet.run(15);
        assertThat(fleet.nodes.values())
                .allSatisfy(node -> assertThat(node.published)
                        .filteredOn(Incident::resolved)
                        .extracting(Incident::resolution)
                        .containsExactly(Resolution.RECOVERED));
    }

    @Test
    void aPendingPeriodSurvivesARename() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        fleet.faults.add(SLOW_DISK);
        fleet.run(40);
        fleet.nodes.values().forEach(FleetIncidentTest::rename);
        fleet.run(25);
        assertThat(fleet.received).extracting(Incident::watched).containsExactly("store");
    }

    @Test
    void theIncidentOfARemovedClusterClosesWithThatReason() {
        SimulatedFleet fleet = new SimulatedFleet(2);
        fleet.faults.add(SLOW_DISK);
        fleet.run(65);
        fleet.nodes.values().forEach(node -> node.coordinator.apply(SimulatedFleet.config("")));
        fleet.run(90);
        assertThat(fleet.received).extracting(Incident::resolution).containsExactly(null, Resolution.REMOVED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredIncidentWaitsForTheHostsToAddItsCluster(boolean added) {
        SimulatedFleet fleet = new SimulatedFleet(2);
        fleet.faults.add(SLOW_DISK);
        fleet.run(65);
        String id = fleet.ranked(0).openId();
        List<Node> stopped = List.copyOf(fleet.nodes.values());
        stopped.forEach(fleet::kill);
        for (Node old : stopped) {
            Node restarted = fleet.new Node(old.name, old.journal(), SimulatedFleet.config(""));
            restarted.awaitsClusters = true;
            fleet.nodes.put(old.name, restarted);
        }
        fleet.run(110);
        assertThat(fleet.received).hasSize(1);

        for (Node node : fleet.nodes.values()) {
            node.awaitsClusters = false;
            node.coordinator.apply(added ? SimulatedFleet.config("", SimulatedFleet.KV) : SimulatedFleet.config(""));
        }
        fleet.run(90);
        assertThat(fleet.received).extracting(Incident::id).containsOnly(id);
        assertThat(fleet.received.stream().anyMatch(Incident::resolved)).isEqualTo(!added);
    }

    @Test
    void aClusterThatNobodyWatchesPagesUntilItIsSeenHealthy() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        Node only = fleet.ranked(0);
        fleet.nodes.values().stream()
                .filter(node -> node != only)
                .forEach(node -> node.coordinator.apply(SimulatedFleet.config("")));
        fleet.run(5);
        fleet.kill(only);
        fleet.run(55);
        assertThat(fleet.received).isEmpty();
        fleet.run(15);
        assertThat(fleet.received).singleElement().satisfies(incident -> {
            assertThat(incident.severity()).isEqualTo(Severity.PAGE);
            assertThat(incident.firstCause().cause()).isEqualTo("cluster-not-ready");
        });
        fleet.start(only.name, List.of());
        fleet.run(30);
        assertThat(fleet.notifications()).containsExactly(OPENED, RESOLVED);
    }
}
