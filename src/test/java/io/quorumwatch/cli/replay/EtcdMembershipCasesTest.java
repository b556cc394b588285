package io.quorumwatch.cli.replay;

import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static io.quorumwatch.bus.HealthStatus.NOT_READY;
import static io.quorumwatch.bus.HealthStatus.READY;
import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Health and restart advice on recordings of real etcd clusters. They hold metrics only, without probes. */
@Tag("simulation")
class EtcdMembershipCasesTest {

    @Test
    void countsAVoterThatWasAddedAndNeverStarted() {
        Replayed run = replay("unstarted-voter");
        assertThat(run.adviceAt(5, "m1").safe()).isTrue();
        assertThat(run.adviceAt(9, "m1").safe()).isFalse();
        assertThat(run.adviceAt(45, "m1").safe()).isFalse();
        assertThat(run.adviceAt(45, "m1").voters()).isEqualTo(4);
        assertThat(run.firingAt(45)).containsExactly("quorum-margin");
        assertThat(run.healthAt(45)).isEqualTo(AFFECTED);
        assertThat(run.firingAt(END)).contains("quorum-lost");
        assertThat(run.healthBetween(62, END)).containsExactly(NOT_READY);
    }

    @Test
    void aSingleMemberLosesQuorumWhenASecondVoterIsAdded() {
        Replayed run = replay("single-node-member-add");
        assertThat(run.healthBetween(2, 35)).containsExactly(READY);
        assertThat(run.firingAt(END)).contains("quorum-lost", "leader-absent");
        assertThat(run.healthAt(END)).isEqualTo(NOT_READY);
    }

    @Test
    void doesNotTrustTheLearnerGaugeOfOldVersions() {
        Replayed run = replay("learner-counted-as-voter");
        assertThat(run.adviceAt(9, "m1").reason()).isEqualTo(Reason.MEMBERSHIP_UNKNOWN);
        assertThat(run.healthAt(END)).isEqualTo(NOT_READY);
    }

    @Test
    void aConfiguredLearnerDoesNotCountTowardsQuorum() {
        RestartAdvice advice = replay("learner-role-advice").adviceAt(5, "m1");
        assertThat(advice.reason()).isEqualTo(Reason.MAJORITY_AT_RISK);
        assertThat(advice.voters()).isEqualTo(2);
    }

    @Test
    void aLoadBalancerIsNoCrashLoop() {
        Replayed run = replay("load-balancer");
        assertThat(run.fired()).isEmpty();
        assertThat(run.healthBetween(2, END)).doesNotContain(NOT_READY);
        assertThat(run.advice()).noneMatch(change -> change.advice().safe());
        assertThat(run.adviceAt(END, run.advice().get(0).member()).reason()).isEqualTo(Reason.AMBIGUOUS_ADDRESS);
    }

    @Test
    void aDeadMemberThatLeftDiscoveryStillCounts() {
        Replayed run = replay("member-leaves-discovery");
        assertThat(run.fired()).containsExactly("quorum-margin");
        assertThat(run.healthAt(END)).isEqualTo(AFFECTED);
        assertThat(run.advice()).noneMatch(change -> change.advice().safe());
    }

    @Test
    void aMemberListedTwiceCountsOnce() {
        Replayed run = replay("member-listed-twice");
        assertThat(run.fired()).containsExactly("quorum-margin");
        assertThat(run.healthBetween(2, END)).containsExactly(READY, AFFECTED);
        assertThat(run.advice()).noneMatch(change -> change.advice().safe());
    }

    @Test
    void aClosedMetricsPortDoesNotProveThatAMemberIsDown() {
        Replayed run = replay("metrics-port-closed");
        assertThat(run.advice())
                .isNotEmpty()
                .noneMatch(change -> change.advice().safe());
        assertThat(run.healthBetween(0, END)).containsExactly(NOT_READY);
    }

    @Test
    void refusesRestartsDuringDefragmentation() {
        Replayed run = replay("defrag");
        for (String member : List.of("m0", "m1", "m2")) {
            assertThat(run.adviceAt(30, member).reason()).isEqualTo(Reason.PROFILE_CONSTRAINT);
            assertThat(run.adviceAt(30, member).blocking()).containsExactly("m2");
            assertThat(run.adviceAt(END, member).reason()).isEqualTo(Reason.TOLERATED);
        }
        assertThat(run.healthBetween(2, END)).containsExactly(READY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"corrupt-alarm", "nospace-armed-before-start", "revision-divergence", "apply-stall-single"})
    void isNotReadyAndRefusesRestartsWhileRaftWorksAndClientsFail(String name) {
        Replayed run = replay(name);
        assertThat(run.healthAt(END)).isEqualTo(NOT_READY);
        assertThat(run.adviceAt(END, "m0").safe()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"silent-partition-5", "silent-leader-cut", "leader-kill"})
    void staysAvailableWhileAMinorityIsLost(String name) {
        assertThat(Replayed.of("recordings/etcd/" + name).healthBetween(5, END)).containsExactly(READY, AFFECTED);
    }

    private static Replayed replay(String name) {
        return Replayed.of("recordings/etcd/" + name);
    }
}
