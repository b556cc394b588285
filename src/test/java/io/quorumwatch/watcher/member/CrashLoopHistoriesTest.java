package io.quorumwatch.watcher.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Every crash and failed start counts exactly once. A planned restart counts only after three other starts within 30 minutes. */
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
            StartLedger ledger = running();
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
                play(ledger, restart, at, up, logs, random.nextBoolean());
                up = restart != Restart.FAILED_START;

                Instant windowStart = at.minus(StartLedger.WINDOW);
                boolean planned = restart == Restart.SHUTDOWN || restart == Restart.REPAIR;
                if (!planned || all.stream().filter(windowStart::isBefore).count() >= 3) {
                    expected.add(at);
                }
                all.add(at);
                expected.removeIf(each -> !each.isAfter(windowStart));
                assertThat(ledger.counted(at, false)).as("seed %d", seed).isEqualTo(expected);
            }
        }
    }

    private static void play(StartLedger ledger, Restart restart, Instant at, boolean up, boolean logs, boolean late) {
        if (up) {
            scrape(ledger, at.minusSeconds(4), false, true);
            scrape(ledger, at.minusSeconds(3), false, restart == Restart.REPAIR);
        }
        ledger.refused(at.minusSeconds(1));
        if (logs && !late) {
            log(ledger, restart, at);
        }
        if (restart == Restart.FAILED_START) {
            ledger.accepted(at);
            ledger.accepted(at.plusMillis(500));
            ledger.refused(at.plusSeconds(1));
        } else {
            ledger.seen(at);
            scrape(ledger, at, true, false);
        }
        if (logs && late) {
            log(ledger, restart, at);
        }
    }

    private static void log(StartLedger ledger, Restart restart, Instant at) {
        if (restart == Restart.SHUTDOWN) {
            ledger.plannedStops().add(at.minusSeconds(2));
        }
        ledger.told(at);
    }

    private static void scrape(StartLedger ledger, Instant at, boolean restarted, boolean needsRepair) {
        ledger.plannedStops().scraped(at, restarted, needsRepair);
        ledger.alive(at, false);
    }

    private static StartLedger running() {
        StartLedger ledger = new StartLedger();
        ledger.alive(START.minusSeconds(3600), false);
        return ledger;
    }

    @Test
    void aConnectionClosedByAStoppingOrStartingProcessIsNoFailedStart() {
        StartLedger ledger = running();
        ledger.accepted(START);
        ledger.refused(START.plusSeconds(1));
        ledger.accepted(START.plusSeconds(2));
        ledger.seen(START.plusSeconds(3));
        ledger.alive(START.plusSeconds(3), false);
        ledger.refused(START.plusSeconds(4));

        assertThat(ledger.counted(START.plusSeconds(5), false)).containsExactly(START.plusSeconds(3));
        assertThat(ledger.failed(START.plusSeconds(5))).isZero();
    }

    @Test
    void aScrapedStartWaitsBrieflyForAShutdownLine() {
        StartLedger ledger = running();
        ledger.seen(START);

        assertThat(ledger.counted(START.plusSeconds(2), true)).isEmpty();
        assertThat(ledger.nextLeaving(START, StartLedger.WINDOW)).isEqualTo(START.plusSeconds(3));
        assertThat(ledger.counted(START.plusSeconds(3), true)).containsExactly(START);
    }
}
