package io.quorumwatch.watcher.round;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** The 95th percentile of the interval between rounds over the last 20, and for how many rounds it has been too long. */
final class RoundPace {

    private static final int WINDOW = 20;
    private static final int ENOUGH = 10;
    private static final double PERCENTILE = 0.95;

    private final Duration limit;
    private final Duration misread;
    private final Duration stall;
    private final Deque<Duration> intervals = new ArrayDeque<>();
    private int slowRounds;
    private int slowRoundsAtLastDelay;
    private boolean spansRestart;

    /**
     * @param limit the interval that is still in time
     * @param misread by how much an interval may seem too long: the time between two looks
     * @param stall the interval that counts as a stall, which has its own condition and must not slow down the pace after it
     */
    RoundPace(Duration limit, Duration misread, Duration stall) {
        this.limit = limit;
        this.misread = misread;
        this.stall = stall;
    }

    /** A round needs every server, so the interval that spans a restart says nothing about the pace. */
    void memberRestarted() {
        spansRestart = true;
    }

    void finalized(Duration interval) {
        if (spansRestart || interval.compareTo(stall) >= 0) {
            spansRestart = false;
            return;
        }
        intervals.addLast(interval);
        if (intervals.size() > WINDOW) {
            intervals.removeFirst();
        }
        boolean slow =
                intervals.size() >= ENOUGH && (percentile().compareTo(limit.plus(misread)) > 0 || isMeanTooLong());
        slowRounds = slow ? slowRounds + 1 : 0;
        if (!slow || interval.compareTo(limit) > 0) {
            slowRoundsAtLastDelay = slowRounds;
        }
    }

    /** What is misread of one interval is missing in the next, so that the mean tells where looks are as far apart as slow rounds. */
    private boolean isMeanTooLong() {
        Duration sum = intervals.stream().reduce(Duration.ZERO, Duration::plus);
        return sum.compareTo(limit.multipliedBy(intervals.size()).plus(misread.multipliedBy(2))) > 0;
    }

    /**
     * How long it takes from nothing to count so many slow rounds, also if they have become twice as slow.
     *
     * @param intervalSeconds how far apart they were; {@code NaN} where that is not known
     */
    Duration timeToCount(double rounds, double intervalSeconds) {
        double millis = intervalSeconds > 0 ? Math.min(2000 * intervalSeconds, stall.toMillis()) : stall.toMillis();
        return Duration.ofMillis((long) ((ENOUGH + rounds) * millis));
    }

    /** Consecutive rounds with a high percentile, up to the last delayed one: rounds that are on time never start a warning. */
    int slowRounds() {
        return slowRoundsAtLastDelay;
    }

    /**
     * The 95th percentile of the last intervals; zero without any. Of fewer than 20 it would be the largest, and a single election would
     * count as a slow pace, so the largest alone is never it.
     */
    Duration percentile() {
        int nearest = (int) Math.ceil(PERCENTILE * intervals.size()) - 1;
        int rank = Math.min(nearest, intervals.size() - 2);
        return intervals.stream().sorted().skip(Math.max(0, rank)).findFirst().orElse(Duration.ZERO);
    }
}
