package io.quorumwatch.health.history;

import java.util.function.IntUnaryOperator;

/** The seconds that one cluster spent in each known status, per interval, oldest first. Not thread-safe. */
final class StatusCounters {

    /** A quick restart of the agent does not mark an interval as partly unobserved. */
    private static final int TOLERATED_GAP_SECONDS = 30;

    // The offsets within an interval are part of the stored format.
    private static final int READY = 0;
    private static final int AFFECTED = 1;
    private static final int NOT_READY = 2;
    private static final int WIDTH = 3;

    static final int LENGTH = StatusHistory.INTERVALS * WIDTH;

    private short[] seconds;

    StatusCounters(short[] seconds) {
        this.seconds = seconds;
    }

    /** Adds one second to the newest interval. */
    void count(ObservedStatus status) {
        if (status != ObservedStatus.UNKNOWN) {
            int offset =
                    status == ObservedStatus.READY ? READY : status == ObservedStatus.AFFECTED ? AFFECTED : NOT_READY;
            int index = LENGTH - WIDTH + offset;
            seconds[index] = (short) Math.min(seconds[index] + 1, StatusHistory.STEP_SECONDS);
        }
    }

    /** Moves the window by a number of intervals, which is negative if the clock was set back. */
    void shift(long intervals) {
        short[] shifted = new short[LENGTH];
        if (Math.abs(intervals) < StatusHistory.INTERVALS) {
            int distance = (int) intervals * WIDTH;
            System.arraycopy(
                    seconds, Math.max(distance, 0), shifted, Math.max(-distance, 0), LENGTH - Math.abs(distance));
        }
        seconds = shifted;
    }

    /** Returns a copy in which each interval, by its index, was not ready for at least as long as it was down. */
    StatusCounters withDowntime(IntUnaryOperator downSeconds) {
        short[] copy = toArray();
        for (int start = 0; start < LENGTH; start += WIDTH) {
            int missing = Math.max(0, downSeconds.applyAsInt(start / WIDTH) - copy[start + NOT_READY]);
            int ofReady = Math.min(missing, copy[start + READY]);
            copy[start + NOT_READY] += (short) missing;
            copy[start + READY] -= (short) ofReady;
            copy[start + AFFECTED] -= (short) Math.min(missing - ofReady, copy[start + AFFECTED]);
        }
        return new StatusCounters(copy);
    }

    short[] toArray() {
        return seconds.clone();
    }

    /** Summarises the counters, given how much of the newest interval has elapsed. */
    StatusHistory.Strip strip(String cluster, long elapsedSeconds) {
        StringBuilder intervals = new StringBuilder(StatusHistory.INTERVALS);
        for (int start = 0; start < LENGTH; start += WIDTH) {
            intervals.append(code(start, start == LENGTH - WIDTH ? elapsedSeconds : StatusHistory.STEP_SECONDS));
        }
        return new StatusHistory.Strip(cluster, intervals.toString(), total(READY), total(AFFECTED), total(NOT_READY));
    }

    private char code(int start, long elapsedSeconds) {
        if (seconds[start + NOT_READY] > 0) {
            return 'n';
        }
        if (seconds[start + AFFECTED] > 0) {
            return 'a';
        }
        if (seconds[start + READY] == 0) {
            return 'u';
        }
        return elapsedSeconds - seconds[start + READY] > TOLERATED_GAP_SECONDS ? 'p' : 'r';
    }

    private int total(int offset) {
        int total = 0;
        for (int index = offset; index < LENGTH; index += WIDTH) {
            total += seconds[index];
        }
        return total;
    }
}
