package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.notify.agent.MonitoringCheck;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.Looks;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitoringCheckTest {

    private static final Instant NOW = Trouble.START.plusSeconds(600);

    @ParameterizedTest
    @CsvSource({
        "1, 5, 0, 1, true",
        "60, 5, 0, 1, false",
        "1, 60, 0, 1, false",
        "1, 5, 60, 1, false",
        "1, 5, 0, 60, false"
    })
    void anOutageCountsAsMonitoringButASilentStageDoesNot(
            int scrapeAge, int verdictAge, int reportAge, int incidentAge, boolean running) {
        WatchPlan plan = Simulation.plan("kv", Map.of());
        ClusterLedger cluster = new ClusterLedger(plan, Trouble.START);
        Look failed = Looks.failed(plan.cluster(), "m0", (600 - scrapeAge) * 1000L, ScrapeFailure.REFUSED);
        cluster.hear(Profiles.load().readerFor(plan.cluster()).read(failed));
        ComponentHealth leader = new ComponentHealth(
                "kv/leader", HealthStatus.NOT_READY, "stale", NOW, NOW.minusSeconds(verdictAge), true, Map.of());
        HealthReport report = new HealthReport(
                HealthStatus.NOT_READY,
                NOW.minusSeconds(reportAge),
                List.of(),
                Map.of(),
                new TreeMap<>(Map.of(leader.name(), leader)));

        assertThat(MonitoringCheck.isRunning(
                        report, List.of(cluster.snapshot(NOW)), NOW.minusSeconds(incidentAge), NOW))
                .isEqualTo(running);
    }

    @ParameterizedTest
    @CsvSource({"m0 m1 m2, 5, true", "m0 m1 m2, 20, false", "m0 m1, 5, false"})
    void lostSightIsConfirmedOnlyByALaterFailedScrapeOfEveryMember(String failing, int since, boolean confirmed) {
        WatchPlan plan = Simulation.plan("kv", Map.of());
        ClusterLedger cluster = new ClusterLedger(plan, Trouble.START);
        for (String member : failing.split(" ", -1)) {
            cluster.hear(Profiles.load()
                    .readerFor(plan.cluster())
                    .read(Looks.failed(plan.cluster(), member, 10_000, ScrapeFailure.TIMEOUT)));
        }

        assertThat(MonitoringCheck.haveScrapesFailedSince(cluster.snapshot(NOW), Trouble.START.plusSeconds(since)))
                .isEqualTo(confirmed);
    }
}
