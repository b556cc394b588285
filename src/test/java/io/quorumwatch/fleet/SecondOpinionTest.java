package io.quorumwatch.fleet;

import static io.quorumwatch.bus.IncidentState.OPENED;
import static io.quorumwatch.fleet.ModelWatcher.OUTAGE;
import static io.quorumwatch.fleet.ModelWatcher.SLOW_DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Terminology;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.testing.Records;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecondOpinionTest {

    private final SimulatedFleet fleet = new SimulatedFleet(2);
    private final SimulatedFleet.Node first = fleet.ranked(0);

    private void cutOffFirst() {
        first.ownFaults.add(OUTAGE);
        fleet.run(20);
        assertThat(fleet.received).isEmpty();
    }

    @Test
    void aCutOffAgentIsReportedAndDoesNotPageEvenWhileItRecovers() {
        cutOffFirst();
        assertThat(first.health().causes()).containsExactly("agent/fleet");
        assertThat(first.health().components().get("agent/fleet").details())
                .containsEntry("cut_off", List.of(first.name + " from kv"));
        assertThat(first.coordinator.view().clusters().get("kv").disagreement()).isTrue();

        first.ownFaults.clear();
        fleet.run(20);
        assertThat(fleet.received).isEmpty();
        assertThat(fleet.ranked(2).health().status()).isEqualTo(HealthStatus.READY);
    }

    @Test
    void aRealOutagePagesWhileOneAgentIsCutOff() {
        cutOffFirst();
        fleet.faults.add(OUTAGE);
        fleet.run(5);
        assertThat(fleet.notifications()).containsExactly(OPENED);
    }

    @Test
    void aCutOffAgentPagesWhenItLosesTheFleet() {
        cutOffFirst();
        fleet.network.split(Set.of(first.name));
        fleet.run(10);
        assertThat(fleet.notifications()).containsExactly(OPENED);
    }

    @Test
    void anotherAgentReplacesAFailedWitnessWithoutAPage() {
        cutOffFirst();
        fleet.kill(fleet.ranked(1));
        fleet.run(20);
        assertThat(fleet.received).isEmpty();
    }

    @Test
    void otherConditionsOfACutOffAgentStillPage() {
        cutOffFirst();
        first.ownFaults.add(SLOW_DISK);
        fleet.run(65);
        assertThat(fleet.received)
                .flatExtracting(Incident::conditions)
                .extracting(IncidentCondition::condition)
                .containsExactly(SLOW_DISK);
    }

    @Test
    void anOpinionFromBeforeTheFailureOnlyDelaysThePage() {
        SecondOpinion rules = new SecondOpinion("a", null);
        ModelWatcher watcher = new ModelWatcher(first.journal().get(0), Instant.EPOCH);
        List<Reachability> outdated = List.of(new Reachability(1, Set.of(), "b/0", Set.of("a/0"), false));
        for (int second = 0; second < 20; second++) {
            Instant now = Instant.ofEpochSecond(second);
            SecondOpinion.Result result = rules.evaluate(
                    watcher.scrape(Set.of(OUTAGE), false, now),
                    outdated,
                    now,
                    Duration.ofSeconds(second).toNanos());
            assertThat(result.reachability().cutOff()).isFalse();
            // The condition fires at 6 s, and the wait is 7 s.
            assertThat(result.incident() != null).isEqualTo(second >= 13);
        }
    }

    @Test
    void aClusterIsNotHandedToAnOwnerThatCannotReachIt() {
        SimulatedFleet single = new SimulatedFleet(1);
        SimulatedFleet.Node owner = single.ranked(0);
        single.kill(owner);
        single.run(10);
        single.start(owner.name, List.of());
        single.ranked(0).ownFaults.add(OUTAGE);
        single.run(30);
        assertThat(single.watching()).contains(single.ranked(1));
        assertThat(single.received).isEmpty();
    }

    @Test
    void conditionsThatOnlyOneOwnerSeesAreAllNotified() {
        first.ownFaults.add("fsync-slow");
        fleet.ranked(1).ownFaults.add("attestation-refused");
        fleet.run(90);
        assertThat(fleet.received.get(fleet.received.size() - 1).conditions())
                .extracting(IncidentCondition::condition)
                .containsExactlyInAnyOrder("fsync-slow", "attestation-refused");

        first.ownFaults.clear();
        fleet.run(20);
        assertThat(fleet.notifications()).doesNotContain(IncidentState.RESOLVED);

        fleet.ranked(1).ownFaults.clear();
        fleet.run(20);
        assertThat(fleet.notifications()).containsOnlyOnce(IncidentState.OPENED).endsWith(IncidentState.RESOLVED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theProfileDecidesWhichConditionsOfACutOffAgentAreIgnored(boolean secondOpinion) {
        SecondOpinion rules = new SecondOpinion("a", null);
        ModelWatcher watcher = new ModelWatcher(first.journal().get(0), Instant.EPOCH);
        CatalogueEntry disk = Records.catalogueEntry(
                Condition.FSYNC_SLOW,
                Availability.AFFECTED,
                "",
                "",
                null,
                null,
                List.of(),
                List.of(),
                null,
                secondOpinion);
        watcher.catalogue = new Catalogue(
                List.of(Catalogue.DEFAULT.entry(OUTAGE), disk),
                Map.of(),
                new Catalogue.Traits(Terminology.DEFAULT, Set.of(), Map.of(), List.of(), null, Topology.MESH, null));
        List<Reachability> refuting = List.of(new Reachability(1, Set.of(), "b/0", Set.of("a/1"), false));
        Set<String> reported = new HashSet<>();
        for (int second = 0; second < 90; second++) {
            Instant now = Instant.ofEpochSecond(second);
            Incident incident = rules.evaluate(
                            watcher.scrape(Set.of(OUTAGE, SLOW_DISK), false, now),
                            refuting,
                            now,
                            Duration.ofSeconds(second).toNanos())
                    .incident();
            if (incident != null) {
                incident.conditions().forEach(condition -> reported.add(condition.condition()));
            }
        }

        assertThat(reported).isEqualTo(secondOpinion ? Set.of() : Set.of(SLOW_DISK));
    }
}
