package io.quorumwatch.watcher.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts events in a sliding window in constant memory. An event expires up to one sixtieth of the window late. */
final class CountWindow {

    private static final int BUCKETS = 60;

    private final long lengthMillis;
    private final long bucketMillis;
    private final NavigableMap<Long, Long> countsByExpiry = new TreeMap<>();

    CountWindow(Duration length) {
        this.lengthMillis = length.toMillis();
        this.bucketMillis = Math.max(1, lengthMillis / BUCKETS);
    }

    /** Adds an event. Events may arrive out of order. */
    void add(Instant at) {
        long millis = at.toEpochMilli();
        countsByExpiry.merge(millis + Math.floorMod(-millis, bucketMillis) + lengthMillis, 1L, Long::sum);
        countsByExpiry
                .headMap(countsByExpiry.lastKey() - lengthMillis - bucketMillis)
                .clear();
    }

    double count(Instant now) {
        return countsByExpiry.tailMap(now.toEpochMilli(), false).values().stream()
                .mapToDouble(Long::doubleValue)
                .sum();
    }

    /** When the count next decreases; {@link Instant#MAX} if it is zero. */
    Instant nextExpiry(Instant now) {
        Long next = countsByExpiry.higherKey(now.toEpochMilli());
        return next == null ? Instant.MAX : Instant.ofEpochMilli(next);
    }
}
