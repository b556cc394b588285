package io.quorumwatch.state.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.testing.Records;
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

    private enum PodFate {
        STAYS,
        DELETED,
        EVICTED
    }

    @Test
    void countsExactlyTheUnplannedStartsOfRandomHistories() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            boolean logs = random.nextBoolean();
            StartHistory history = running();
            List<Instant> all = new ArrayList<>();
            List<Instant> orderly = new ArrayList<>();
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
                boolean beyondAllowance =
                        all.stream().filter(windowStart::isBefore).count() >= 3
                                && orderly.stream().anyMatch(windowStart::isBefore);
                if (!planned || beyondAllowance) {
                    expected.add(at);
                }
                if (planned) {
                    orderly.add(at.minusSeconds(restart == Restart.REPAIR ? 3 : 2));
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

    @Test
    void countsCrashesAndEvictionsSinceAPodWasLastDeleted() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            boolean logs = random.nextBoolean();
            StartHistory history = running();
            List<Instant> all = new ArrayList<>();
            List<Instant> expected = new ArrayList<>();
            List<Instant> failed = new ArrayList<>();
            Instant at = START;
            boolean up = true;
            int uid = 0;
            history.observe(pod(uid, Pod.State.RUNNING));
            for (int step = 0; step < 30; step++) {
                at = at.plusSeconds(20 + random.nextInt(random.nextInt(4) > 0 ? 60 : 1500));
                PodFate fate = PodFate.values()[random.nextInt(PodFate.values().length)];
                Restart restart = random.nextInt(4) == 0 ? Restart.FAILED_START : Restart.CRASH;
                if (fate != PodFate.STAYS) {
                    history.observe(pod(uid, fate == PodFate.EVICTED ? Pod.State.EVICTED : Pod.State.EXITED));
                    if (random.nextBoolean()) {
                        history.observe(Records.pod("storage", null, null, Pod.State.DELETED, "", null));
                    }
                    uid++;
                }
                history.observe(pod(uid, Pod.State.RUNNING));
                // A process that was up made its last response before its pod was replaced.
                play(history, restart, at, up && fate == PodFate.STAYS, logs, random.nextBoolean());
                up = restart != Restart.FAILED_START;

                if (fate == PodFate.DELETED) {
                    expected.clear();
                    failed.clear();
                }
                if (fate != PodFate.DELETED || !up) {
                    expected.add(at);
                }
                if (!up) {
                    failed.add(at);
                }
                all.add(at);
                Instant windowStart = at.minus(StartHistory.WINDOW);
                List.of(all, expected, failed).forEach(times -> times.removeIf(each -> !each.isAfter(windowStart)));
                assertThat(history.unplanned(at)).as("seed %d", seed).isEqualTo(expected);
                assertThat(history.failed(at)).as("seed %d", seed).isEqualTo(failed.size());
                assertThat(history.times()).as("seed %d", seed).isEqualTo(all);
            }
        }
    }

    @Test
    void replacedPodsDoNotUseUpTheAllowanceForPlannedRestarts() {
        StartHistory history = running();
        history.observe(pod(0, Pod.State.RUNNING));
        for (int uid = 1; uid <= 5; uid++) {
            history.observe(pod(uid, Pod.State.RUNNING));
            play(history, Restart.CRASH, START.plusSeconds(60L * uid), false, true, false);
        }
        play(history, Restart.SHUTDOWN, START.plusSeconds(400), true, true, false);

        assertThat(history.unplanned(START.plusSeconds(410))).isEmpty();
    }

    private static Pod pod(int uid, Pod.State state) {
        return Records.pod("storage", String.valueOf(uid), null, state, "", null);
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
