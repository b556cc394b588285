package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.ExpectedCluster;
import io.quorumwatch.health.HealthLedger;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.health.Saying;
import io.quorumwatch.internal.time.VirtualTime;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReportPulseTest {

    private static final Duration LONG = ReportPulse.OLDEST.plus(ReportPulse.EVERY.multipliedBy(ReportPulse.LOOKS + 1));

    private final VirtualTime time = new VirtualTime();
    private final HealthLedger ledger =
            new HealthLedger(new AgentIdentity("watcher-1", "1.2.3", time.wall()), time.wall());
    private final HealthSnapshot health = new HealthSnapshot(time.wall());

    @BeforeEach
    void allIsWell() {
        ledger.expect(
                new ExpectedCluster(
                        "acme",
                        Set.of(Concern.LEADER),
                        true,
                        ExpectedCluster.MAXIMUM_AGE,
                        new HealthPolicy(Catalogue.DEFAULT, false)),
                time.wall());
        assertThat(ledger.hear(Saying.ok().verdict(time.wall(), time.wall()))).isTrue();
        health.show(ledger.report(time.wall()));
        assertThat(health.report().status()).isEqualTo(HealthStatus.READY);
        new ReportPulse(time, time, health).start();
    }

    @Test
    void aReportThatNobodyRenewsIsNotHealthyAnyMore() {
        HealthReport last = health.report();
        time.advance(LONG);
        HealthReport shown = health.report();
        assertThat(shown.status()).isEqualTo(HealthStatus.NOT_READY);
        assertThat(shown.details()).containsEntry("reason", "stale");
        assertThat(shown.generatedAt()).isEqualTo(last.generatedAt());
        assertThat(shown.components().get("acme/leader")).satisfies(leader -> {
            assertThat(leader.status()).isEqualTo(HealthStatus.NOT_READY);
            assertThat(leader.reason()).isEqualTo("stale");
        });

        health.show(ledger.report(time.wall()));
        time.advance(ReportPulse.OLDEST);
        assertThat(health.report().details()).as("of the next one").doesNotContainKey("reason");
    }

    @Test
    void aPauseOfTheAgentMakesNoReportOld() {
        HealthReport last = health.report();
        time.pass(Duration.ofHours(1));
        time.advance(ReportPulse.EVERY);
        assertThat(health.report()).isSameAs(last);
    }
}
