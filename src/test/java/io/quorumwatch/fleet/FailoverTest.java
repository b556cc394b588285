package io.quorumwatch.fleet;

import static io.quorumwatch.bus.IncidentState.OPENED;
import static io.quorumwatch.bus.IncidentState.RESOLVED;
import static io.quorumwatch.fleet.ModelWatcher.OUTAGE;
import static io.quorumwatch.fleet.ModelWatcher.SLOW_DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.fleet.SimulatedFleet.Node;
import io.quorumwatch.testing.Seeds;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulation")
class FailoverTest {

    private static SimulatedFleet withIncident(int replicas) {
        SimulatedFleet fleet = new SimulatedFleet(replicas);
        fleet.faults.add(SLOW_DISK);
        fleet.run(65);
        assertThat(fleet.notifications()).containsExactly(OPENED);
        return fleet;
    }

    private static void assertResolvesOnlyAfterRepair(SimulatedFleet fleet) {
        fleet.run(25);
        assertThat(fleet.notifications()).containsExactly(OPENED);
        String id = fleet.received.get(0).id();
        assertThat(fleet.nodes.values()).extracting(Node::openId).containsOnly(id);
        fleet.faults.clear();
        fleet.run(35);
        assertThat(fleet.notifications()).containsExactly(OPENED, RESOLVED);
        assertThat(fleet.received).extracting(Incident::id).containsOnly(id);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anIncidentSurvivesItsKilledOwner(int replicas) {
        SimulatedFleet fleet = withIncident(replicas);
        assertThat(fleet.watching()).hasSize(replicas);
        fleet.kill(fleet.ranked(0));
        assertResolvesOnlyAfterRepair(fleet);
        assertThat(fleet.watching()).hasSize(replicas);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRollingRestartWithoutJournalsKeepsTheIncident(int replicas) {
        SimulatedFleet fleet = withIncident(replicas);
        for (Node node : List.copyOf(fleet.nodes.values())) {
            Future<Void> handedOver = node.coordinator.leave();
            fleet.run(4);
            assertThat(handedOver.succeeded()).isTrue();
            fleet.kill(node);
            fleet.start(node.name, List.of());
            fleet.run(2);
        }
        assertResolvesOnlyAfterRepair(fleet);
    }

    /** The owner dies just after opening an incident, which has reached the last agent but not the successor. */
    private static SimulatedFleet withIncidentOnlyOnTheStandby() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        Node successor = fleet.ranked(1);
        Node standby = fleet.ranked(2);
        fleet.faults.add(OUTAGE);
        fleet.run(2);
        fleet.network.freeze(successor.name);
        fleet.run(2);
        fleet.kill(fleet.ranked(0));
        fleet.network.thaw(successor.name);
        assertThat(standby.open()).isNotNull();
        assertThat(successor.open()).isNull();
        return fleet;
    }

    @Test
    void aStandbyFollowsTheSuccessorThatMissedTheOpening() {
        SimulatedFleet fleet = withIncidentOnlyOnTheStandby();
        fleet.faults.add(SLOW_DISK);
        fleet.run(70);
        assertThat(fleet.nodes.values())
                .extracting(Node::open)
                .containsOnly(fleet.ranked(0).open());
        assertThat(fleet.ranked(1).open().conditions()).hasSize(2);
        fleet.faults.clear();
        fleet.run(35);
        assertThat(fleet.nodes.values()).extracting(Node::open).containsOnlyNulls();
    }

    @Test
    void anIncidentResolvesAlthoughTheSuccessorNeverSawItsFault() {
        SimulatedFleet fleet = withIncidentOnlyOnTheStandby();
        fleet.faults.clear();
        fleet.run(45);
        assertThat(fleet.notifications()).containsExactly(OPENED, RESOLVED);
        assertThat(fleet.nodes.values()).extracting(Node::open).containsOnlyNulls();
    }

    @Test
    void theOldOwnerWatchesUntilTheNewOneIsReady() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        Future<Void> handedOver = fleet.ranked(0).coordinator.leave();
        fleet.run(2);
        assertThat(fleet.watching()).hasSize(2);
        assertThat(handedOver.isComplete()).isFalse();
        fleet.run(2);
        assertThat(fleet.watching()).containsExactly(fleet.ranked(1));
    }

