package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What can go wrong with a Netsy cluster, each from its pages alone. */
@Tag("simulation")
class NetsyFaultsTest {

    private static final Duration UNTIL_RUNNING = Duration.ofSeconds(30);

    private final NetsyWatch watch = new NetsyWatch(3);
    private final FakeNetsy cluster = watch.cluster();

    private void runs() {
        watch.watchFor(UNTIL_RUNNING);
        assertThat(watch.fired()).as("before").isEmpty();
    }

    private Incident incident() {
        assertThat(watch.latest()).hasSize(1);
        return watch.latest().values().iterator().next();
    }

    @Test
    void aHealthyClusterIsQuietWhetherItIsWrittenToOrNot() {
        watch.watchFor(Duration.ofMinutes(10));
        cluster.writeNothing();
        watch.watchFor(Duration.ofMinutes(10));

        assertThat(watch.fired()).isEmpty();
        assertThat(watch.incidents()).isEmpty();
    }

    @Test
    void aNodeThatIsAloneLacksNobodyToConfirmItsWrites() {
        NetsyWatch alone = new NetsyWatch(1);
        alone.watchFor(Duration.ofMinutes(10));

        assertThat(alone.cluster().primary()).isEqualTo("node-1");
        assertThat(alone.fired()).isEmpty();
    }

    @Test
    void aPrimaryThatDiesIsAStoppedMemberAndNoLackOfALeader() {
        runs();
        String primary = cluster.primary();
        cluster.kill(primary);
        watch.watchFor(Duration.ofMinutes(1));

        assertThat(watch.fired()).contains("member-down").doesNotContain("leader-absent", "quorum-lost");
        assertThat(incident().firstCause().cause()).isEqualTo("member-stopped");
        assertThat(incident().firstCause().subjects()).containsExactly(primary);

        cluster.start(primary);
        watch.watchFor(Duration.ofMinutes(3));
        assertThat(watch.firing()).isEmpty();
    }

    @Test
    void aMajorityThatDiesIsALostQuorum() {
        runs();
        cluster.kill(cluster.elector());
        cluster.kill(cluster.primary());
        watch.watchFor(Duration.ofSeconds(25));

        assertThat(watch.firing()).contains("quorum-lost").doesNotContain("leader-absent");
        assertThat(incident().firstCause().cause()).isEqualTo("member-stopped");
    }

    @Test
    void noPrimaryAmongHealthyNodesIsAnAbsentLeader() {
        runs();
        cluster.primaryStepsDown();
        watch.watchFor(Duration.ofSeconds(14));
        assertThat(watch.fired()).isEmpty();

        watch.watchFor(Duration.ofSeconds(6));
        assertThat(watch.firing()).containsExactly("leader-absent");
    }

    @Test
    void electionsWithoutAHealthyCandidateAreInVain() {
        runs();
        cluster.replicas().forEach(cluster::degrade);
        cluster.kill(cluster.primary());
        watch.watchFor(Duration.ofSeconds(35));

        assertThat(watch.firing()).contains("election-fruitless", "leader-absent", "member-degraded");
    }

    @Test
    void aNodeThatTheElectorHasStruckOffIsMissed() {
        runs();
        cluster.strikeOff();
        watch.watchFor(Duration.ofSeconds(125));

        assertThat(watch.firing()).containsExactly("server-registry-incomplete");
    }

    @Test
    void twoPrimariesForOneLookAreNoneAndForLongerAreTwo() {
        runs();
        String other = cluster.replicas().get(0);
        cluster.becomePrimary(other);
        watch.watchFor(Duration.ofSeconds(1));
        cluster.stepDown(other);
        watch.watchFor(Duration.ofSeconds(20));
        assertThat(watch.fired()).isEmpty();

        cluster.becomePrimary(other);
        watch.watchFor(Duration.ofSeconds(12));
        assertThat(watch.firing()).contains("leader-multiple");
    }

