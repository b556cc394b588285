package io.quorumwatch.health;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import org.jspecify.annotations.Nullable;

/**
 * One member as it was seen last.
 *
 * @param name its configured name
 * @param role its configured role
 * @param inCommittee whether its role is one of the committee, as the profile says
 * @param state what it is in its committee
 * @param last the last look, also a failed one; null before the first
 * @param lastSeen the last look that gave a page; null when there was none
 */
public record MemberSnapshot(
        String name,
        String role,
        boolean inCommittee,
        MemberState state,
        @Nullable MemberReading last,
        @Nullable MemberReading lastSeen) {

    /** Whether the last look gave a page. */
    public boolean up() {
        return last != null && last.seen();
    }

    /** What its last page said; empty when there was none. */
    public Signals signals() {
        return lastSeen == null ? Signals.NONE : lastSeen.signals();
    }
}
