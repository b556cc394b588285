package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.source.rpc.Question;
import io.quorumwatch.source.rpc.RpcResponse;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds where a node's history begins, by binary search, before the backfill relies on it. Nodes answer a range query over pruned blocks
 * with an empty list, so the query alone cannot show that nothing was checked.
 */
final class HistoryProbe {

    private static final int MAX_FAILURES = 3;
    private static final Pattern PRUNED = Pattern.compile("(?i)prun|histor|not found|unavailable|not available");

    private final Coverage coverage;
    private final HeadTracker heads;

    /** Whether the node implements {@code eth_getBlockReceipts}; null until that is known. */
    private @Nullable Boolean receipts;

    private long available = Long.MAX_VALUE;
    private long missing = -1;
    private int failures;

    /** The header of the probed block, while its receipts are outstanding. */
    private @Nullable Block header;

    HistoryProbe(Coverage coverage, HeadTracker heads) {
        this.coverage = coverage;
        this.heads = heads;
    }

    boolean servesReceipts() {
        return Boolean.TRUE.equals(receipts);
    }

    boolean mayServeReceipts() {
        return !Boolean.FALSE.equals(receipts);
    }

    /** The lowest block that the node is known to have. */
    long available() {
        return available;
    }

    /** Starts over, because pruning advances and nodes get replaced. A search in progress continues. */
    void reset() {
        if (!isSearching()) {
            receipts = servesReceipts() ? receipts : null;
            available = Long.MAX_VALUE;
            missing = -1;
        }
    }

    private boolean isSearching() {
        return missing >= 0 && missing + 1 < Math.min(available, heads.height());
    }

    /** The next probe, if blocks up to this height are due and not known to exist. */
    Stream<Question> calls(long upTo) {
        Block head = heads.head();
        if (receipts == null && head != null) {
            return Stream.of(Calls.receipts(Calls.RECEIPT_SUPPORT, head));
        }
        if (header != null) {
            return Stream.of(Calls.receipts(Calls.PROBE_RECEIPTS, header));
        }
        if (isSearching()) {
            return Stream.of(Calls.header(Calls.PROBE, (missing + Math.min(available, heads.height())) / 2));
        }
        long oldest = coverage.oldestDue();
        return oldest < available && oldest <= upTo ? Stream.of(Calls.header(Calls.PROBE, oldest)) : Stream.empty();
    }

    void acceptSupport(RpcResponse response) {
        if (!response.failed() || response.code() == RpcResponse.METHOD_NOT_FOUND || ++failures >= MAX_FAILURES) {
            receipts = !response.failed();
            failures = 0;
        }
    }

    void acceptHeader(RpcResponse response, long now) {
        Block block = Block.of(response);
        if (block != null && servesReceipts() && block.number() > 0) {
            header = block;
        } else {
            conclude(Calls.number(response.id()), block != null, now);
        }
    }

    void acceptReceipts(RpcResponse response, long now) {
        Block block = header;
        header = null;
        if (block != null) {
            conclude(block.number(), !block.lacksReceipts(response) && !response.errorMatches(PRUNED), now);
        }
    }

    private void conclude(long number, boolean present, long now) {
        if (present) {
            available = Math.min(available, number);
            failures = 0;
        } else if (isSearching() || ++failures >= MAX_FAILURES) {
            missing = Math.max(missing, number);
            failures = 0;
            coverage.giveUp(new BlockRange(0, missing), ChainProgress.Reason.PRUNED, now);
        }
    }
}
