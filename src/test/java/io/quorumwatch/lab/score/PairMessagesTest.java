package io.quorumwatch.lab.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.lab.score.Observed.Chat;
import io.quorumwatch.lab.score.Observed.IncidentChange;
import io.quorumwatch.lab.score.Score.Check;
import io.quorumwatch.lab.score.Score.Miss;
import io.quorumwatch.lab.score.Truth.Injected;
import io.quorumwatch.lab.score.Truth.Sample;
import io.quorumwatch.lab.score.Truth.Write;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** m0 is stopped from second 10 to 100, and m1 is frozen from second 50 to 150. */
class PairMessagesTest {

    private static final Truth TRUTH = new Truth(
            "kv",
            List.of(
                    new Injected("kill-follower", List.of("m0"), 10_000, 100_000),
                    new Injected("freeze-leader", List.of("m1"), 50_000, 150_000)),
            10_000,
            80_000,
            100_000,
            150_000,
            200_000,
            List.of(),
            Map.of("m0", writes(10_000, 100_000), "m1", writes(50_000, 150_000), "m2", writes(50_000, 100_000)),
            null,
            false,
            times().map(at -> new Sample(
                            at,
                            null,
                            at >= 10_000 && at < 100_000
                                    ? Map.of("m1", 1L, "m2", 2L)
                                    : Map.of("m0", 3L, "m1", 1L, "m2", 2L)))
                    .toList());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            80  | kv is down: m0 has stopped              | m1 does not respond. | Start m0.                      |
            80  | kv is down: m0 has stopped              | There is no leader.  | Start m0 or m1.                | UNNAMED_VOTER
            55  | kv is down: m0 has stopped              | There is no leader.  | Start m0.                      |
            30  | kv is serving, but m0 has stopped       | m1 leads.            | Read the log of m1.            | WRONG_STEP
            30  | kv is serving, but m0 has stopped       | m1 leads.            | Do not restart m1 yet.         |
            130 | kv is serving, but m1 does not respond  | m0 restarted.        | Check the host of m1.          |
            130 | kv is serving, but m0 keeps exiting     | m1 does not respond. | Read the log of m0.            | PAST_AS_PRESENT
            105 | kv is serving, but m0 keeps exiting     | m1 does not respond. | Read the log of m0.            |
            180 | kv is serving, but outages keep recurring | m1 leads.          | Read the logs of the leaders.  | PAST_AS_PRESENT
            """)
    void comparesAMessageWithTheProcesses(long second, String title, String fact, String step, Check miss) {
        Chat message = new Chat(second * 1000, "Updated (page): " + title + "\n" + fact + "\nNext: " + step);

        assertThat(misses(List.of(), List.of(message)))
                .isEqualTo(Stream.ofNullable(miss).toList());
    }

    @Test
    void anIncidentMustResolve() {
        IncidentChange open = new IncidentChange(20_000, "a", false, "unknown", List.of(), List.of(), false, null);

        assertThat(misses(List.of(open), List.of())).containsExactly(Check.NO_RESOLUTION);
    }

    private static List<Check> misses(List<IncidentChange> incidents, List<Chat> chat) {
        Observed observed = new Observed(List.of(), Map.of(), incidents, List.of(), 0, 0, List.of(), chat);
        return new PairMessages(TRUTH)
                .misses(observed).stream().map(Miss::check).toList();
    }

    private static List<Write> writes(long failingFrom, long failingUntil) {
        return times().map(at -> new Write(at, at < failingFrom || at >= failingUntil))
                .toList();
    }

    private static Stream<Long> times() {
        return LongStream.rangeClosed(0, 200).mapToObj(second -> second * 1000);
    }
}
