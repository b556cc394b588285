package io.quorumwatch.incident.activity;

import io.quorumwatch.bus.Topic;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Something that this agent has not sent yet: a message to one receiver, or a condition that does not count for any.
 *
 * @param receiver as the timeline names it; null for a condition
 * @param status the status that the message would have, such as "Firing (warning)"
 * @param condition null for a message
 * @param reason the key of the reason
 * @param until when the wait ends if nothing changes; null if that is not known
 */
public record WaitingMessage(
        @Nullable String receiver,
        String status,
        @Nullable Topic condition,
        String reason,
        @Nullable Instant until) {}