    @Test
    void aPendingPeriodContinuesOnTheNewOwner() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        fleet.faults.add(SLOW_DISK);
        fleet.run(40);
        fleet.kill(fleet.ranked(0));
        fleet.run(25);
        assertThat(fleet.notifications()).containsExactly(OPENED);
    }

    @Test
    void aReplicaWhoseConditionIsStillPendingDoesNotResolve() {
        SimulatedFleet fleet = new SimulatedFleet(3);
        fleet.ranked(0).ownFaults.add(SLOW_DISK);
        fleet.run(65);
        fleet.faults.add(SLOW_DISK);
        fleet.kill(fleet.ranked(0));
        assertResolvesOnlyAfterRepair(fleet);
    }

    @Test
    void aThawedOwnerDoesNotResolveWhatItMissed() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        fleet.ranked(0).freeze();
        fleet.run(11);
        assertThat(fleet.watching()).containsExactly(fleet.ranked(1));
        fleet.faults.add(SLOW_DISK);
        fleet.run(65);
        fleet.ranked(0).thaw();
        assertResolvesOnlyAfterRepair(fleet);
        assertThat(fleet.watching()).containsExactly(fleet.ranked(0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outdatedStateDoesNotReopenAnIncident(boolean fromJournal) {
        SimulatedFleet fleet = withIncident(2);
        Node owner = fleet.ranked(0);
        owner.freeze();
        fleet.faults.clear();
        fleet.run(30);
        owner.thaw();
        assertThat(owner.coordinator.mayNotify()).isFalse();
        if (fromJournal) {
            fleet.start(owner.name, owner.journal());
        }
        fleet.run(35);
        assertThat(fleet.notifications()).containsExactly(OPENED, RESOLVED);
        assertThat(fleet.nodes.values()).extracting(Node::open).containsOnlyNulls();
    }

    @Test
    void aStandbySendsWhatTheNotifierCannot() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        fleet.ranked(0).reachesReceiver = false;
        fleet.faults.add(OUTAGE);
        fleet.run(16);
        assertThat(fleet.notifications()).containsExactly(OPENED);
        fleet.ranked(0).reachesReceiver = true;
        assertResolvesOnlyAfterRepair(fleet);
    }

    @Test
    void bothSidesOfASplitNotifyAndThenAgreeOnOneId() {
        SimulatedFleet fleet = new SimulatedFleet(2);
        fleet.network.split(Set.of(fleet.ranked(2).name));
        fleet.faults.add(OUTAGE);
        fleet.run(15);
        assertThat(fleet.ranked(2).coordinator.view().problem())
                .startsWith("watching alone: 1 of 3 agents connected; missing: ")
                .contains(fleet.ranked(0).name, fleet.ranked(1).name);
        List<String> ids = fleet.received.stream().map(Incident::id).sorted().toList();
        assertThat(ids).hasSize(2).doesNotHaveDuplicates();

        fleet.network.heal();
        fleet.run(25);
        assertThat(fleet.nodes.values()).extracting(Node::openId).containsOnly(ids.get(0));
        assertThat(fleet.notifications()).containsExactly(OPENED, OPENED);

        fleet.faults.clear();
        fleet.run(35);
        assertThat(fleet.received)
                .filteredOn(Incident::resolved)
                .extracting(Incident::id)
                .isEqualTo(ids);
    }

    @Test
    void randomAgentFailuresNeitherLoseNorResolveAnIncident() {
        for (int seed = 0; seed < Seeds.count(6); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SimulatedFleet fleet = new SimulatedFleet(1 + seed % 3);
            fleet.faults.add(random.nextBoolean() ? SLOW_DISK : OUTAGE);
            disturb(fleet, random);
            assertThat(fleet.notifications()).as("seed %d", seed).isNotEmpty().doesNotContain(RESOLVED);
            assertThat(fleet.nodes.values().stream().map(Node::openId).distinct())
                    .as("seed %d", seed)
                    .singleElement()
                    .isNotNull();

            fleet.faults.clear();
            disturb(fleet, random);
            assertThat(fleet.notifications()).as("seed %d", seed).endsWith(RESOLVED);
            assertThat(fleet.nodes.values())
                    .as("seed %d", seed)
                    .extracting(Node::open)
                    .containsOnlyNulls();
            assertThat(fleet.watching()).as("seed %d", seed).hasSize(1 + seed % 3);
        }
    }

    private static void disturb(SimulatedFleet fleet, SplittableRandom random) {
        for (int i = 0; i < 8; i++) {
            Node node = fleet.ranked(random.nextInt(3));
            switch (random.nextInt(3)) {
                case 0 -> fleet.kill(node);
                case 1 -> node.freeze();
                default -> fleet.network.split(Set.of(node.name));
            }
            fleet.run(random.nextInt(20));
            node.thaw();
            fleet.network.heal();
            if (!fleet.nodes.containsKey(node.name)) {
                fleet.start(node.name, random.nextBoolean() ? node.journal() : List.of());
            }
            fleet.run(2 + random.nextInt(5));
        }
        fleet.run(70);
    }
}
