package io.quorumwatch.profile.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.math.BigInteger;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** A chain with two-second blocks that began at second 0. */
class CatchUpTest {

    private final CatchUp node = new CatchUp();
    private long now = 10_000;

    /** Returns how many of the scrapes hid the chain. */
    @CanIgnoreReturnValue
    private int scrape(int seconds, LongUnaryOperator heightAt) {
        int hidden = 0;
        for (long end = now + seconds; now < end; now += 2) {
            long height = heightAt.applyAsLong(now);
            node.accept(new Block(height, "hash", "parent", 2 * height, BigInteger.ZERO, 0), now);
            hidden += node.hidesChain() ? 1 : 0;
        }
        return hidden;
    }

    @Test
    void aNodeThatWentBackHidesItsChainUntilItIsCurrent() {
        scrape(20, time -> time / 2);
        node.interrupt();

        assertThat(scrape(60, time -> 4559 + 5 * (time - 10_020))).isEqualTo(30);
        assertThat(node.rewind()).isEqualTo("went back 450 blocks");
        assertThat(node.blocksBehind()).isBetween(180L, 200L);

        scrape(2, time -> time / 2);
        assertThat(node.blocksBehind()).isZero();
    }

    @Test
    void restartsDoNotHideAStoppedChain() {
        scrape(60, time -> 5000);
        for (int restart = 0; restart < 10; restart++) {
            node.interrupt();
            assertThat(scrape(4, time -> 5000)).isZero();
        }
    }

    @Test
    void neitherAConstantDelayNorALaggingBackendIsACatchUp() {
        scrape(20, time -> time / 2 - 300);

        assertThat(scrape(600, time -> time / 12 * 6 - 300)).isZero();
        assertThat(scrape(600, time -> 5000 - time % 4 * 100)).isZero();
    }
}
