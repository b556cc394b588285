package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.source.rpc.AdaptiveLimit;
import io.quorumwatch.source.rpc.Lane;
import io.quorumwatch.source.rpc.Question;
import io.quorumwatch.source.rpc.RpcResponse;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the executing messages in queued blocks. The newest blocks are read by hash, and older ones by range. A node that refuses ranges is
 * read by hash too, and one that refuses log queries is read through receipts.
 */
final class BlockScanner {

    private static final int HEAD_BLOCKS = 16;
    private static final int MAX_RANGE = 2000;

    /** Ranges shrink until they return at most about this many messages. */
    private static final int MESSAGES_PER_RANGE = 500;

    /** How many blocks are read by hash at a time; their headers must fit the cache. */
    private static final int MAX_IN_PROGRESS = 200;

    private static final int MAX_FAILURES = 3;

    private static final class Attempt {
        boolean needsReceipts;
        boolean logsEmpty;
        int failures;
    }

    private final Coverage coverage;
    private final HeadTracker heads;
    private final HistoryProbe history;
    private final Consumer<Execution> found;
    private final AdaptiveLimit rangeSize = new AdaptiveLimit(MAX_RANGE);
    private final Map<Long, Attempt> attempts = new RecentMap<>(4 * MAX_IN_PROGRESS);

    /** Blocks for which even a range of one failed. */
    private final Set<Long> hashOnly = Collections.newSetFromMap(new RecentMap<>(MAX_IN_PROGRESS));

    BlockScanner(Coverage coverage, HeadTracker heads, HistoryProbe history, Consumer<Execution> found) {
        this.coverage = coverage;
        this.heads = heads;
        this.history = history;
        this.found = found;
    }

    Stream<Question> calls(Lane lane) {
        long boundary = heads.height() - HEAD_BLOCKS;
        if (lane == Lane.HEAD) {
            return byHash(coverage.due(BlockRange.above(boundary)));
        }
        List<BlockRange> due = coverage.due(new BlockRange(history.available(), boundary));
        return Stream.concat(
                history.calls(boundary),
                rangeSize.value() == 1 ? byHash(due) : due.stream().map(this::byRange));
    }

    private Question byRange(BlockRange due) {
        return hashOnly.contains(due.to())
                ? byHash(due.to())
                : Calls.range(new BlockRange(Math.max(due.from(), due.to() - rangeSize.value() + 1), due.to()));
    }

    private Stream<Question> byHash(List<BlockRange> due) {
        return due.stream().flatMap(BlockRange::descending).limit(MAX_IN_PROGRESS).toList().stream()
                .map(this::byHash);
    }

    private Question byHash(long number) {
        Block block = heads.header(number);
        if (block == null || !block.mayExecute()) {
            return Calls.header(Calls.BLOCK, number);
        }
        Attempt attempt = attempts.get(number);
        return attempt != null && attempt.needsReceipts
                ? Calls.receipts(Calls.INBOX_RECEIPTS, block)
                : Calls.inboxLogs(block);
    }

    void acceptHeader(long number, @Nullable Block block, long now) {
        if (block == null) {
            failed(number, now);
        } else if (!block.mayExecute()) {
            coverage.checked(BlockRange.of(number));
        }
    }

    void acceptRange(RpcResponse response) {
        BlockRange range = new BlockRange(Calls.number(response.id()), Hex.number(Calls.argument(response.id(), 2)));

        if (response.failed()) {
            if (range.size() == 1) {
                hashOnly.add(range.to());
            } else {
                rangeSize.failed(range.size());
            }
            return;
        }
        List<Execution> executions = response.results().stream()
                .map(log -> Execution.of(Hex.number(Block.text(log, "blockNumber")), log))
                .sorted(Comparator.comparingLong(Execution::block))
                .toList();
        if (!executions.isEmpty()) {
            // A lagging or pruned backend cuts off an end of the range silently, so only the span between logs is
            // certain.
            BlockRange span = new BlockRange(
                    executions.get(0).block(),
                    executions.get(executions.size() - 1).block());
            if (span.from() < range.from() || span.to() > range.to()) {
                throw new IllegalArgumentException("logs outside the requested range");
            }
            executions.forEach(found);
            coverage.checked(span);
        }
        coverage.empty(range);
        if (executions.size() > MESSAGES_PER_RANGE) {
            rangeSize.shrink(range.size());
        } else {
            rangeSize.succeeded(range.size());
        }
    }

    void acceptLogs(RpcResponse response, long now) {
        Block block = requested(response);
        if (block == null) {
            return;
        }
        if (!response.results().isEmpty()) {
            scanned(block, response);
        } else if (history.mayServeReceipts()) {
            Attempt attempt = attempt(block.number());
            attempt.needsReceipts = true;
            attempt.logsEmpty = !response.failed();
        } else if (response.failed()) {
            failed(block.number(), now);
        } else {
            empty(block.number());
        }
    }

    void acceptReceipts(RpcResponse response, long now) {
        Block block = requested(response);
        if (block == null) {
            return;
        }
        boolean lost = history.servesReceipts() && block.lacksReceipts(response);
        if (block.isProvenBy(response)) {
            scanned(block, response);
        } else if (!lost && (attempt(block.number()).logsEmpty || !response.failed())) {
            empty(block.number());
        } else {
            failed(block.number(), now);
        }
    }

    /** The block that a response is about; null if it has been replaced. */
    private @Nullable Block requested(RpcResponse response) {
        Block block = heads.header(Calls.number(response.id()));
        return block != null && block.hash().equals(Calls.argument(response.id(), 2)) ? block : null;
    }

    private void scanned(Block block, RpcResponse response) {
        block.requireOwnLogs(response);
        response.results().stream()
                .filter(Execution::matches)
                .map(log -> Execution.of(block.number(), log))
                .toList()
                .forEach(found);
        coverage.checked(BlockRange.of(block.number()));
        attempts.remove(block.number());
    }

    private void empty(long number) {
        coverage.empty(BlockRange.of(number));
        attempts.remove(number);
    }

    private void failed(long number, long now) {
        Attempt attempt = attempt(number);
        attempt.needsReceipts = false;
        // A block near the head still gets a range query when it has aged.
        if (++attempt.failures >= MAX_FAILURES
                && number <= heads.height() - HEAD_BLOCKS
                && (rangeSize.value() == 1 || hashOnly.contains(number))) {
            attempts.remove(number);
            coverage.giveUp(BlockRange.of(number), ChainProgress.Reason.REFUSED, now);
        }
    }

    /** Gives range queries another chance after some polls without them. */
    void polled() {
        if (rangeSize.value() == 1) {
            rangeSize.succeeded(1);
        }
    }

    private Attempt attempt(long number) {
        return attempts.computeIfAbsent(number, key -> new Attempt());
    }
}
