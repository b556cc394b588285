package io.quorumwatch.profile.vault;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Follows how often each leader has checked its lease. Raft's main loop takes these samples, and steps down in the same pass if it lacks a
 * quorum. The count stays on a former leader, and on one whose disk hangs, so only its rise is evidence.
 */
final class LeaseChecks {

    private record Count(double value, Instant askedAt, double roseAfter) {}

    private final Map<String, Count> counts = new HashMap<>();

    /** Returns the epoch second after which the count last rose; NaN if it has not been seen to. */
    double update(String member, double value, Instant askedAt) {
        Count before = counts.get(member);
        double roseAfter;
        if (before == null || !(value >= before.value())) {
            roseAfter = Double.NaN;
        } else {
            roseAfter = value > before.value() ? before.askedAt().toEpochMilli() / 1e3 : before.roseAfter();
        }
        counts.put(member, new Count(value, askedAt, roseAfter));
        return roseAfter;
    }

    void keepOnly(Set<String> members) {
        counts.keySet().retainAll(members);
    }
}
