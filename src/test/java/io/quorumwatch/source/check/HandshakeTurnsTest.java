package io.quorumwatch.source.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.source.check.HandshakeTurns.Purpose;
import io.quorumwatch.source.check.HandshakeTurns.Turn;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandshakeTurnsTest {

    private static final Duration BEHIND = Duration.ofMillis(200);

    private final VirtualTime time = new VirtualTime();
    private Duration backlog = Duration.ZERO;
    private final HandshakeTurns turns =
            new HandshakeTurns(time, () -> backlog, delay -> Alarm.after(time, time, delay));

    private List<Turn> take(int count, Purpose purpose) {
        return Stream.generate(() -> turns.take(purpose)).limit(count).toList();
    }

    private static long granted(List<Turn> asked) {
        return asked.stream().filter(turn -> turn.granted().isComplete()).count();
    }

    @Test
    void anAgentThatIsBehindStartsAHandshakeOnlyWhenAnotherEndsOrHasTakenASecond() {
        backlog = BEHIND;
        List<Turn> asked = take(900, Purpose.SCRAPE);
        time.advance(Duration.ofMillis(900));
        assertThat(granted(asked)).isEqualTo(HandshakeTurns.ALWAYS_AVAILABLE);
        assertThat(turns.longestWait()).isEqualTo(Duration.ofMillis(900));

        asked.get(0).end();
        assertThat(granted(asked)).isEqualTo(HandshakeTurns.ALWAYS_AVAILABLE + 1);

        time.advance(Duration.ofMillis(200));
        assertThat(granted(asked)).isEqualTo(2L * HandshakeTurns.ALWAYS_AVAILABLE);
    }

    @Test
    void frozenMembersHardlyDelayEachOtherWhileTheAgentKeepsUp() {
        List<Turn> asked = take(300, Purpose.SCRAPE);

        time.advance(Duration.ofMillis(900));
        assertThat(granted(asked)).isEqualTo(HandshakeTurns.MAX_IN_FLIGHT);

        time.advance(Duration.ofMillis(300));
        assertThat(granted(asked)).isEqualTo(300);
        assertThat(turns.longestWait()).isZero();
        assertThat(time.timers()).isZero();
    }

    @Test
    void aScrapeGoesBeforeTheChecksThatWait() {
        backlog = BEHIND;
        List<Turn> checks = take(10, Purpose.CHECK);
        Turn scrape = turns.take(Purpose.SCRAPE);

        checks.get(0).end();

        assertThat(scrape.granted().isComplete()).isTrue();
        assertThat(granted(checks)).isEqualTo(HandshakeTurns.ALWAYS_AVAILABLE);
    }

    @Test
    void theDeadlineOfACheckStartsWithItsTurnAndRestartAdviceNeedsNone() {
        backlog = BEHIND;
        var unusedAhead = take(40, Purpose.SCRAPE);
        Runner.Settings settings = new Runner.Settings(time, time, Duration.ofSeconds(5), () -> false, () -> 0, turns);
        List<String> started = new ArrayList<>();
        Function<String, Runner> hanging = name -> new Runner(settings, run -> {
            started.add(name);
            return run.limit(() -> Promise.<Duration>promise().future());
        });
        Future<Void> periodic = hanging.apply("periodic").runSoon();
        Runner advised = hanging.apply("advised");
        var unusedWaiting = advised.runSoon();
        time.advance(Duration.ofSeconds(2));
        assertThat(started).isEmpty();

        var unusedUrgent = advised.runUrgently();
        assertThat(started).containsExactly("advised");

        time.advance(Duration.ofSeconds(12));
        assertThat(started).contains("periodic");
        assertThat(periodic.isComplete()).isFalse();
        time.advance(Duration.ofSeconds(2));
        assertThat(periodic.isComplete()).isTrue();
    }
}
