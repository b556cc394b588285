package io.quorumwatch.health.history;

import io.quorumwatch.state.ServiceTimeline.Kind;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * When one cluster served or was down in the last 30 days, in epoch seconds. It copies the timeline's periods instead of counting seconds,
 * so a downtime that is recognized late lands where it happened. Not thread-safe.
 */
final class ServiceLog {

    static final long RETENTION_SECONDS = Duration.ofDays(30).toSeconds();

    /** Beyond this, the oldest time becomes unseen. */
    static final int MAX_PERIODS = 4096;

    /** A timeline that ends this long before the log does is not merely late. */
    private static final long CLOCK_SET_BACK_SECONDS = 3600;

    /** The start of each period. The last one is always unseen, and begins where the log ends. */
    private final NavigableMap<Long, Kind> starts;

    private @Nullable String agent;

    /** An agent may correct its own periods, but not those that another one observed. */
    private long fixedUntil;

    ServiceLog(Map<Long, Kind> stored) {
        starts = new TreeMap<>(stored);
    }

    void add(RecentService recent) {
        if (recent.starts().isEmpty()) {
            return;
        }
        if (!recent.agent().equals(agent)) {
            agent = recent.agent();
            fixedUntil = starts.isEmpty() ? 0 : starts.lastKey();
        }
        if (fixedUntil - recent.until() > CLOCK_SET_BACK_SECONDS) {
            fixedUntil = recent.until();
        }
        long from = Math.max(
                Math.max(fixedUntil, recent.until() - RETENTION_SECONDS),
                recent.starts().firstKey());
        if (from >= recent.until()) {
            return;
        }
        starts.tailMap(from, true).clear();
        append(from, kindAt(recent.starts(), from));
        recent.starts().subMap(from, false, recent.until(), false).forEach(this::append);
        append(recent.until(), Kind.UNSEEN);
        while (starts.size() > MAX_PERIODS) {
            starts.pollFirstEntry();
        }
    }

    private void append(long start, Kind kind) {
        if (kindAt(starts, start) != kind) {
            starts.put(start, kind);
        }
    }

    /** Drops the periods that ended before the retention, and returns whether none is left. */
    boolean expire(long now) {
        Long oldest = starts.floorKey(now - RETENTION_SECONDS);
        if (oldest != null) {
            starts.headMap(oldest).clear();
        }
        return starts.size() <= 1;
    }

    long seconds(Kind kind, long from, long until) {
        long sum = 0;
        long start = from;
        while (start < until) {
            long end = Math.min(until, Objects.requireNonNullElse(starts.higherKey(start), until));
            sum += kindAt(starts, start) == kind ? end - start : 0;
            start = end;
        }
        return sum;
    }

    Map<Long, Kind> copy() {
        return new TreeMap<>(starts);
    }

    private static Kind kindAt(NavigableMap<Long, Kind> periods, long second) {
        Map.Entry<Long, Kind> period = periods.floorEntry(second);
        return period == null ? Kind.UNSEEN : period.getValue();
    }
}
