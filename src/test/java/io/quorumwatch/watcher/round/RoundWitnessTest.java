package io.quorumwatch.watcher.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Times are milliseconds; pages are looked at every second unless the test says otherwise. */
class RoundWitnessTest {

    private final RoundWitness witness = new RoundWitness();
    private @Nullable Instant newest;

    private static Instant at(long millis) {
        return Instant.ofEpochMilli(millis);
    }

    private void line(long millis) {
        newest = KnownRounds.later(newest, at(millis));
        witness.logged(at(millis), newest, 1);
    }

    private void page(long before, long millis, long rounds) {
        witness.shown(at(before), at(millis), rounds);
    }

    private void lastIs(long millis) {
        assertThat(witness.lastFinalizedAt()).isEqualTo(at(millis));
    }

    @Test
    void nothingIsKnownBeforeTheFirst() {
        assertThat(witness.lastFinalizedAt()).isNull();
    }

    @Test
    void aLineTellsTheMomentAndThePageAfterItNothingNew() {
        line(7_580);
        page(7_557, 8_557, 1);
        lastIs(7_580);
    }

    @Test
    void aLineThatIsReadAfterThePageStillTellsTheMoment() {
        page(7_557, 8_557, 1);
        lastIs(8_557);
        line(7_580);
        lastIs(7_580);
    }

    @Test
    void aRoundOfWhichOnlyPagesTellWasFinalizedWhenTheyShowIt() {
        line(7_580);
        page(7_557, 8_557, 1);
        page(10_557, 11_557, 1);
        lastIs(11_557);
    }

    @Test
    void aLineThatIsMissingAmongThoseOfSeveralRoundsIsMissed() {
        line(1_000);
        page(0, 5_000, 2);
        lastIs(5_000);
    }

    @Test
    void severalRoundsBetweenTwoLooksAreAllToldByLogs() {
        line(1_000);
        line(4_000);
        page(0, 5_000, 2);
        lastIs(4_000);
    }

    @Test
    void aLogThatWasLostTellsTheMomentAgainWithItsNextLine() {
        for (int round = 1; round <= 5; round++) {
            page(3_000 * round - 1_000, 3_000 * round, 1);
        }
        line(17_100);
        lastIs(17_100);
        page(17_000, 18_000, 1);
        lastIs(17_100);
    }

    @Test
    void oldLinesThatAreReadLateTakeNothingBack() {
        page(90_000, 91_000, 1);
        for (int round = 1; round <= 10; round++) {
            line(3_000 * round);
        }
        lastIs(91_000);
    }

    @Test
    void aLineJustBeforeALookThatDoesNotShowItsRoundIsLaidBesideTheNextLook() {
        line(1_000);
        line(4_990);
        page(0, 5_000, 1);
        lastIs(4_990);
        page(5_000, 6_000, 1);
        lastIs(4_990);
    }

    @Test
    void linesFromBeforeTheFirstPageHideNoLostOne() {
        for (int round = 1; round <= 10; round++) {
            line(3_000 * round);
        }
        page(29_500, 34_500, 2);
        lastIs(34_500);
    }
}
