package io.quorumwatch.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.history.SampledCluster;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.maintenance.MaintenanceSchedule;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.web.FleetSources;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSamplesTest {

    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    private static final WatchPlan ACME = Committee.of(3);

    private final ClusterRecords records = new ClusterRecords();
    private final ClusterSnapshots local = new ClusterSnapshots();

    @Test
    void aRecordFollowsItsMembersToAnotherName() {
        ClusterSamples samples = samples(null);
        local.watch(List.of(ACME), START);
        assertThat(samples.at(START)).containsOnlyKeys("acme");
        SampledCluster acme = new SampledCluster(records, START);
        acme.fails(26);

        local.watch(List.of(Committee.named("prod", ACME.members())), acme.now);

        assertThat(samples.at(acme.now)).containsOnlyKeys("prod");
        assertThat(records.view("prod", acme.now).outages()).hasSize(1);
        assertThat(records.view("acme", acme.now).outages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"READY, false, true", "NOT_READY, true, true", "NOT_READY, false, false"})
    void onlyAPeerWithFreshScrapesDisputesDowntime(HealthStatus peer, boolean cutOff, boolean disputed) {
        ClusterState state = ClusterState.initial(ACME);
        Instant now = START;
        for (MemberConfig member : ACME.members()) {
            state = state.with(Reading.of(member.name())
                    .at(now)
                    .with(Signal.IN_GROUP, 1)
                    .with(Signal.HEARS_LEADER, 1)
                    .reading());
        }
        for (int second = 0; second < 10; second++) {
            now = now.plusSeconds(1);
            for (MemberConfig member : ACME.members()) {
                state = state.with(Reading.of(member.name()).at(now).failed(ScrapeFailure.REFUSED));
            }
        }
        local.watch(List.of(ACME), START);
        local.accept(state, now);
        JsonObject serving = JsonObject.of("timeline", JsonObject.of(Long.toString(START.getEpochSecond()), "SERVING"));
        FleetView.Cluster cluster = new FleetView.Cluster(
                "acme",
                List.of("a", "b"),
                "a",
                List.of(
                        new FleetView.Watcher("a", true, false, peer, serving),
                        new FleetView.Watcher("b", true, cutOff, HealthStatus.NOT_READY, new JsonObject())));
        FleetView view = new FleetView("b", 2, false, null, List.of(), new TreeMap<>(Map.of("acme", cluster)));
        ClusterSamples samples =
                samples(new FleetSources(new InMemoryFleet().join("b"), () -> view, () -> Map.of("acme", ACME)));

        assertThat(samples.at(now).get("acme").disputed()).isEqualTo(disputed);
    }

    private ClusterSamples samples(FleetSources fleet) {
        return new ClusterSamples(
                records,
                local,
                new IncidentBoard(),
                () -> new MaintenanceSchedule(List.of(), Map.of(), List.of()),
                fleet);
    }
}
