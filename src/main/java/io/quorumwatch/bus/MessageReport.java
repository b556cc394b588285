package io.quorumwatch.bus;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One executing message, as the API lists it. Chain IDs are decimal strings, because they have up to 256 bits.
 *
 * @param member the node that reported the message
 * @param reason the failed check; null if none failed
 * @param declared whether the transaction's access list declares the message; null until that is known
 * @param since when the status last changed
 * @param source the log that the message claims to execute; null if the message is malformed
 * @hidden
 */
public record MessageReport(
        String member,
        String chain,
        long block,
        String blockHash,
        long logIndex,
        String transactionHash,
        MessageStatus status,
        @Nullable String reason,
        @Nullable Boolean declared,
        boolean crossSafetyViolated,
        Instant since,
        @Nullable SourceLog source) {

    /** Untrusted input: the sender of the transaction chooses every field. Block and timestamp are unsigned. */
    public record SourceLog(
            String chain, long block, long logIndex, long timestamp, String origin, String payloadHash) {}
}
