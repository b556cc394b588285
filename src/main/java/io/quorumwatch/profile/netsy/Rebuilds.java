package io.quorumwatch.profile.netsy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** When one node rebuilt its database. It does so as it starts, so each process counts only its own, often before its first scrape. */
final class Rebuilds {

    private static final Duration WINDOW = Duration.ofHours(1);
    private static final int MAX_COUNTED = 100;

    private final Deque<Instant> times = new ArrayDeque<>();
    private double total = Double.NaN;

    void restarted() {
        total = Double.NaN;
    }

    /** Adds a scrape. A rebuild from before the first scrape of a process is dated to its start. */
    void update(double rebuilds, double uptimeSeconds, Instant now) {
        double count = Double.isNaN(rebuilds) ? 0 : rebuilds;
        boolean first = Double.isNaN(total);
        for (int i = 0; i < Math.min(MAX_COUNTED, first ? count : count - total); i++) {
            times.addLast(first ? now.minusSeconds((long) uptimeSeconds) : now);
        }
        total = count;
        while (times.size() > MAX_COUNTED
                || (!times.isEmpty() && times.getFirst().isBefore(now.minus(WINDOW)))) {
            times.removeFirst();
        }
    }

    int inLastHour() {
        return times.size();
    }

    /** The seconds since the last one, and at most an hour. */
    double age(Instant now) {
        return (double) (times.isEmpty() ? WINDOW : Duration.between(times.getLast(), now)).toSeconds();
    }
}
