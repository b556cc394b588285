package io.quorumwatch.profile.netsy;

import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Whether object storage lacks records that a former Primary never flushed. A later snapshot stores them. */
final class StorageGap {

    static final String CONDITION = "object-storage-gap";

    /** Until the Elector names another Primary, a node that has resigned still flushes a buffer that is a minute old. */
    private static final Duration LATE_FLUSH = Duration.ofSeconds(70);

    /** When each running process left a gap. A late flush can close it. */
    private final Map<String, Instant> leftAt = new HashMap<>();

    /** The latest gap whose process has ended, or was seen only by an earlier agent. */
    private Instant inheritedAt = Instant.MIN;

    private Instant snapshotAt = Instant.MIN;

    /** Adds a scrape. The age of the snapshot is 0 on a Primary that has not created one. */
    void update(String member, boolean leftGap, double snapshotAgeSeconds, Instant now) {
        if (leftGap) {
            leftAt.putIfAbsent(member, now);
        } else {
            leftAt.remove(member);
        }
        if (snapshotAgeSeconds > 0) {
            snapshotAt = Instants.later(snapshotAt, now.minusMillis(Math.round(snapshotAgeSeconds * 1000)));
        }
    }

    void restarted(String member) {
        inheritedAt = Instants.later(leftAt.remove(member), inheritedAt);
    }

    void keepOnly(Set<String> members) {
        Set.copyOf(leftAt.keySet()).stream()
                .filter(member -> !members.contains(member))
                .forEach(this::restarted);
    }

    void resume(Instant since) {
        inheritedAt = since;
    }

    boolean isOpen() {
        return inheritedAt.isAfter(snapshotAt) || leftAt.values().stream().anyMatch(snapshotAt::isBefore);
    }

    boolean isLateFlushDue(String member, Instant now) {
        Instant since = leftAt.get(member);
        return since != null && now.isBefore(since.plus(LATE_FLUSH));
    }
}
