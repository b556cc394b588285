package io.quorumwatch.notify;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A message that one receiver does not get yet.
 *
 * @param incident null if the fault has opened none
 * @param status the status that it would have
 * @param until when the wait ends if nothing changes; null if that is not known
 */
record HeldMessage(
        String cluster,
        @Nullable String incident,
        String status,
        Reason reason,
        @Nullable Instant until,
        Effect effect) {

    /** What the receiver misses meanwhile. */
    enum Effect {
        /** A fault of which it has not heard. */
        HIDES_FAULT,
        /** A cause, a step or an improvement. */
        DELAYS_UPDATE,
        /** A message whose failure is on record already. */
        FOLLOWS_FAILURE
    }
}
