package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.ChainProgress.Reason;
import io.quorumwatch.bus.ChainProgress.UncheckedRange;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Holds the monitor's invariant for one chain: every block since monitoring began is checked, queued, or reported as unchecked. Only the
 * outstanding blocks are stored, and a block leaves them only through {@link #checked} or a repeated {@link #empty}.
 */
final class Coverage {

    private static final BlockRange ALL = BlockRange.above(-1);

    /** An empty result is fetched again after one to two such periods. */
    private static final long CONFIRM_SECONDS = 20;

    private static final int MAX_UNCHECKED_RANGES = 500;

    /** The stored form. */
    record State(
            long first,
            long last,
            List<BlockRange> queued,
            List<BlockRange> unconfirmed,
            List<UncheckedRange> unchecked,
            long reportedAt) {}

    private final BlockSet queued = new BlockSet();

    // Blocks that came back empty pass through these three sets in turn.
    private final BlockSet justEmpty = new BlockSet();
    private final BlockSet waiting = new BlockSet();
    private final BlockSet toConfirm = new BlockSet();

    /** Unchecked blocks stay reported while they are retried. */
    private final Map<Reason, BlockSet> unchecked = new EnumMap<>(Reason.class);

    private final BlockSet toRetry = new BlockSet();
    private long first = -1;
    private long last = -1;
    private long rotatedAt;
    private long reportedAt;

    State state() {
        return new State(
                first,
                last,
                queued.ranges(),
                union(justEmpty, waiting, toConfirm).ranges(),
                unchecked(),
                reportedAt);
    }

    void restore(State state) {
        first = state.first();
        last = state.last();
        reportedAt = state.reportedAt();
        state.queued().forEach(queued::add);
        state.unconfirmed().forEach(justEmpty::add);
        state.unchecked().forEach(range -> uncheckedFor(range.reason()).add(new BlockRange(range.from(), range.to())));
    }

    long first() {
        return first;
    }

    /** Queues new blocks, or forgets those above a head that moved back. */
    void moveHead(long head) {
        if (first < 0 || head < first) {
            first = head;
            queued.add(BlockRange.of(head));
        } else {
            queued.add(new BlockRange(last + 1, head));
        }
        checked(BlockRange.above(head));
        last = head;
    }

    /** Moves the start of monitoring back. */
    void extendTo(long block) {
        long from = Math.max(0, block);
        queued.add(new BlockRange(from, first - 1));
        first = Math.min(first, from);
    }

    /** Discards earlier scan results. */
    void requeue(BlockRange range) {
        outstanding().forEach(set -> set.remove(range));
        queued.add(new BlockRange(Math.max(first, range.from()), Math.min(last, range.to())));
    }

    /** All messages of these blocks are known. */
    void checked(BlockRange range) {
        outstanding().forEach(set -> set.remove(range));
        unchecked.values().forEach(set -> set.remove(range));
    }

    /** The node returned no logs, which lagging and pruned nodes also do. The result counts when it is repeated later. */
    void empty(BlockRange range) {
        toConfirm.within(range).forEach(this::checked);
        queued.moveTo(justEmpty, range);
        toRetry.moveTo(justEmpty, range);
    }

    /** Reports the blocks of a range that are due for a scan as unchecked. */
    void giveUp(BlockRange range, Reason reason, long now) {
        long before = uncheckedBlocks();
        for (BlockRange part : due(range)) {
            checked(part);
            uncheckedFor(reason).add(part);
        }
        List<BlockRange> ranges = uncheckedFor(reason).ranges();
        if (ranges.size() > MAX_UNCHECKED_RANGES) {
            // Reporting too much is safe, and keeps the list bounded.
            BlockRange merged = new BlockRange(
                    ranges.get(0).from(),
                    ranges.get(ranges.size() - MAX_UNCHECKED_RANGES).to());
            checked(merged);
            uncheckedFor(reason).add(merged);
        }
        if (uncheckedBlocks() > before) {
            reportedAt = now;
        }
    }

    /** Releases empty results for confirmation, and applies the operator's acknowledgement. */
    void advance(long now, long acknowledgedUntil) {
        if (Math.abs(now - rotatedAt) >= CONFIRM_SECONDS) {
            rotatedAt = now;
            waiting.moveTo(toConfirm, ALL);
            justEmpty.moveTo(waiting, ALL);
        }
        if (reportedAt <= acknowledgedUntil) {
            for (BlockRange range : unacknowledged().ranges()) {
                checked(range);
                uncheckedFor(Reason.ACKNOWLEDGED).add(range);
            }
        }
    }

    void retryUnchecked() {
        unacknowledged().moveTo(toRetry, ALL);
        union(queued, justEmpty, waiting, toConfirm).ranges().forEach(toRetry::remove);
    }

    /** The blocks to scan now. Confirmations come first, so that they do not accumulate; then the newest blocks; then retries. */
    List<BlockRange> due(BlockRange range) {
        return Stream.of(toConfirm, queued, toRetry)
                .flatMap(set -> set.within(range).stream())
                .toList();
    }

    long oldestDue() {
        return Math.min(queued.first(), Math.min(toConfirm.first(), toRetry.first()));
    }

    /** The oldest block that has never been scanned. */
    long oldestQueued() {
        return queued.first();
    }

    /** The oldest block that the node should be able to serve and has not. */
    long oldestUnread() {
        return Math.min(
                queued.first(),
                Math.min(toConfirm.first(), uncheckedFor(Reason.REFUSED).first()));
    }

    long queuedBlocks() {
        BlockSet all = union(queued, justEmpty, waiting, toConfirm);
        unchecked.values().forEach(set -> set.ranges().forEach(all::remove));
        return all.size();
    }

    /** Excludes acknowledged blocks. */
    long uncheckedBlocks() {
        return unacknowledged().size();
    }

    long checkedBlocks() {
        return last
                - first
                + 1
                - queuedBlocks()
                - unchecked.values().stream().mapToLong(BlockSet::size).sum();
    }

    List<UncheckedRange> unchecked() {
        List<UncheckedRange> all = new ArrayList<>();
        unchecked.forEach((reason, set) ->
                set.ranges().forEach(range -> all.add(new UncheckedRange(range.from(), range.to(), reason))));
        return List.copyOf(all);
    }

    private BlockSet unacknowledged() {
        return union(uncheckedFor(Reason.PRUNED), uncheckedFor(Reason.REFUSED), uncheckedFor(Reason.UNVERIFIABLE));
    }

    private BlockSet uncheckedFor(Reason reason) {
        return unchecked.computeIfAbsent(reason, key -> new BlockSet());
    }

    private List<BlockSet> outstanding() {
        return List.of(queued, justEmpty, waiting, toConfirm, toRetry);
    }

    private static BlockSet union(BlockSet... sets) {
        BlockSet union = new BlockSet();
        Stream.of(sets).forEach(set -> set.ranges().forEach(union::add));
        return union;
    }
}
