package io.quorumwatch.bus;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How much of a chain has been checked. Every block from {@code firstBlock} to the latest head is checked, queued or unchecked.
 *
 * @param chain the decimal chain ID
 * @param heads block numbers by tag: {@code latest}, {@code safe}, {@code finalized}
 * @param queuedBlocks blocks that wait for a scan, or for the confirmation of an empty result
 * @param scanLagSeconds the estimated age, relative to the head, of the oldest block that waits for a scan
 * @param lastError the node's latest error while blocks or messages are outstanding
 * @hidden
 */
public record ChainProgress(
        String chain,
        Map<String, Long> heads,
        long firstBlock,
        long checkedBlocks,
        long queuedBlocks,
        double scanLagSeconds,
        List<UncheckedRange> unchecked,
        long pendingMessages,
        List<MessageCount> counts,
        @Nullable String lastError) {

    /** Why blocks could not be checked. */
    public enum Reason implements Word {
        /** The node no longer has the blocks or their receipts. */
        PRUNED,
        /** The node keeps refusing the blocks' logs. */
        REFUSED,
        /** The blocks contain messages whose source log or transaction could not be fetched. */
        UNVERIFIABLE,
        /** The operator has accepted that the blocks stay unchecked. */
        ACKNOWLEDGED
    }

    /** Both ends are inclusive. */
    public record UncheckedRange(long from, long to, Reason reason) {
        public long size() {
            return to - from + 1;
        }
    }

    /** How often messages from a chain have entered a status. Chains outside the dependency set are counted as {@code other}. */
    public record MessageCount(String sourceChain, MessageStatus status, long total) {}
}
