package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When a member was observed to start, join, leave and lead.
 *
 * @param startedAt its latest restart; null if none was observed
 * @param joinedAt when it joined its group; null if it is outside, or joined before monitoring began
 * @param leftAt when it left its group; null if it is inside, or never was
 * @param reachableSince since when it has been reachable without interruption
 * @param leadingSince since when every scrape has shown it leading; meaningful only while it leads
 */
public record Lifecycle(
        @Nullable Instant startedAt,
        @Nullable Instant joinedAt,
        @Nullable Instant leftAt,
        Instant reachableSince,
        Instant leadingSince) {

    static final Lifecycle NONE = new Lifecycle(null, null, null, Instant.MIN, Instant.MIN);

    Lifecycle with(@Nullable MemberReading previous, MemberReading reading, boolean wasReachable) {
        Instant at = reading.answeredAt();
        Signals before = previous == null ? Signals.NONE : previous.signals();
        boolean wasInGroup = before.isTrue(Signal.IN_GROUP);
        Instant joined = null;
        Instant left = null;
        if (reading.signals().isTrue(Signal.IN_GROUP)) {
            boolean joins = previous == null
                    ? startedRecently(reading) || reading.restarted()
                    : !wasInGroup || reading.restarted();
            joined = joins ? at : joinedAt;
        } else {
            left = wasInGroup ? at : leftAt;
        }
        boolean keptLeading = wasReachable && !reading.restarted() && before.isTrue(Signal.LEADS);
        return new Lifecycle(
                reading.restarted() ? at : startedAt,
                joined,
                left,
                wasReachable ? reachableSince : at,
                keptLeading ? leadingSince : at);
    }

    private static boolean startedRecently(MemberReading first) {
        return first.awaitsFirstLeader() || (first.signals().has(Signal.ELECTIONS) && first.hasDoneLittle());
    }
}
