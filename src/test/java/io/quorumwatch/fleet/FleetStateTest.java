package io.quorumwatch.fleet;

import static io.quorumwatch.bus.IncidentState.OPENED;
import static io.quorumwatch.bus.IncidentState.RESOLVED;
import static io.quorumwatch.fleet.SimulatedFleet.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FleetStateTest {

    private final SimulatedFleet fleet = new SimulatedFleet(1);
    private final SimulatedFleet.Node owner = fleet.ranked(0);
    private final SimulatedFleet.Node other = fleet.ranked(2);

    @Test
    void remoteHealthExpiresEvenIfTheCoordinatorStalls() {
        assertThat(other.health().status()).isEqualTo(HealthStatus.READY);
        fleet.time.advance(Replicator.EXPIRY);
        assertThat(other.health().status()).isEqualTo(HealthStatus.NOT_READY);
    }

    @Test
    void aClusterOfOneAgentIsWatchedReportedAndUnknownWithoutIt() {
        owner.coordinator.apply(config("changed", "kv", "extra"));
        fleet.run(5);
        assertThat(other.health().components().get("extra/raft").status()).isEqualTo(HealthStatus.READY);
        assertThat(other.health().components().get("agent/fleet").reason()).isEqualTo("config-differs");
        assertThat(other.coordinator.view().agents())
                .flatExtracting(FleetView.Agent::configDifferences)
                .containsExactly("clusters.extra", "clusters.kv");

        fleet.kill(owner);
        fleet.run(5);
        assertThat(other.health().causes()).containsExactly("extra/watcher");
        fleet.time.advance(SharedCluster.RETENTION);
        fleet.run(5);
        assertThat(other.coordinator.view().clusters()).containsOnlyKeys("kv");
    }

    @Test
    void anIncidentResolvesOnlyWhenEveryAgentHasRemovedItsCluster() {
        fleet.faults.add(ModelWatcher.OUTAGE);
        for (int rank = 0; rank < 3; rank++) {
            fleet.run(10);
            assertThat(fleet.notifications()).containsExactly(OPENED);
            fleet.ranked(rank).coordinator.apply(config(""));
        }
        fleet.run(25);
        assertThat(fleet.notifications()).containsExactly(OPENED, RESOLVED);
        assertThat(other.coordinator.view().clusters()).isEmpty();
    }

    @Test
    void lostChangesAreFetchedInPages() {
        fleet.network.freeze(other.name);
        owner.coordinator.apply(config("x".repeat(150_000), "kv", "p", "q", "r", "s"));
        fleet.run(3);
        assertThat(other.coordinator.view().clusters()).hasSize(1);
        fleet.network.thaw(other.name);
        fleet.run(2);
        assertThat(other.coordinator.view().clusters()).hasSize(5);
    }

    @Test
    void anIdleFleetSendsOnlySmallHeartbeats() {
        List<Buffer> messages = new ArrayList<>();
        fleet.network.join("listener").subscribe(Replicator.STATE, (sender, body) -> messages.add(body));
        fleet.run(10);
        assertThat(messages).hasSize(30).allMatch(message -> message.length() < 300);
    }

    @Test
    void aQuietClusterIsObservedOnlyToRefreshItsFigures() {
        owner.observations = 0;
        fleet.run(60);
        assertThat(owner.observations).isEqualTo(2);
    }

    @Test
    void aLongIncidentCostsNoMoreThanAQuietCluster() {
        fleet.faults.add(ModelWatcher.OUTAGE);
        fleet.run(10);
        aQuietClusterIsObservedOnlyToRefreshItsFigures();
        assertThat(fleet.notifications()).containsExactly(OPENED);
    }

    @Test
    void unreadableMessagesAreReportedAndIgnored() {
        FleetTransport sender = fleet.network.join("d");
        sender.publish(Replicator.STATE, Buffer.buffer(new byte[] {2}));
        fleet.run(1);
        assertThat(other.coordinator.view().problem()).endsWith("agent d: unsupported fleet protocol version");
        sender.publish(Replicator.STATE, WireFormat.encode(Map.of("incarnation", 1)));
        fleet.run(1);
        assertThat(other.coordinator.view().problem()).endsWith("agent d: malformed fleet message");
        assertThat(fleet.watching()).containsExactly(owner);
    }
}
