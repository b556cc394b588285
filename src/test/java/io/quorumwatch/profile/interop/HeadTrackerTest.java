package io.quorumwatch.profile.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class HeadTrackerTest {

    private static final int LAST_SHARED = 10;

    @Test
    void aForkDisputesOnlyTheBlocksAboveItsStart() {
        HeadTracker left = node("left", 10, 11);
        HeadTracker right = node("right", 10, 11);

        assertThat(left.conflictsWith(right)).isTrue();
        assertThat(left.agreesWith(right, 5)).isTrue();
        assertThat(left.agreesWith(right, 11)).isFalse();
    }

    @Test
    void aForkStaysKnownWhenOneNodeSkipsTheOthersHead() {
        assertThat(node("left", 11, 12).conflictsWith(node("right", 11, 13))).isTrue();
        assertThat(node("left", 11, 12).conflictsWith(node("left", 11, 13))).isFalse();
    }

    private static HeadTracker node(String fork, int... heads) {
        HeadTracker tracker = new HeadTracker(kept -> {}, replaced -> {});
        for (int number : heads) {
            tracker.acceptHead(
                    new Block(number, hash(fork, number), hash(fork, number - 1), number, BigInteger.ZERO, 0),
                    null,
                    null);
        }
        return tracker;
    }

    private static String hash(String fork, int number) {
        return (number > LAST_SHARED ? fork : "shared") + number;
    }
}
