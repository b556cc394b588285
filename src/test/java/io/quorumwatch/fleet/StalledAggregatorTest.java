package io.quorumwatch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.IncidentState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StalledAggregatorTest {

    private static final int WITHDRAWN_SECONDS = (int) ReportAge.LIMIT.toSeconds() + 1;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void peersShowTheOutageThatAStalledAgentMisses(int rank) {
        SimulatedFleet fleet = new SimulatedFleet(2);
        fleet.ranked(rank).stallAggregator();
        fleet.faults.add(ModelWatcher.OUTAGE);
        fleet.run(WITHDRAWN_SECONDS);

        assertThat(fleet.ranked(2).health().status()).isEqualTo(HealthStatus.NOT_READY);
        assertThat(watchers(fleet)).containsExactly(fleet.ranked(1 - rank).name);
        fleet.run(5);
        assertThat(fleet.notifications()).containsExactly(IncidentState.OPENED);

        fleet.ranked(rank).resumeAggregator();
        fleet.run(1);
        assertThat(watchers(fleet)).hasSize(2);
    }

    @Test
    void aStalledOnlyWatcherPagesUntilItResumes() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        fleet.ranked(0).stallAggregator();
        fleet.run(WITHDRAWN_SECONDS);
        assertThat(fleet.ranked(2).health().status()).isEqualTo(HealthStatus.NOT_READY);

        fleet.run(65);
        assertThat(fleet.notifications()).containsExactly(IncidentState.OPENED);
        fleet.ranked(0).resumeAggregator();
        fleet.run(35);
        assertThat(fleet.notifications()).containsExactly(IncidentState.OPENED, IncidentState.RESOLVED);
    }

    @Test
    void aWithdrawalResolvesNothing() {
        SimulatedFleet fleet = new SimulatedFleet(1);
        fleet.faults.add(ModelWatcher.OUTAGE);
        fleet.run(10);
        fleet.ranked(0).stallAggregator();
        fleet.run(30);
        fleet.ranked(0).resumeAggregator();
        fleet.run(30);

        assertThat(fleet.notifications()).containsExactly(IncidentState.OPENED);
    }

    private static List<String> watchers(SimulatedFleet fleet) {
        return fleet.ranked(2).coordinator.view().clusters().get(SimulatedFleet.KV).watchers().stream()
                .map(FleetView.Watcher::agent)
                .toList();
    }
}
