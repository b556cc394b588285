package io.quorumwatch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.lab.testbed.Usage;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HarmResultTest {

    private static final HarmResult UNWATCHED = result(20, 0, 30, 30, 30, 30, 30);

    @Test
    void downtimeIsTheSumOfTheLongGapsBetweenWrites() {
        assertThat(HarmResult.downtime(Stream.of(500L, 32_000L, 2_000L, 35_000L), 1_000, 45_000))
                .isEqualTo(40);
    }

    @Test
    void aLongerDowntimeAndMissingRepliesAreHarm() {
        assertThat(result(45, 20, 30, 30, 30, 30, 30).harms(UNWATCHED)).containsExactly("downtime", "replies");
    }

    @Test
    void onlyGrowthThatContinuesIsHarm() {
        assertThat(result(20, 0, 50, 80, 80, 78, 80).harms(UNWATCHED)).isEmpty();
        assertThat(result(20, 0, 50, 65, 80, 95, 110).harms(UNWATCHED)).containsExactly("sockets");
    }

    private static HarmResult result(long downtime, int unanswered, long... sockets) {
        List<Integer> replies = Stream.concat(
                        Collections.nCopies(unanswered, 0).stream(),
                        Collections.nCopies(100 - unanswered, 200).stream())
                .toList();
        List<Usage> during =
                LongStream.of(sockets).mapToObj(count -> new Usage(9, count, 9)).toList();
        return new HarmResult(downtime, replies, during, during.get(0));
    }
}
