package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.DATABASE_FULL;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.watcher.rule.Scene;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A database that nears its quota can wait for ten minutes; one that has reached it refuses every write. */
class DatabaseQuotaTest {

    private static final double QUOTA = 2_147_483_648.0;

    private final Scene scene = Scene.cluster(3);
    private int applied = 328;

    @BeforeEach
    void useEtcdRules() {
        scene.useRulesOf("etcd");
    }

    @Test
    void aMemberWithRoomIsNotNamedAsFull() {
        scene.actor(1).says(Signal.DATABASE_BYTES, 0.4 * QUOTA);
        scene.actor(1).says(Signal.DATABASE_QUOTA_BYTES, QUOTA);
        databaseHolds(QUOTA);
        scene.run(3);
        assertThat(scene.verdict(DATABASE_FULL, "server-2").texts("full")).containsExactly("server-2");
    }

    @Test
    void aDatabaseThatNearsItsQuotaIsNotFull() {
        databaseHolds(0.97 * QUOTA);
        scene.run(15);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    @Test
    void aFullDatabaseIsCriticalAtTheThirdLook() {
        databaseHolds(0.5 * QUOTA);
        scene.run(10);
        databaseHolds(QUOTA + 13_056);
        scene.run(2);
        scene.looksAgainAt(2);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);

        scene.run(1);
        scene.expectFiring(DATABASE_FULL, "server-2", Severity.CRITICAL);
    }

    /** What did not fit is not in it: seen of etcd 3.4, which then refused writes of every size. */
    @Test
    void aDatabaseThatLacksTheRoomForOneMoreWriteIsFull() {
        databaseHolds(QUOTA - 961_792);
        scene.run(3);
        scene.expectFiring(DATABASE_FULL, "server-2", Severity.CRITICAL);
    }

