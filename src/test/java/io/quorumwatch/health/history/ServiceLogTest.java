package io.quorumwatch.health.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.quorumwatch.state.ServiceTimeline.Period;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ServiceLogTest {

    private final ServiceLog log = new ServiceLog(Map.of());

    @Test
    void agreesWithARandomTimelineThatCorrectsItsPast() {
        Random random = new Random(1);
        ServiceTimeline timeline = ServiceTimeline.EMPTY;
        Kind kind = Kind.SERVING;
        for (int second = 100; second < 3000; second++) {
            kind = random.nextInt(15) == 0 ? List.of(Kind.values()).get(random.nextInt(3)) : kind;
            Instant now = Instant.ofEpochSecond(second);
            timeline = timeline.with(new Period(kind, now.minusSeconds(random.nextInt(10)), now, "", null));
            log.add(RecentService.of(timeline));
            assertThat(log.seconds(Kind.DOWN, 0, second))
                    .isEqualTo(timeline.totals().downMs() / 1000);
            assertThat(log.seconds(Kind.SERVING, 0, second))
                    .isEqualTo(timeline.totals().servingMs() / 1000);
        }
    }

    @Test
    void anotherAgentContinuesTheLogWithoutRewritingIt() {
        add("a", Map.of(0L, Kind.SERVING, 50L, Kind.DOWN), 100);
        add("b", Map.of(0L, Kind.UNSEEN, 90L, Kind.DOWN, 120L, Kind.SERVING), 200);
        assertThat(log.copy())
                .isEqualTo(Map.of(0L, Kind.SERVING, 50L, Kind.DOWN, 120L, Kind.SERVING, 200L, Kind.UNSEEN));
    }

    @Test
    void anAgentThatStoppedScrapingEarlierErasesNothing() {
        add("a", Map.of(0L, Kind.SERVING), 100);
        add("b", Map.of(0L, Kind.DOWN), 50);
        add("b", Map.of(0L, Kind.DOWN, 50L, Kind.UNSEEN), 110);
        assertThat(log.seconds(Kind.SERVING, 0, 200)).isEqualTo(100);
    }

    @Test
    void continuesAfterTheClockIsSetBack() {
        add("a", Map.of(0L, Kind.SERVING), 1_000_000);
        add("b", Map.of(100L, Kind.DOWN), 100);
        add("b", Map.of(100L, Kind.DOWN), 110);
        assertThat(log.seconds(Kind.DOWN, 0, 110)).isEqualTo(10);
    }

    @Test
    void isBoundedInSizeAndAge() {
        for (long start = 0; start < 100_000; start += 10) {
            add("", Map.of(start, Kind.SERVING, start + 5, Kind.DOWN), start + 10);
        }
        assertThat(log.copy()).hasSize(ServiceLog.MAX_PERIODS);
        assertThat(log.expire(99_999 + ServiceLog.RETENTION_SECONDS)).isFalse();
        assertThat(log.expire(100_000 + ServiceLog.RETENTION_SECONDS)).isTrue();
    }

    private void add(String agent, Map<Long, Kind> starts, long until) {
        log.add(new RecentService(agent, new TreeMap<>(starts), until));
    }
}
