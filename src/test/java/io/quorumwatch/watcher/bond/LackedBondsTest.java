package io.quorumwatch.watcher.bond;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.watcher.bond.LackedBonds.Bond;
import org.junit.jupiter.api.Test;

class LackedBondsTest {

    @Test
    void whereNobodyLacksABondNoneIsMissing() {
        assertThat(LackedBonds.of(new int[] {0, 0, 0})).isEmpty();
    }

    @Test
    void twoMembersThatLackOneEachLackTheOneBetweenThem() {
        assertThat(LackedBonds.of(new int[] {0, 1, 0, 1, 0})).containsExactly(new Bond(1, 3));
    }

    @Test
    void whoLacksTwoLacksThemToTheTwoThatLackOne() {
        assertThat(LackedBonds.of(new int[] {1, 0, 2, 1})).containsExactlyInAnyOrder(new Bond(0, 2), new Bond(2, 3));
    }

    @Test
    void whoIsCutOffLacksEverybody() {
        assertThat(LackedBonds.of(new int[] {1, 3, 1, 1}))
                .containsExactlyInAnyOrder(new Bond(0, 1), new Bond(1, 2), new Bond(1, 3));
    }

    /** Four that lack one each lack two of six bonds, in three ways. */
    @Test
    void whatMayBeOneOfSeveralIsNotProven() {
        assertThat(LackedBonds.of(new int[] {1, 1, 1, 1})).isEmpty();
        assertThat(LackedBonds.of(new int[] {3, 3, 2, 2, 2})).isEmpty();
    }

    /** A member may count a bond that its peer has given up. */
    @Test
    void numbersThatFitNoBondsProveNone() {
        assertThat(LackedBonds.of(new int[] {1, 0, 0})).isEmpty();
        assertThat(LackedBonds.of(new int[] {2, 1, 0})).isEmpty();
        assertThat(LackedBonds.of(new int[] {7, 1, 1})).isEmpty();
    }
}