    @Test
    void aDatabaseThatIsFullForAMomentOnlyIsNoneThatIsFull() {
        databaseHolds(QUOTA);
        scene.run(2);
        databaseHolds(0.97 * QUOTA);
        scene.run(2);
        databaseHolds(QUOTA);
        scene.run(2);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    /** Seen of etcd 3.4 after compaction and defragmentation: it refuses writes until its alarm is disarmed. */
    @Test
    void aDatabaseThatWasFullRefusesWritesUntilOneSucceeds() {
        databaseHolds(QUOTA);
        scene.actor(2).says(Signal.DATABASE_WRITES, 1336);
        scene.run(3);
        databaseHolds(0.07 * QUOTA);
        scene.run(60);
        scene.expectFiring(DATABASE_FULL, "server-2", Severity.CRITICAL);
        assertThat(scene.verdict(DATABASE_FULL, "server-2").evidence()).containsEntry("writes_taken", 0L);

        scene.actor(2).says(Signal.DATABASE_WRITES, 1337);
        scene.run(7);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    /** The alarm is stored beside the keys. */
    @Test
    void aRestartDoesNotEndThat() {
        databaseHolds(QUOTA);
        scene.actor(2).says(Signal.DATABASE_WRITES, 1336);
        scene.run(3);
        databaseHolds(0.07 * QUOTA);
        scene.actor(2).restarts();
        scene.actor(2).says(Signal.DATABASE_WRITES, 0);
        scene.run(10);
        scene.expectFiring(DATABASE_FULL, "server-2", Severity.CRITICAL);
    }

    @Test
    void aDatabaseThatNeverWasFullNeedsNoWriteToBeWell() {
        databaseHolds(QUOTA);
        scene.actor(2).says(Signal.DATABASE_WRITES, 1336);
        scene.run(2);
        databaseHolds(0.07 * QUOTA);
        scene.run(10);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    /** Seen of etcd 3.4 with a quota of 16 MB: one write did not fit, and from then on none was taken, at 97 % of the quota. */
    @Test
    void aSmallDatabaseIsFullWhenEntriesAreCommittedAndNoneIsWritten() {
        smallDatabaseHolds(15_564_800);
        scene.actor(2).says(Signal.DATABASE_WRITES, 318);
        apply(10, 5);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);

        apply(10, 1);
        scene.expectFiring(DATABASE_FULL, "server-2", Severity.CRITICAL);
    }

    /** Seen of etcd 3.4: the alarm was disarmed, too little had been freed, and the next write raised it again. */
    @Test
    void aDatabaseThatWasFullIsSoonFoundFullAgain() {
        smallDatabaseHolds(15_564_800);
        scene.actor(2).says(Signal.DATABASE_WRITES, 318);
        apply(10, 6);
        scene.actor(2).says(Signal.DATABASE_WRITES, 319);
        apply(1, 7);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);

        apply(1, 2);
        scene.expectFiring(DATABASE_FULL, "server-2", Severity.CRITICAL);
    }

    @Test
    void aSmallDatabaseThatTakesSmallerWritesIsNotFull() {
        smallDatabaseHolds(15_564_800);
        for (int second = 0; second < 20; second++) {
            scene.actor(2).says(Signal.DATABASE_WRITES, 318 + 10 * second);
            apply(10, 1);
        }
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    @Test
    void entriesOfTheProcessBeforeAreNotHeldAgainstASmallDatabase() {
        smallDatabaseHolds(15_564_800);
        scene.actor(2).says(Signal.DATABASE_WRITES, 318);
        apply(10, 3);
        scene.actor(2).restarts();
        scene.actor(2).says(Signal.DATABASE_WRITES, 0);
        apply(10, 3);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    /** Leases and locks commit entries that write nothing. */
    @Test
    void aDatabaseWithRoomNeedsNoWrites() {
        smallDatabaseHolds(14_000_000);
        scene.actor(2).says(Signal.DATABASE_WRITES, 318);
        apply(10, 60);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    @Test
    void withRoomADatabaseIsWellThatDoesNotTellOfItsWrites() {
        databaseHolds(QUOTA);
        scene.run(3);
        databaseHolds(0.07 * QUOTA);
        scene.run(7);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    @Test
    void whoTellsOfItsWritesNoMoreIsJudgedByItsRoom() {
        databaseHolds(QUOTA);
        scene.actor(2).says(Signal.DATABASE_WRITES, 1336);
        scene.run(3);
        scene.actor(2).says(Signal.DATABASE_WRITES, Double.NaN);
        databaseHolds(0.07 * QUOTA);
        scene.run(7);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    /** etcd says -1 where its quota is switched off. */
    @Test
    void aDatabaseWithoutAQuotaIsNeverFull() {
        databaseHolds(QUOTA);
        scene.actor(2).says(Signal.DATABASE_QUOTA_BYTES, -1);
        scene.actor(2).says(Signal.DATABASE_WRITES, 1336);
        apply(10, 10);
        scene.expect(DATABASE_FULL, "server-2", VerdictState.OK);
    }

    @Test
    void nobodyKnowsWhetherADatabaseIsFullThatIsNotSeenOrNotTold() {
        databaseHolds(QUOTA);
        scene.run(10);
        scene.actor(2).fails(ScrapeFailure.TIMEOUT);
        scene.run(5);
        scene.expectUnknown(DATABASE_FULL, "server-2", "member-unseen");
        scene.expectUnknown(DATABASE_FULL, "server-1", "no-signal");
    }

    private void apply(int entriesPerSecond, int seconds) {
        for (int second = 0; second < seconds; second++) {
            applied += entriesPerSecond;
            scene.actor(2).says(Signal.APPLIED_INDEX, applied);
            scene.run(1);
        }
    }

    private void smallDatabaseHolds(double bytes) {
        scene.actor(2).says(Signal.DATABASE_BYTES, bytes);
        scene.actor(2).says(Signal.DATABASE_QUOTA_BYTES, 16_000_000);
    }

    private void databaseHolds(double bytes) {
        scene.actor(2).says(Signal.DATABASE_BYTES, bytes);
        scene.actor(2).says(Signal.DATABASE_QUOTA_BYTES, QUOTA);
    }
}
