package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.cli.replay.Replayed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** First causes that need more than the loss of a peer. The recordings are of real servers, except zksync's. */
@Tag("simulation")
class FirstCauseTest {

    private static List<Incident> ledBy(Replayed replayed, String cause) {
        return replayed.incidents().stream()
                .filter(incident -> incident.firstCause().cause().equals(cause)
                        && !incident.firstCause().recovered())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            recordings/zookeeper/standalone     | zk-1 | Stop zk-1;keep a copy;`server.N` lines
            recordings/consul/own-cluster            | m1   | stop it;keep a copy;Do not join it
            recordings/patroni/promoted-by-hand | m2   | leader lock;Stop PostgreSQL on the other primary;copy its data directory
            """)
    void aSplitBrainIsNamedPagesAndEndsWithItsRepair(String recording, String side, String phrases) {
        Replayed replayed = Replayed.of(recording);

        assertThat(ledBy(replayed, "split-brain")).anySatisfy(incident -> {
            assertThat(incident.severity().pages()).isTrue();
            assertThat(incident.firstCause().subjects()).containsExactly(side);
            assertThat(incident.firstCause().next()).containsSubsequence(phrases.split(";", -1));
            assertThat(replayed.healthAt(replayed.secondOf(incident.at()) + 1)).isEqualTo(HealthStatus.NOT_READY);
        });
        assertThat(replayed.healthAt(Replayed.END).healthy()).isTrue();
        assertThat(replayed.firingAt(Replayed.END)).doesNotContain("own-cluster", "primary-without-lock");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            recordings/patroni/two-primaries       | split-brain           | leader lock
            recordings/vault/audit-device-blocked  | audit-slow            | find the device
            recordings/vault/on-consul             | storage-failing       | `storage` stanza
            recordings/vault/new-node-cannot-serve | leader-lookup-failing | prints the error
            recordings/netsy/replica-disk-full     | disk-full             | before it has space
            recordings/zksync/briefly-unready      | member-unstable       | read its log
            """)
    void namesTheCauseAndItsStep(String recording, String cause, String phrase) {
        assertThat(ledBy(Replayed.of(recording), cause))
                .anySatisfy(incident -> assertThat(incident.firstCause().next()).contains(phrase));
    }

    @Test
    void aReplicaWithAFullDiskGetsNoRestartForItsGap() {
        assertThat(ledBy(Replayed.of("recordings/netsy/replica-disk-full"), "replica-data-gap"))
                .allSatisfy(incident -> assertThat(incident.causes())
                        .noneMatch(cause -> cause.cause().equals("disk-full")));
    }

    /** Both standbys are stopped from second 18 to 63, and the backend from 89 to 155. */
    @Test
    void vaultOnAnotherBackendServesWithoutItsStandbys() {
        Replayed replayed = Replayed.of("recordings/vault/on-consul");

        assertThat(replayed.healthBetween(5, 88)).containsOnly(HealthStatus.READY, HealthStatus.AFFECTED);
        assertThat(replayed.incidentAt(60).severity().pages()).isFalse();
        assertThat(replayed.healthBetween(125, 155)).containsOnly(HealthStatus.NOT_READY);
        assertThat(replayed.incidentAt(150).severity().pages()).isTrue();
    }

    @Test
    void aNewVaultNodeThatFailsDoesNotPage() {
        assertThat(Replayed.of("recordings/vault/new-node-cannot-serve").incidents())
                .isNotEmpty()
                .noneMatch(incident -> incident.severity().pages());
    }

    @Test
    void twoStartsDoNotProveACrashLoop() {
        assertThat(ledBy(Replayed.of("recordings/etcd/crash-loop"), "crash-loop"))
                .map(Incident::firstCause)
                .filteredOn(cause -> cause.supporting().stream().anyMatch(fact -> fact.contains("has started 2 times")))
                .isNotEmpty()
                .allMatch(cause -> cause.likelihood() == Likelihood.LIKELY);
    }

    @Test
    void aPresentFaultWithoutACauseRanksAboveOneThatHasEnded() {
        Case cluster = Case.of("vault", 3).passes(60).refuses("m2").passes(10).firesFor("m2", "member-down");
        cluster.ranking().begins(Cause.MEMBER_STOPPED, Likelihood.LIKELY, "m2");

        cluster.answers("m2").passes(80).firesFor("m3", "member-not-serving");

        cluster.ranking().begins(Cause.UNKNOWN, Likelihood.POSSIBLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul", "nomad", "vault", "zookeeper"})
    void lostPeersAloneDoNotProveAPartition(String system) {
        assertThat(ledBy(Replayed.of("recordings/" + system + "/isolate-follower"), "network-partition"))
                .isNotEmpty()
                .noneMatch(incident -> incident.firstCause().likelihood() == Likelihood.VERY_LIKELY);
    }
}
