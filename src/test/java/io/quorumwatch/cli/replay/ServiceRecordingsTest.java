package io.quorumwatch.cli.replay;

import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static io.quorumwatch.bus.HealthStatus.NOT_READY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Health and impact in recordings of faults that no rule describes, or that only the agent has. */
@Tag("simulation")
class ServiceRecordingsTest {

    @Test
    void leadersThatKeepFallingAreAnOutage() {
        Replayed replayed = Replayed.of("recordings/consul/all-disks-full");

        assertThat(replayed.healthBetween(46, Replayed.END)).containsOnly(NOT_READY);
        assertPagesAs(Service.NOT_SERVING, replayed.incidentAt(Replayed.END));
    }

    @Test
    void expiredCertificatesOnAllMembersAreAnOutage() {
        Replayed replayed = Replayed.of("recordings/consul/certificates-expired");

        assertThat(replayed.healthBetween(40, 100)).containsOnly(NOT_READY);
        assertPagesAs(Service.NOT_SERVING, replayed.incidentAt(60));
    }

    @Test
    void anExpiredCertificatePagesAlthoughNoScrapeShowedItsDate() {
        Incident incident =
                Replayed.of("recordings/patroni/certificates-expired").incidentAt(15);

        assertThat(incident.severity().pages()).isTrue();
        assertThat(incident.firstCause().cause()).isEqualTo("certificate-expired");
    }

    @Test
    void requestsThatPileUpOnTheLeaderEndTheProofButProveNoOutage() {
        Replayed replayed = Replayed.of("recordings/vault/leader-disk-hangs");

        assertThat(replayed.healthBetween(32, 70)).containsOnly(NOT_READY);
        assertPagesAs(Service.UNKNOWN, replayed.incidentAt(70));
    }

    @Test
    void oneReturningMemberOfThreeEndsNoOutage() {
        Replayed replayed = Replayed.of("recordings/consul/one-of-three-returns");

        assertThat(replayed.healthBetween(16, 41)).containsOnly(NOT_READY);
        assertThat(replayed.healthAt(43)).isEqualTo(AFFECTED);
    }

    @Test
    void aLeaderThatCommitsHasAQuorum() {
        Replayed replayed = Replayed.of("recordings/vault/forwarding-blocked");

        assertThat(replayed.healthBetween(1, Replayed.END)).doesNotContain(NOT_READY);
        assertThat(replayed.fired()).doesNotContain("quorum-lost", "leader-absent");
        assertThat(replayed.incidentAt(60).impact().members()).containsOnlyKeys("vault-1", "vault-2");
        assertThat(impacts(replayed)).containsOnly(Service.SERVING);
    }

    @Test
    void aLeaderThatRejectsOnlyItsOwnClientsStillLeads() {
        assertThat(impacts(Replayed.of("recordings/nomad/connection-limit"))).containsOnly(Service.SERVING);
    }

    @Test
    void aSlowClusterThatServesEveryWriteStaysReady() {
        Replayed replayed = Replayed.of("recordings/etcd/list-storm");

        assertThat(replayed.healthBetween(1, 70)).doesNotContain(NOT_READY);
        assertThat(replayed.incidents().stream().filter(incident -> replayed.secondOf(incident.at()) < 70))
                .noneMatch(incident -> incident.severity().pages());
    }

    @Test
    void theEndOfADefragmentationIsNoIncident() {
        assertThat(Replayed.of("recordings/etcd/leader-defragmentation").incidents())
                .isEmpty();
    }

    @Test
    void rejectedCredentialsAreNoOutage() {
        Replayed replayed = Replayed.of("recordings/etcd/rejected-credentials");
        Incident page = replayed.incidentAt(Replayed.END);

        assertThat(replayed.healthAt(20)).isEqualTo(NOT_READY);
        assertThat(impacts(replayed)).doesNotContain(Service.NOT_SERVING);
        assertPagesAs(Service.UNKNOWN, page);
        assertThat(page.impact().describe("kv"))
                .isEqualTo("kv may not be serving. The agent cannot see m0, m1 and m2.");
    }

    /** The alarm is disarmed after 24 s. */
    @Test
    void aFullDatabaseRejectsWritesAndServesNoWrongData() {
        Replayed replayed = Replayed.of("recordings/etcd/nospace-advice");

        assertThat(replayed.incidents().stream().filter(incident -> replayed.secondOf(incident.at()) < 24))
                .extracting(incident -> incident.impact().service())
                .containsOnly(Service.NOT_SERVING);
        assertThat(impacts(replayed)).containsOnly(Service.NOT_SERVING, Service.SERVING);
    }

    /** The other two members are killed after 21 s. */
    @Test
    void theOnlyConfiguredMemberLosingItsLeaderPages(@TempDir Path directory) throws IOException {
        Path config = Files.writeString(
                directory.resolve("sidecar.yaml"),
                "clusters: [{name: kv, profile: etcd, poll-every: 1s, members: [{name: m0, metrics: 'http://127.0.0.1:2379/metrics'}]}]");
        Replayed replayed =
                Replayed.of(Path.of("src/test/resources/recordings/etcd/majority-stop"), TestClusters.loadAll(config));

        assertThat(replayed.healthBetween(1, 20)).doesNotContain(NOT_READY);
        assertThat(replayed.healthBetween(35, 65)).containsOnly(NOT_READY);
        assertThat(replayed.incidentAt(55).severity().pages()).isTrue();
    }

    private static void assertPagesAs(Service expected, Incident incident) {
        assertThat(incident.severity().pages()).isTrue();
        assertThat(incident.impact().service()).isEqualTo(expected);
    }

    private static List<Service> impacts(Replayed replayed) {
        return replayed.incidents().stream()
                .map(Incident::impact)
                .filter(Objects::nonNull)
                .map(Impact::service)
                .toList();
    }
}
