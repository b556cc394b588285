package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.source.rpc.Lane;
import io.quorumwatch.source.rpc.Question;
import io.quorumwatch.source.rpc.RpcResponse;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One chain as one node serves it: its identity, heads, scan progress and open messages. */
final class ChainFollower {

    /** Where monitoring starts on a chain without a finalized tag: an hour of two-second blocks below the head. */
    private static final long BLOCKS_WITHOUT_FINALITY = 1800;

    private static final long RETRY_SECONDS = 120;
    private static final int IDENTIFY_POLLS = 30;
    private static final int MAX_JUMP = 100;
    private static final long STARTED = -1;

    /**
     * The stored form; see the fields of the same names.
     *
     * @param replacedFinalized below -1, it holds the height of a {@link FinalityDispute}. Version 1 has no field for that, and its older
     *     readers reject an unknown field, but ignore a negative number
     */
    record State(
            String member,
            @Nullable String chainId,
            long startTime,
            HeadTracker.State heads,
            Coverage.State coverage,
            List<TrackedMessage.State> open,
            List<TrackedMessage.State> closed,
            long replacedFinalized) {}

    final String member;
    final Coverage coverage = new Coverage();
    final HeadTracker heads = new HeadTracker(this::reorg, this::finalityViolated);
    final HistoryProbe history = new HistoryProbe(coverage, heads);
    final BlockTag safe = new BlockTag(Calls.SAFE);
    final BlockTag finalized = new BlockTag(Calls.FINALIZED);
    final MessageTable messages = new MessageTable();
    final RecentHeads recentHeads = new RecentHeads();
    final CatchUp catchUp = new CatchUp();
    final FinalityDispute dispute = new FinalityDispute();

    private final BlockScanner scanner = new BlockScanner(coverage, heads, history, this::found);
    private final BiConsumer<ChainFollower, Long> onReorg;
    private @Nullable String chainId;

    /** Heads are held back until the node has confirmed its chain ID, so that a wrong URL cannot damage the state. */
    private boolean identified;

    private int pollsSinceIdentified;
    private @Nullable Block latest;

    /** When monitoring began, until the first block has been chosen; then {@link #STARTED}. */
    private long startTime;

    /** The number of a finalized block that was replaced, or -1. */
    private long replacedFinalized = -1;

    private long replacedAt;
    private long retriedAt;

    /** When a head was last followed, or else when the node first responded. */
    private long followedAt;

    private long now;
    private long firstHead = -1;
    private boolean caughtUp;
    private @Nullable String lastError;

    ChainFollower(String member, long startTime, BiConsumer<ChainFollower, Long> onReorg) {
        this.member = member;
        this.startTime = startTime;
        this.onReorg = onReorg;
    }

    State state() {
        return new State(
                member,
                chainId,
                startTime,
                heads.state(),
                coverage.state(),
                messages.openStates(),
                messages.closedFailures(),
                replacedFinalized >= 0 ? replacedFinalized : -2 - dispute.height());
    }

    void restore(State state, long time) {
        chainId = state.chainId();
        startTime = state.startTime();
        heads.restore(state.heads());
        coverage.restore(state.coverage());
        messages.restore(state.open(), state.closed(), time);
        if (state.replacedFinalized() >= 0) {
            restoreViolation(state.replacedFinalized(), time);
        } else {
            dispute.restore(-2 - state.replacedFinalized());
        }
    }

    void restoreViolation(long block, long time) {
        replacedFinalized = block;
        replacedAt = time;
    }

    @Nullable
    String chainId() {
        return chainId;
    }

    @Nullable
    Block latest() {
        return latest;
    }

    @Nullable
    String lastError() {
        return lastError;
    }

    long replacedFinalized() {
        return replacedFinalized;
    }

    void startNoLaterThan(long time) {
        startTime = Math.min(startTime, time);
    }

    /** Whether the blocks that existed when this process started have been scanned, and their messages decided. */
    boolean isCaughtUp() {
        return caughtUp;
    }

    boolean isIdentified() {
        return identified;
    }

    boolean hasStarted() {
        return startTime == STARTED;
    }

    /** Calls for the chain's identity, tags and anchors. */
    Stream<Question> statusCalls() {
        Stream<Question> identity =
                !identified || pollsSinceIdentified >= IDENTIFY_POLLS ? Stream.of(Calls.chainId()) : Stream.empty();
        return identified
                ? Stream.of(identity, heads.calls(), safe.calls(), finalized.calls())
                        .flatMap(calls -> calls)
                : identity;
    }

    Stream<Question> scanCalls(Lane lane) {
        return scanner.calls(lane);
    }

    void identify(String id, @Nullable Block head, long time) {
        now = time;
        chainId = id;
        pollsSinceIdentified = 0;
        latest = head;
        if (!identified && head != null) {
            follow(head);
        }
        identified = true;
    }