    @Test
    void aReplicaWithoutItsStreamIsNamed() {
        runs();
        String replica = cluster.replicas().get(1);
        cluster.cutOff(replica);
        watch.watchFor(Duration.ofMinutes(1));

        assertThat(watch.fired()).contains("partition", "bond-missing").doesNotContain("leader-absent");
        assertThat(incident().firstCause().cause()).isEqualTo("network-partition");
        assertThat(incident().firstCause().next()).contains(replica);

        cluster.heal(replica);
        watch.watchFor(Duration.ofMinutes(2));
        assertThat(watch.firing()).isEmpty();
    }

    @Test
    void writesThatNobodyConfirmsWaitForObjectStorage() {
        runs();
        cluster.replicas().forEach(cluster::degrade);
        watch.watchFor(Duration.ofSeconds(75));
        assertThat(watch.firing()).containsExactly("member-degraded", "quorum-margin", "quorum-writes-lost");
        assertThat(watch.firedAbout("member-degraded")).isEqualTo(Set.copyOf(cluster.replicas()));

        cluster.writeNothing();
        watch.watchFor(Duration.ofMinutes(4));
        assertThat(watch.firing()).as("nothing waits any more").containsExactly("member-degraded", "quorum-margin");
    }

    @Test
    void aDegradedNodeIsToBeStartedAnew() {
        runs();
        String replica = cluster.replicas().get(0);
        cluster.degrade(replica);
        watch.watchFor(Duration.ofMinutes(1));

        assertThat(watch.firing()).containsExactly("member-degraded", "quorum-margin");
        assertThat(incident().firstCause().next()).contains("restart " + replica);
    }

    @Test
    void aPrimaryThatDrainsForEverIsStuck() {
        runs();
        String primary = cluster.primary();
        cluster.primaryDrainsForEver();
        watch.watchFor(Duration.ofMinutes(1));

        assertThat(watch.firing()).containsExactly("lead-change-stuck", "leader-absent");
        assertThat(watch.firedAbout("lead-change-stuck")).containsExactly(primary);
    }

    @Test
    void objectStorageThatIsAwayIsToldBeforeTheBufferIsFull() {
        runs();
        cluster.storageIsAway(true);
        watch.watchFor(Duration.ofSeconds(80));
        assertThat(watch.fired()).containsExactly("object-storage-failing");
        watch.watchFor(Duration.ofSeconds(15));
        assertThat(watch.firing()).containsExactly("object-storage-behind", "object-storage-failing");
        assertThat(incident().firstCause().next()).contains(cluster.primary());

        cluster.storageIsAway(false);
        watch.watchFor(Duration.ofMinutes(5));
        assertThat(watch.firing()).isEmpty();
    }

    @Test
    void anElectorThatIsGoneForLongIsMissed() {
        runs();
        cluster.electorStepsDown();
        watch.watchFor(Duration.ofSeconds(50));
        assertThat(watch.fired()).isEmpty();
        watch.watchFor(Duration.ofSeconds(15));
        assertThat(watch.firing()).containsExactly("elector-absent");
    }

    @Test
    void anElectorThatDiesIsFollowedByAnotherOne() {
        runs();
        cluster.kill(cluster.elector());
        watch.watchFor(Duration.ofMinutes(2));

        assertThat(watch.fired()).containsExactly("member-down", "quorum-margin");
    }

    @Test
    void twoElectorsMayEachChooseAPrimary() {
        runs();
        cluster.becomeElector(cluster.primary());
        watch.watchFor(Duration.ofSeconds(18));
        assertThat(watch.fired()).isEmpty();
        watch.watchFor(Duration.ofSeconds(5));
        assertThat(watch.firing()).containsExactly("elector-multiple");
    }

