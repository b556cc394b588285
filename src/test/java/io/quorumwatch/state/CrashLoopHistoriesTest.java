package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every crash and failed start counts exactly once. A planned restart counts only after three other starts within 30 minutes. */
@Tag("simulation")
class CrashLoopHistoriesTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private enum Restart {
        CRASH,
        FAILED_START,
        SHUTDOWN,
        REPAIR
    }

    @Test
    void countsExactlyTheUnplannedStartsOfRandomHistories() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            boolean logs = random.nextBoolean();
            StartHistory history = running();
            List<Instant> all = new ArrayList<>();
            List<Instant> expected = new ArrayList<>();
            Instant at = START;
            boolean up = true;
            for (int step = 0; step < 20; step++) {
                at = at.plusSeconds(20 + random.nextInt(random.nextBoolean() ? 60 : 1500));
                Restart restart = Restart.values()[random.nextInt(Restart.values().length)];
                if ((restart == Restart.SHUTDOWN && !logs) || (!up && restart != Restart.FAILED_START)) {
                    restart = Restart.CRASH;
                }
                play(history, restart, at, up, logs, random.nextBoolean());
                up = restart != Restart.FAILED_START;

                Instant windowStart = at.minus(StartHistory.WINDOW);
                boolean planned = restart == Restart.SHUTDOWN || restart == Restart.REPAIR;
                if (!planned || all.stream().filter(windowStart::isBefore).count() >= 3) {
                    expected.add(at);
                }
                all.add(at);
                expected.removeIf(each -> !each.isAfter(windowStart));
                assertThat(history.unplanned(at)).as("seed %d", seed).isEqualTo(expected);
                assertThat(history.times())
                        .as("seed %d: diagnosis also sees planned starts", seed)
                        .isEqualTo(all.stream().filter(windowStart::isBefore).toList());
            }
        }
    }

    private static void play(
            StartHistory history, Restart restart, Instant at, boolean up, boolean logs, boolean late) {
        if (up) {
            scrape(history, at.minusSeconds(4), false, true);
            scrape(history, at.minusSeconds(3), false, restart == Restart.REPAIR);
        }
        history.refused(at.minusSeconds(1));
        if (logs && !late) {
            log(history, restart, at);
        }
        if (restart == Restart.FAILED_START) {
            history.accepted(at);
            history.accepted(at.plusMillis(500));
            history.refused(at.plusSeconds(1));
        } else {
            history.scraped(at, false);
            scrape(history, at, true, false);
        }
        if (logs && late) {
            log(history, restart, at);
        }
    }

    private static void log(StartHistory history, Restart restart, Instant at) {
        if (restart == Restart.SHUTDOWN) {
            history.plannedStops().add(at.minusSeconds(2));
        }
        history.logged(at);
    }

    private static void scrape(StartHistory history, Instant at, boolean restarted, boolean needsRepair) {
        history.plannedStops().scraped(at, restarted, needsRepair);
        history.responded(at, false);
    }

    private static StartHistory running() {
        StartHistory history = new StartHistory();
        history.responded(START.minusSeconds(3600), false);
        return history;
    }

    @Test
    void aConnectionClosedByAStoppingOrStartingProcessIsNoFailedStart() {
        StartHistory history = running();
        history.accepted(START);
        history.refused(START.plusSeconds(1));
        history.accepted(START.plusSeconds(2));
        history.scraped(START.plusSeconds(3), false);
        history.responded(START.plusSeconds(3), false);
        history.refused(START.plusSeconds(4));

        assertThat(history.unplanned(START.plusSeconds(5))).containsExactly(START.plusSeconds(3));
        assertThat(history.failed(START.plusSeconds(5))).isZero();
    }

    @Test
    void aScrapedStartWaitsBrieflyForAShutdownLine() {
        StartHistory history = running();
        assertThat(history.accept(
                        new LogEvent("kv", "a", "member", START, START, EventKind.LOG_FOLLOWED, Map.of(), "")))
                .isFalse();
        history.scraped(START, false);

        assertThat(history.unplanned(START.plusSeconds(2))).isEmpty();
        assertThat(history.nextExpiry(START, StartHistory.WINDOW)).isEqualTo(START.plusSeconds(3));
        assertThat(history.unplanned(START.plusSeconds(3))).containsExactly(START);
    }
}