    void acceptHead(Block head, long time) {
        now = time;

        latest = head;
        pollsSinceIdentified++;
        recentHeads.accept(
                head, time, messages.active().stream().anyMatch(message -> message.status == MessageStatus.INVALID));
        catchUp.accept(head, time);
        // A jump may mean that the address now leads to another chain.
        identified &= Math.abs(head.number() - heads.height()) <= MAX_JUMP;
        if (identified) {
            follow(head);
        }
        safe.polled();
        finalized.polled();
        scanner.polled();
    }

    private void follow(Block head) {
        heads.acceptHead(head, safe.current(), finalized.current());
        followedAt = now;
        coverage.moveHead(heads.height());
        scanner.acceptHeader(head.number(), head, now);
        firstHead = firstHead < 0 ? head.number() : firstHead;
    }

    /** Applies a response; a malformed one counts as a failure of its call. */
    void accept(RpcResponse response, long time) {
        now = time;
        try {
            dispatch(response);
        } catch (IllegalArgumentException malformed) {
            if (!response.failed()) {
                accept(RpcResponse.failure(response.id(), "malformed response", 0), time);
            }
        }
    }

    private void dispatch(RpcResponse response) {
        String kind = Calls.kind(response.id());
        boolean optional = kind.equals(Calls.SAFE) || kind.equals(Calls.FINALIZED) || kind.contains("receipt");
        if (response.failed() && !optional) {
            lastError = response.error();
        }
        switch (kind) {
            case Calls.SAFE -> safe.accept(Block.of(response));
            case Calls.FINALIZED -> finalized.accept(Block.of(response));
            case Calls.ANCHOR -> heads.acceptAnchor(Calls.number(response.id()), Block.requested(response));
            case Calls.BLOCK -> {
                Block block = Block.requested(response);
                if (block != null) {
                    heads.acceptHeader(block);
                }
                scanner.acceptHeader(Calls.number(response.id()), block, now);
            }
            case Calls.RANGE -> scanner.acceptRange(response);
            case Calls.INBOX_LOGS -> scanner.acceptLogs(response, now);
            case Calls.INBOX_RECEIPTS -> scanner.acceptReceipts(response, now);
            case Calls.RECEIPT_SUPPORT -> history.acceptSupport(response);
            case Calls.PROBE -> history.acceptHeader(response, now);
            case Calls.PROBE_RECEIPTS -> history.acceptReceipts(response, now);
            default -> {}
        }
    }

    /** Chooses the first block once the finalized tag is known: the one that was finalized when monitoring began. Returns whether it did so now. */
    boolean start() {
        Block base = finalized.block();
        if (hasStarted() || heads.head() == null || (base == null && !finalized.isUnavailable())) {
            return false;
        }
        long missed = (long) (Math.max(0, heads.time() - startTime) / blockSeconds());
        coverage.extendTo((base == null ? firstHead - BLOCKS_WITHOUT_FINALITY : base.number()) - missed);
        startTime = STARTED;
        return true;
    }

    /** The block interval, which is constant on OP Stack chains; one second until it can be measured. */
    double blockSeconds() {
        Block base = finalized.block();
        if (base == null || base.number() >= heads.height()) {
            base = heads.header(heads.height() - 1);
        }
        return base == null || base.timestamp() >= heads.time()
                ? 1
                : (double) (heads.time() - base.timestamp()) / (heads.height() - base.number());
    }

    double scanLagSeconds() {
        return Math.rint(Math.max(0, Math.max(0, heads.height()) - coverage.oldestUnread()) * blockSeconds());
    }

    /** Runs the timers. Called after the chain's state was reported, so that work released here does not appear as lag. */
    void advance(long acknowledgedUntil) {
        coverage.advance(now, acknowledgedUntil);
        if (Math.abs(now - retriedAt) >= RETRY_SECONDS) {
            retriedAt = now;
            history.reset();
            coverage.retryUnchecked();
        }
        if (now - replacedAt > MessageTable.RETENTION_SECONDS) {
            replacedFinalized = -1;
        }
    }

    /** The scan lag, plus the time for which no head could be followed. */
    double unreadSeconds(long time) {
        return scanLagSeconds() + (followedAt == 0 ? 0 : Math.max(0, time - followedAt));
    }

    void updateProgress(long time) {
        followedAt = followedAt == 0 ? time : followedAt;
        caughtUp |= hasStarted()
                && firstHead >= 0
                && heads.isVerifiedBelow(firstHead)
                && coverage.oldestQueued() > firstHead
                && !messages.hasPendingUpTo(firstHead);
        if (caughtUp && scanLagSeconds() == 0 && coverage.uncheckedBlocks() == 0 && messages.undecided() == 0) {
            lastError = null;
        }
    }

    private void found(Execution execution) {
        messages.add(execution, now);
    }

    private void reorg(long kept) {
        coverage.moveHead(heads.height());
        coverage.requeue(BlockRange.above(kept));
        safe.invalidate();
        finalized.invalidate();
        onReorg.accept(this, kept);
    }

    private void finalityViolated(long block) {
        if (!dispute.covers(block)) {
            restoreViolation(block, now);
        }
        identified = false;
    }
}
