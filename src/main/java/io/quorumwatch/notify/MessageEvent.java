package io.quorumwatch.notify;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What has become of one message to one receiver.
 *
 * @param incident null if the fault has opened none
 * @param receiver as the timeline names it
 * @param status such as "Firing (page)"
 * @param waited how long the reason has delayed it
 * @param until when a hold ends, if that is known
 * @param error why it failed; contains no secret
 */
record MessageEvent(
        Outcome outcome,
        String cluster,
        @Nullable String incident,
        String receiver,
        String status,
        Reason reason,
        Duration waited,
        @Nullable Instant until,
        @Nullable String error) {

    enum Outcome {
        SENT,
        FAILED,
        HELD,
        /** Its fault ended while it was held. */
        SKIPPED
    }
}
