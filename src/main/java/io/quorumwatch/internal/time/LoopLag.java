package io.quorumwatch.internal.time;

import java.time.Duration;
import java.util.Arrays;

/**
 * How late the event loops have been of late: the last samples of all probes, about a minute of them. Safe for every thread;
 * taking a snapshot costs tens of microseconds.
 */
public final class LoopLag {

    private static final int SAMPLES_PER_MINUTE =
            (int) (Duration.ofMinutes(1).toMillis() / LoopMonitor.PERIOD.toMillis());

    /**
     * What the last samples say; all zero while there is none.
     *
     * @param samples how many there are
     * @param median half of the samples are at most this late
     * @param p99 99 of 100 samples are at most this late
     * @param max the latest of them
     */
    public record Snapshot(int samples, Duration median, Duration p99, Duration max) {

        /** Whether more than one of a hundred is later than this; not known, and so false, of fewer, as in an agent's first seconds. */
        public boolean isBeyond(Duration limit) {
            return samples >= 100 && p99.compareTo(limit) > 0;
        }
    }

    private final long[] lateNanos;
    private long recorded;
    private long handedOn;

    /**
     * @param loops how many event loops are probed
     */
    public LoopLag(int loops) {
        this.lateNanos = new long[loops * SAMPLES_PER_MINUTE];
    }

    synchronized void record(Duration late) {
        lateNanos[(int) (recorded++ % lateNanos.length)] = late.toNanos();
    }

    /** The samples in nanoseconds since this was last asked, the oldest first; at most about a minute of them. */
    public synchronized long[] news() {
        int count = (int) Math.min(recorded - handedOn, lateNanos.length);
        long[] news = new long[count];
        for (int i = 0; i < count; i++) {
            news[i] = lateNanos[(int) ((recorded - count + i) % lateNanos.length)];
        }
        handedOn = recorded;
        return news;
    }

    public Snapshot snapshot() {
        long[] sorted;
        synchronized (this) {
            sorted = Arrays.copyOf(lateNanos, (int) Math.min(recorded, lateNanos.length));
        }
        Arrays.sort(sorted);
        return new Snapshot(sorted.length, quantile(sorted, 0.5), quantile(sorted, 0.99), quantile(sorted, 1));
    }

    /** The smallest sample that at least this share of the samples does not exceed. */
    private static Duration quantile(long[] sorted, double share) {
        if (sorted.length == 0) {
            return Duration.ZERO;
        }
        return Duration.ofNanos(sorted[(int) Math.ceil(share * sorted.length) - 1]);
    }
}
