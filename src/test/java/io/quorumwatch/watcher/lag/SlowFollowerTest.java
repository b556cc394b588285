package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.MEMBER_LAGGING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.watcher.rule.Scene;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower whose disk is slow is behind all the time, now a little more and now a little less: that is one lag. */
class SlowFollowerTest {

    private static final int WRITES = 20;

    private final Scene scene = Scene.cluster(3);
    private double leaderIndex = 1000;

    @BeforeEach
    void underSteadyWrites() {
        scene.all(actor -> actor.commits(0));
        follow(0, 10);
    }

    /** What an etcd did whose disk needed a second for each fsync: four incidents in three minutes. */
    @Test
    void aLagThatStaysAboutAsLongAsALookIsOneLag() {
        for (int turn = 0; turn < 6; turn++) {
            follow(WRITES + 8, 10);
            follow(WRITES + 2, 10);
        }
        assertThat(timesFired()).isEqualTo(1);
        scene.expectFiring(MEMBER_LAGGING, "server-3", Severity.WARNING);
    }

    @Test
    void aFollowerThatHasCaughtUpIsCalmAfterFiveSeconds() {
        follow(WRITES + 8, 10);
        scene.expectFiring(MEMBER_LAGGING, "server-3", Severity.WARNING);

        follow(0, 7);
        scene.expect(MEMBER_LAGGING, "server-3", VerdictState.OK);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6})
    void catchingUpAfterEachSlowFsyncIsNoRecovery(int fsyncSeconds) {
        scene.actor(3).says(Signal.FSYNC_P99, fsyncSeconds);
        for (int sync = 0; sync < 12; sync++) {
            follow(WRITES + 8, fsyncSeconds);
            follow(0, fsyncSeconds + 1);
        }
        assertThat(timesFired()).isEqualTo(1);
        scene.expect(MEMBER_LAGGING, "server-3", VerdictState.FIRING);

        follow(0, fsyncSeconds + 7);
        scene.expect(MEMBER_LAGGING, "server-3", VerdictState.OK);
    }

    /** What keeps a lag going does not begin one. */
    @Test
    void aFollowerThatWasNeverALookBehindDoesNotLag() {
        follow(WRITES - 2, 60);
        assertThat(timesFired()).isZero();
        scene.expect(MEMBER_LAGGING, "server-3", VerdictState.OK);
    }

    @Test
    void nobodyKnowsWhetherAFollowerStillLagsThatIsNotSeen() {
        follow(WRITES + 8, 10);
        scene.actor(3).fails(ScrapeFailure.TIMEOUT);
        follow(WRITES + 8, 5);
        scene.expectUnknown(MEMBER_LAGGING, "server-3", "member-unseen");
    }

    /** For so many seconds the third member is so many entries behind. */
    private void follow(int behind, int seconds) {
        for (int second = 0; second < seconds; second++) {
            leaderIndex += WRITES;
            scene.actor(1).commitIndex(leaderIndex);
            scene.actor(2).commitIndex(leaderIndex);
            scene.actor(3).commitIndex(leaderIndex - behind);
            scene.run(1);
        }
    }

    private long timesFired() {
        return scene.said(MEMBER_LAGGING).stream()
                .filter(verdict -> verdict.firing() && verdict.previous() != VerdictState.FIRING)
                .map(Verdict::at)
                .count();
    }
}
