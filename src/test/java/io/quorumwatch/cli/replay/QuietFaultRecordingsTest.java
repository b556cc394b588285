package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.ManualBlocks;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recordings of real servers that keep serving clients during a fault. */
@Tag("simulation")
class QuietFaultRecordingsTest {

    /** Reports block both replicas from second 19. That on pg-2 ends at 75, and that on pg-3 at 86. At 95, pg-2 is paused briefly. */
    @Test
    void aSwitchoverWaitsUntilEveryCandidateReplays() {
        Replayed run = Replayed.of("recordings/patroni/replay-blocked");

        assertThat(run.adviceAt(17, "pg-1").safe()).isTrue();
        for (int second = 21; second < 85; second++) {
            assertThat(run.adviceAt(second, "pg-1").safe())
                    .as("second %d", second)
                    .isFalse();
        }
        assertThat(run.adviceAt(21, "pg-1").explanation()).contains("pg-2, pg-3", "End the queries that block replay");
        assertThat(run.adviceAt(81, "pg-1").explanation()).contains("still on pg-3", "name pg-2 as the candidate");
        assertThat(run.adviceAt(89, "pg-1").safe()).isTrue();
        assertThat(run.adviceAt(96.5, "pg-1").blocking()).containsExactly("pg-2");
        assertThat(run.adviceAt(END, "pg-1").safe()).isTrue();
    }

    /** Only vault-1 to vault-3 vote, and the agent has no token. vault-2 is killed at second 10, and autopilot promotes the rest at 36. */
    @Test
    void nonVotersDoNotStandInForAStoppedVoter() {
        Replayed run = Replayed.of("recordings/vault/non-voters");

        assertThat(run.adviceAt(8, "vault-3").safe())
                .as("%s", run.adviceAt(8, "vault-3"))
                .isTrue();
        for (int second = 11; second < 35; second++) {
            assertThat(run.adviceAt(second, "vault-1").safe())
                    .as("second %d", second)
                    .isFalse();
            assertThat(run.adviceAt(second, "vault-3").safe())
                    .as("second %d", second)
                    .isFalse();
        }
        assertThat(run.adviceAt(12, "vault-3").explanation()).contains("certain only with 4");
        assertThat(run.adviceAt(12, "vault-3").failureTolerance()).isZero();
    }

    /** Each fsync of zk-1 takes 900 ms. */
    @Test
    void thePrometheusProviderShowsASlowDisk() {
        Replayed run = Replayed.of("recordings/zookeeper/prometheus-provider");

        assertThat(run.firstFiring("fsync-slow").subject()).isEqualTo("zk-1");
        assertThat(run.incidentAt(END).firstCause().cause()).isEqualTo("disk-slow");
    }

    @ParameterizedTest
    @CsvSource({
        "patroni/replay-blocked, replay-stalled, 83, pg-2 pg-3, READY",
        // This recording ends within the recovery period.
        "patroni/archiving-warned, archive-failing, 103, pg-1 pg-2 pg-3, AFFECTED",
        "nomad/broker-paused, broker-paused, 78, nomad-1 nomad-2 nomad-3, READY"
    })
    void aWarningNamesTheFaultAndBlocksNoHarmlessRestart(
            String recording, String condition, int second, String members, HealthStatus last) {
        Replayed run = Replayed.of("recordings/" + recording);

        assertThat(run.fired()).containsOnly(condition);
        assertThat(run.incidentAt(second).firstCause().cause()).isEqualTo(condition);
        assertThat(run.incidents()).noneMatch(incident -> incident.severity().pages());
        assertThat(members.split(" "))
                .allMatch(member -> run.adviceAt(second, member).safe());
        assertThat(run.incidentAt(END).firstCause().recovered()).isTrue();
        assertThat(run.healthAt(END)).isEqualTo(last);
    }

    @ParameterizedTest
    @CsvSource({
        "patroni, archiving-warned, 103",
        "nomad, broker-paused, 78",
        "zookeeper, prometheus-provider, 70",
        "vault, non-voters, 58"
    })
    void theManualShowsARealReport(String system, String recording, int second) throws IOException {
        Incident incident =
                Replayed.of("recordings/" + system + "/" + recording).incidentAt(second);
        var cluster = TestClusters.load(Path.of("src/test/resources/recordings", system, recording, "quorumwatch.yaml"))
                .get(0);
        IncidentSummary summary =
                new IncidentSummary(incident, Profiles.load().profile(cluster).plan(cluster));

        ManualBlocks.assertCurrent(
                "systems/" + system + ".md",
                "sample",
                "> " + summary.text() + "\n>\n> " + summary.nextSteps() + "\n\n");
    }
}
