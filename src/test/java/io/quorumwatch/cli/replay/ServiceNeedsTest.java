package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Systems whose service is not a Raft majority. */
@Tag("simulation")
class ServiceNeedsTest {

    @Test
    void zipnetToleratesNoFailureButCanBeUpgraded() {
        RestartAdvice advice = Replayed.of("recordings/zipnet/quorum-no-logs").adviceAt(10, "server-1");

        assertThat(advice.safe()).isTrue();
        assertThat(advice.causesOutage()).isTrue();
        assertThat(advice.failureTolerance()).isZero();
        assertThat(advice.message()).contains("Rounds stop").doesNotContain("keep serving");
    }

    @Test
    void everyStoppedZipnetServerMustBeStarted() {
        Replayed replayed = Replayed.of("recordings/zipnet/quorum-no-logs");

        assertThat(replayed.incidentAt(40).firstCause().next()).startsWith("Start server-1 and server-2,");
        assertThat(replayed.incidentAt(80).impact().voters()).isEqualTo(new Impact.Voters(3, 2, 3));
    }

    @Test
    void zipnetIsUnprovenButReadyUntilItsRoundsStall() {
        Replayed replayed = Replayed.of("recordings/zipnet/five-groups");

        assertThat(replayed.incidentAt(45).impact().service()).isEqualTo(Impact.Service.UNKNOWN);
        assertThat(replayed.healthBetween(25, 45)).allMatch(HealthStatus::healthy);
        assertThat(replayed.healthAt(55)).isEqualTo(HealthStatus.NOT_READY);
    }

    @Test
    void roundsProveThatAServerHasOnlyLostItsMetricsPort() {
        Replayed replayed = Replayed.of("recordings/zipnet/no-metrics-port-modelled");

        // The first round after its restart is at second 30.
        assertThat(replayed.incidentAt(32).impact().service()).isEqualTo(Impact.Service.SERVING);
        assertThat(replayed.healthBetween(10, Replayed.END)).allMatch(HealthStatus::healthy);
    }

    @Test
    void aNetsyPrimaryServesWithoutReplicas() {
        assertThat(Replayed.of("recordings/netsy/sync-writes")
                        .incidentAt(60)
                        .impact()
                        .service())
                .isEqualTo(Impact.Service.SERVING);
    }

    @Test
    void theLastServingZksyncNodeMayNotRestart() {
        Replayed replayed = Replayed.of("recordings/zksync/last-node");

        assertThat(replayed.adviceAt(90, "external-1").reason()).isEqualTo(Reason.LAST_SERVING);
        assertThat(replayed.adviceAt(90, "external-2").safe()).isTrue();
    }

    @Test
    void aVoterMayRestartWhereAnyOtherIsEnough() {
        StarCluster cluster = new StarCluster(StarCluster.PROFILE + "service: {needs: any-member}", 2, 2, 1);
        cluster.run(40);
        RestartAdvice advice = cluster.advice(cluster.anyFollower());

        assertThat(advice.safe()).isTrue();
        assertThat(advice.failureTolerance()).isEqualTo(1);
    }

    @Test
    void aRestartCausesAnOutageWhereEveryMemberIsNeeded() {
        StarCluster cluster = new StarCluster(StarCluster.PROFILE + "service: {needs: every-member}", 3, 3, 1);
        cluster.run(40);

        assertThat(cluster.advice(cluster.anyFollower()).causesOutage()).isTrue();
    }

    @Test
    void patroniIsDownOnceItsReplicasFindTheLockFree() {
        Replayed replayed = Replayed.of("recordings/patroni/lagging");

        assertThat(replayed.incidentAt(40).impact().service()).isEqualTo(Impact.Service.UNKNOWN);
        assertThat(replayed.incidentAt(60).impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
        assertThat(replayed.incidentAt(60).severity().pages()).isTrue();
        assertThat(replayed.incidentAt(60).firstCause().next()).contains("quorumwatch recover");
        assertThat(replayed.fired()).doesNotContain("replay-stalled");
    }
}
