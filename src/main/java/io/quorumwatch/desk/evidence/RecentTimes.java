package io.quorumwatch.desk.evidence;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * When something happened in the last half hour, the newest {@value #MOST} times at most.
 *
 * @hidden
 */
public final class RecentTimes {

    private static final Duration WINDOW = Duration.ofMinutes(30);
    private static final int MOST = 64;

    private final Deque<Instant> times = new ArrayDeque<>();

    static RecentTimes of(List<Instant> oldestFirst) {
        RecentTimes recent = new RecentTimes();
        oldestFirst.forEach(recent::add);
        return recent;
    }

    public void add(Instant at) {
        times.addLast(at);
        while (times.size() > MOST || times.getFirst().isBefore(at.minus(WINDOW))) {
            times.removeFirst();
        }
    }

    /** The last time; null when there is none. */
    @Nullable
    public Instant last() {
        return times.peekLast();
    }

    /** How often it happened after the given time. */
    public long after(Instant time) {
        long after = 0;
        for (Instant each : times) {
            after += each.isAfter(time) ? 1 : 0;
        }
        return after;
    }
}