    @ParameterizedTest
    @CsvSource({
        "elector-absent, netsy_state_elector",
        "elector-multiple, netsy_state_elector",
        "quorum-writes-lost, netsy_primary_write_path",
        "object-storage-behind, netsy_primary_chunk_buffer_age_seconds"
    })
    void whatIsNotExportedIsABlindSpotAndNotWell(String condition, String family) {
        NetsyWatch blind = new NetsyWatch(3, family);
        blind.watchFor(UNTIL_RUNNING);

        assertThat(blind.fired()).isEmpty();
        assertThat(blind.last(new Topic(condition, null)))
                .returns(VerdictState.UNKNOWN, Verdict::state)
                .returns(UnknownReason.NO_SIGNAL.word(), Verdict::reason);
    }

    @Test
    void whetherThereIsAnElectorIsUnknownWhileANodeIsHidden() {
        runs();
        cluster.freeze(cluster.elector());
        watch.watchFor(Duration.ofSeconds(25));

        assertThat(watch.state(new Topic("elector-absent", null))).isEqualTo(VerdictState.UNKNOWN);
    }

    @Test
    void aPageOfAnotherClusterIsNoSecondPrimary() {
        runs();
        watch.mistake(cluster.primary());
        watch.watchFor(Duration.ofMinutes(3));

        assertThat(watch.fired()).doesNotContain("leader-multiple", "history-rewritten", "history-diverging");
        assertThat(watch.firing()).contains("member-booting");
        assertThat(incident().firstCause().cause()).isEqualTo("wrong-group");
    }

    @Test
    void whatStandsGoesOnWhenTheAgentIsStartedAnew() {
        runs();
        cluster.replicas().forEach(cluster::degrade);
        watch.watchFor(Duration.ofSeconds(75));
        String id = incident().id();
        watch.agentRestarts();
        watch.watchFor(Duration.ofSeconds(10));

        assertThat(watch.firing()).containsExactly("member-degraded", "quorum-margin", "quorum-writes-lost");
        assertThat(incident().id()).isEqualTo(id);
    }

    @Test
    void whereThePrimaryWaitsForNobodyItLosesNothingWithItsReplicas() {
        cluster.waitForNobody();
        runs();
        cluster.replicas().forEach(cluster::kill);
        watch.watchFor(Duration.ofMinutes(2));

        assertThat(watch.fired()).containsExactly("member-down");
    }

    @Test
    void aLookThatIsLostNowAndThenIsNoLostBond() {
        runs();
        String replica = cluster.replicas().get(1);
        for (int i = 0; i < 8; i++) {
            cluster.hide(replica);
            watch.watchFor(Duration.ofSeconds(2));
            cluster.show(replica);
            watch.watchFor(Duration.ofSeconds(60));
        }

        assertThat(watch.fired()).isEmpty();
    }

    @Test
    void timeWithoutAPrimaryCountsWhileTheElectorIsFrozen() {
        cluster.selfDegradeOnHeartbeatFailure();
        runs();
        String elector = cluster.elector();
        if (elector.equals(cluster.primary())) {
            cluster.electorStepsDown();
            elector = cluster.replicas().get(0);
            cluster.becomeElector(elector);
        }
        cluster.freeze(elector);
        // Two heartbeats fail before the Primary drains, and its last commit counts for three scrapes.
        watch.watchFor(Duration.ofSeconds(6 + 15));
        assertThat(watch.firing()).contains("leader-absent");
        watch.watchFor(Duration.ofSeconds(45));
        assertThat(watch.last(new Topic("leader-absent", null)))
                .returns(VerdictState.FIRING, Verdict::state)
                .returns(Severity.PAGE, Verdict::severity);
    }

    @Test
    void aFrozenPrimaryThatNobodyCanFollowPages() {
        runs();
        cluster.replicas().forEach(cluster::degrade);
        cluster.freeze(cluster.primary());
        watch.watchFor(Duration.ofMinutes(2));

        assertThat(watch.state(new Topic("leader-absent", null))).isEqualTo(VerdictState.FIRING);
        assertThat(incident().severity()).isGreaterThanOrEqualTo(Severity.PAGE);
    }
}
