package io.quorumwatch.cli.replay;

import static io.quorumwatch.bus.HealthStatus.NOT_READY;
import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recordings in which the agent's view misleads: healthy clusters that look down, and an outage that looks like a lost scrape. */
@Tag("simulation")
class OutageEvidenceRecordingsTest {

    @ParameterizedTest
    @CsvSource({
        "consul/connection-limit, 180, http_max_conns_per_client",
        "netsy/agent-certificate-expires, 70, Connection was closed",
        "patroni/superuser-password, 80, postgresql.authentication.superuser"
    })
    void aServingClusterGetsAWarningThatSaysWhatToCheck(String recording, int second, String advice) {
        Replayed run = Replayed.of("recordings/" + recording);

        assertThat(run.healthBetween(5, END)).doesNotContain(NOT_READY);
        assertThat(run.incidents()).filteredOn(incident -> !incident.resolved()).allSatisfy(incident -> {
            assertThat(incident.severity().pages()).isFalse();
            assertThat(incident.impact().service()).isNotEqualTo(Impact.Service.NOT_SERVING);
            assertThat(incident.impact().members().values()).isSubsetOf("unknown");
        });
        assertThat(run.incidentAt(second).firstCause().next()).contains(advice);
    }

    @Test
    void theImpactIsUnknownWhileNoServerAcceptsTheAgent() {
        assertThat(Replayed.of("recordings/consul/connection-limit")
                        .incidentAt(180)
                        .impact()
                        .service())
                .isEqualTo(Impact.Service.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"etcd/health-behind-proxy", "vault/redacted-addresses"})
    void aValueThatCannotBeReadRaisesNothing(String recording) {
        Replayed run = Replayed.of("recordings/" + recording);

        assertThat(run.incidents()).isEmpty();
        assertThat(run.healthBetween(5, END)).doesNotContain(NOT_READY);
        assertThat(run.adviceAt(END, "m1").toString()).doesNotContain("Not serving clients");
    }

    /** Writes fail from second 22 to 95. */
    @Test
    void aHungStepDownPagesAndNamesTheLeader() {
        Replayed run = Replayed.of("recordings/vault/step-down-hangs");

        assertThat(run.incidentAt(55).severity()).isEqualTo(Severity.PAGE);
        assertThat(run.incidentAt(55).impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
        assertThat(run.incidentAt(65).firstCause().cause()).isEqualTo("leader-stuck");
        assertThat(run.incidentAt(65).firstCause().next()).contains("vault-2", "step-down");
    }

    @Test
    void writesThatCompleteAfterTheirClientsGaveUpExcuseNothing() {
        Replayed run = Replayed.of("recordings/netsy/storage-slow");

        assertThat(run.healthAt(31)).isEqualTo(NOT_READY);
        assertThat(run.incidentAt(43).severity()).isEqualTo(Severity.PAGE);
    }

    /** A forged message follows at second 309. */
    @Test
    void aLaggingBackendIsAWarningAboutItsEndpoint() {
        Replayed run = Replayed.of("recordings/interop/lagging-backend");

        assertThat(run.healthBetween(5, 300)).doesNotContain(NOT_READY);
        assertThat(run.fired()).doesNotContain("chain-stalled").contains("cross-safety-violated");
        for (int second = 90; second <= 300; second += 10) {
            assertThat(run.incidentAt(second).firstCause().cause()).isEqualTo("endpoint-inconsistent");
            assertThat(run.incidentAt(second).severity()).isEqualTo(Severity.WARNING);
        }
    }

    @Test
    void failingWritesThroughEverySurvivorProveAnOutageWithoutAQuorum() {
        Instant hostLost = Instant.parse("2026-12-31T15:02:27Z");
        Replayed run = Replayed.of("recordings/netsy/elector-host-lost");
        Incident page = run.incidentAt(run.secondOf(hostLost) + 31);

        assertThat(page.severity()).isEqualTo(Severity.PAGE);
        assertThat(page.impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
        assertThat(run.incidentAt(run.secondOf(hostLost) + 90).durations().downMs())
                .isBetween(70_000L, 76_000L);
    }
}
