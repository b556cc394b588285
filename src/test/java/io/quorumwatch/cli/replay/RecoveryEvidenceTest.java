package io.quorumwatch.cli.replay;

import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static io.quorumwatch.bus.HealthStatus.NOT_READY;
import static io.quorumwatch.bus.HealthStatus.READY;
import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recordings of real outages that are easy to mistake for a start-up or a recovery. The expected results are model-labelled. */
@Tag("simulation")
class RecoveryEvidenceTest {

    @Test
    void twoSealedVaultNodesAreAnOutageAfterFifteenSeconds() {
        Replayed run = Replayed.of("recordings/vault/two-sealed");

        assertThat(run.healthBetween(17, END)).containsExactly(NOT_READY);
        assertThat(run.incidentAt(17).severity()).isEqualTo(Severity.PAGE);
        assertThat(run.incidentAt(END).firstCause().cause()).isEqualTo("node-sealed");
    }

    /** n1 is sealed from second 247 and n3 from 310. Each seal gauge expires 30 s later. n2 leads until second 311. */
    @Test
    void anExpiredSealGaugeIsNoRecovery() {
        Replayed run = Replayed.of("recordings/vault/faults");

        assertThat(updates(run, 263, END)).isNotEmpty().allSatisfy(incident -> {
            assertThat(incident.resolved()).isFalse();
            assertThat(incident.causes())
                    .anyMatch(
                            cause -> cause.cause().equals("node-sealed") && !cause.recovered() && !cause.alternative());
        });
        assertThat(run.incidentAt(END).firstCause().subjects()).containsExactly("n1", "n3");
        assertThat(run.healthBetween(327, END)).containsExactly(NOT_READY);
    }

    /** There is no Primary from second 125 to 153, while one node is down and one is loading. */
    @Test
    void timeWithoutAPrimaryCountsWhileANodeIsLoading() {
        Replayed run = Replayed.of("recordings/netsy/elector-killed");

        assertThat(run.healthBetween(140, 152)).containsExactly(NOT_READY);
        assertThat(run.firingAt(140)).contains("leader-absent");
        assertThat(run.incidentAt(140).severity()).isEqualTo(Severity.PAGE);
        assertThat(run.healthAt(END)).isEqualTo(AFFECTED);
    }

    /** Every fsync takes 3 s from second 17 to 339. The leader is lost at 104. */
    @Test
    void slowDisksAreOneOutageAndLoseNoEntries() {
        Replayed run = Replayed.of("recordings/etcd/all-disks-slow");

        assertThat(run.fired()).doesNotContain("history-rewritten");
        assertThat(run.incidents().stream().map(Incident::id).distinct()).hasSize(1);
        assertThat(updates(run, 45, 339)).isNotEmpty().allSatisfy(incident -> {
            assertThat(incident.resolved()).isFalse();
            assertThat(incident.severity()).isEqualTo(Severity.PAGE);
            assertThat(incident.firstCause().cause()).isEqualTo("disk-slow");
            assertThat(incident.firstCause().recovered()).isFalse();
        });
        assertThat(run.healthAt(END)).isEqualTo(READY);
    }

    /** The firewall opens at second 153. Entries reach m2 at 175 and m1 at 203. */
    @Test
    void aPartitionLastsUntilEntriesFlowAgain() {
        Replayed run = Replayed.of("recordings/etcd/three-way-partition");

        assertThat(updates(run, 0, 202)).isNotEmpty().allSatisfy(incident -> {
            assertThat(incident.firstCause().cause()).isEqualTo("network-partition");
            assertThat(incident.firstCause().recovered()).isFalse();
        });
        assertThat(run.incidents())
                .flatExtracting(Incident::causes)
                .extracting(RankedCause::cause)
                .doesNotContain("member-frozen");
        assertThat(run.incidentAt(205).firstCause().recovered()).isTrue();
    }

    private static List<Incident> updates(Replayed run, double from, double to) {
        return run.incidents().stream()
                .filter(incident -> run.secondOf(incident.at()) >= from && run.secondOf(incident.at()) <= to)
                .toList();
    }
}
