package io.quorumwatch.profile.interop;

import io.quorumwatch.source.rpc.Question;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the head of a chain and detects reorgs without reading every header.
 *
 * <p>Former heads are kept as <em>anchors</em>. While an anchor is canonical, so is everything that was read at or below it. When a new head
 * is not the child of the previous one, that anchor is fetched again by number. If its hash has changed, all results above an earlier anchor
 * are discarded and that one is verified in turn. A gap of any length therefore costs one call.
 */
final class HeadTracker {

    /** Twelve hours of two-second blocks, the usual sequencing window. */
    static final long MAX_REORG_DEPTH = 21_600;

    private static final int MAX_ANCHORS = 128;
    private static final int CACHED_HEADERS = 512;
    private static final int MAX_FAILURES = 3;

    /** The stored form. The last anchor is the head. */
    record State(
            List<Block> anchors,
            List<Long> unverified,
            @Nullable Block safe,
            @Nullable Block finalized) {}

    /** Tags that were reported before this head was; they describe our chain once the anchors below the head are verified. */
    private record PendingTags(
            @Nullable Block safe, @Nullable Block finalized, long head) {}

    private final NavigableMap<Long, Block> anchors = new TreeMap<>();

    /** Anchors to verify, with the number of failed attempts. */
    private final NavigableMap<Long, Integer> unverified = new TreeMap<>();

    private final Map<Long, Block> cache = new RecentMap<>(CACHED_HEADERS);
    private final Set<String> obsoleteEpochs = Collections.newSetFromMap(new RecentMap<>(2 * MAX_ANCHORS));
    private final LongConsumer onReorg;
    private final LongConsumer onFinalityViolation;
    private @Nullable Block safe;
    private @Nullable Block finalized;
    private @Nullable PendingTags pending;
    private int rewind = 1;

    /** The first callback receives the height above which results are void, the second the number of a replaced finalized block. */
    HeadTracker(LongConsumer onReorg, LongConsumer onFinalityViolation) {
        this.onReorg = onReorg;
        this.onFinalityViolation = onFinalityViolation;
    }

    State state() {
        List<Block> stored = anchors.values().stream()
                .filter(block -> block.number() == anchors.firstKey()
                        || block.number() == height()
                        || unverified.containsKey(block.number()))
                .map(Block::withoutBloom)
                .toList();
        return new State(stored, List.copyOf(unverified.keySet()), safe, finalized);
    }

    void restore(State state) {
        state.anchors().forEach(block -> anchors.put(block.number(), block));
        state.unverified().forEach(number -> unverified.put(number, 0));
        safe = state.safe();
        finalized = state.finalized();
    }

    @Nullable
    Block head() {
        return anchors.isEmpty() ? null : anchors.lastEntry().getValue();
    }

    long height() {
        return anchors.isEmpty() ? -1 : anchors.lastKey();
    }

    /** The head's timestamp; 0 before the first head. */
    long time() {
        return anchors.isEmpty() ? 0 : anchors.lastEntry().getValue().timestamp();
    }

    @Nullable
    Block safe() {
        return safe == null ? finalized : safe;
    }

    /** Whether a block is finalized, or too deep for a reorg on a chain that finalizes nothing. */
    boolean isSettled(long number) {
        return (finalized != null && number <= finalized.number())
                || (unverified.isEmpty() && number < height() - MAX_REORG_DEPTH);
    }

    boolean isVerifiedBelow(long number) {
        return unverified.headMap(number).isEmpty();
    }

    @Nullable
    Block header(long number) {
        return cache.get(number);
    }

    /** Whether another node of the same chain has a different block at the greatest height that both have read. */
    boolean conflictsWith(HeadTracker other) {
        return alsoReadBy(other)
                .max(Comparator.comparingLong(Block::number))
                .filter(block -> other.differs(block.number(), block.hash()))
                .isPresent();
    }

    /** Whether both nodes are known to have the same block at this height, because they share it or a descendant. */
    boolean agreesWith(HeadTracker other, long number) {
        return alsoReadBy(other)
                .anyMatch(block -> Long.compareUnsigned(block.number(), number) >= 0
                        && !other.differs(block.number(), block.hash()));
    }

    /** The height of the finalized block, or -1. */
    long finalizedHeight() {
        return finalized == null ? -1 : finalized.number();
    }

    /** Whether the other node has finalized a different block at the height of this one's finalized block. */
    boolean isFinalityDeniedBy(HeadTracker other) {
        Block own = finalized;
        if (own == null || other.finalizedHeight() < own.number()) {
            return false;
        }
        Block theirs = other.anchors.getOrDefault(own.number(), other.cache.get(own.number()));
        return theirs != null && !theirs.hash().equals(own.hash());
    }

    private Stream<Block> alsoReadBy(HeadTracker other) {
        return Stream.concat(anchors.values().stream(), cache.values().stream())
                .filter(block -> other.known(block.number()) != null);
    }

    String epoch() {
        Block head = head();
        return head == null ? "0" : epochOf(head);
    }

    /** Whether a call was sent while a block that has since been replaced was the head. */
    boolean isObsolete(String epoch) {
        return obsoleteEpochs.contains(epoch);
    }

    private static String epochOf(Block head) {
        return Integer.toHexString(head.hash().hashCode());
    }

    Stream<Question> calls() {
        return unverified.keySet().stream().map(number -> Calls.header(Calls.ANCHOR, number));
    }

    /** Accepts the node's latest block, with the tags that it reported earlier. */
    void acceptHead(Block latest, @Nullable Block reportedSafe, @Nullable Block reportedFinalized) {
        if (latest.number() > height()) {
            if (!anchors.isEmpty() && latest.number() > height() + 1) {
                unverified.putIfAbsent(height(), 0);
            }
            setHead(latest);
        } else if (conflict(latest) >= 0 || latest.timestamp() > time()) {
            // Any other low head comes from a lagging backend and changes nothing.
            reorg(conflict(latest) >= 0 ? conflict(latest) : latest.number(), latest);
        }
        acceptHeader(latest);
        if (pending == null && latest.number() == height()) {
            pending = new PendingTags(reportedSafe, reportedFinalized, height());
        }
        promoteTags();
    }

    void acceptHeader(Block block) {
        Block head = head();
        if (head == null || block.number() > head.number()) {
            return;
        }
        long conflict = conflict(block);
        if (conflict >= 0) {
            reorg(conflict, block.number() == head.number() ? block : head);
        }
        cache.put(block.number(), block);
    }

    /** Accepts the canonical header at an anchor's height, or null if the node did not return it. */
    void acceptAnchor(long number, @Nullable Block block) {
        Block head = head();
        if (head == null || !unverified.containsKey(number)) {
            return;
        }
        if (block != null) {
            unverified.remove(number);
            acceptHeader(block);
        } else if (unverified.merge(number, 1, Integer::sum) >= MAX_FAILURES) {
            unverified.remove(number);
            if (finalized == null || number > finalized.number()) {
                // Pruned during downtime: what was read above the finalized block can no longer be vouched for.
                rewind = MAX_ANCHORS;
                reorg(number, head);
            }
        }
        promoteTags();
    }

    /** The height at which a header contradicts what is known, or -1. */
    private long conflict(Block block) {
        if (differs(block.number() - 1, block.parent())) {
            return block.number() - 1;
        }
        Block child = known(block.number() + 1);
        boolean unlinked = child != null && !child.parent().equals(block.hash());
        return unlinked || differs(block.number(), block.hash()) ? block.number() : -1;
    }

    private boolean differs(long number, String hash) {
        Block known = known(number);
        return known != null && !known.hash().equals(hash);
    }

    private @Nullable Block known(long number) {
        return finalized != null && number < finalized.number()
                ? null
                : anchors.getOrDefault(number, cache.get(number));
    }

    private void reorg(long replaced, Block head) {
        long kept = anchors.headMap(replaced, false).descendingKeySet().stream()
                .limit(rewind)
                .min(Long::compare)
                .orElse(Math.max(-1, replaced - MAX_REORG_DEPTH));
        rewind = Math.min(MAX_ANCHORS, 4 * rewind);
        if (finalized != null && replaced <= finalized.number()) {
            onFinalityViolation.accept(finalized.number());
            finalized = null;
        }
        anchors.tailMap(kept, false).values().forEach(block -> obsoleteEpochs.add(epochOf(block)));
        anchors.tailMap(kept, false).clear();
        unverified.tailMap(kept, false).clear();
        cache.keySet().removeIf(number -> number > kept);
        if (anchors.containsKey(kept)) {
            unverified.put(kept, 0);
        }
        safe = null;
        pending = null;
        setHead(head);
        onReorg.accept(kept);
    }

    private void setHead(Block head) {
        anchors.put(head.number(), head);
        obsoleteEpochs.remove(epochOf(head));
        if (anchors.size() > MAX_ANCHORS) {
            // The lowest anchor bounds the rescan after a deep reorg.
            anchors.keySet().stream()
                    .skip(1)
                    .filter(number -> !unverified.containsKey(number) && number < head.number())
                    .findFirst()
                    .ifPresent(anchors::remove);
        }
    }

    private void promoteTags() {
        PendingTags tags = pending;
        if (tags == null || !isVerifiedBelow(tags.head())) {
            return;
        }
        pending = null;
        rewind = 1;
        Block nextSafe = tags.safe();
        if (nextSafe != null && fits(nextSafe, tags)) {
            safe = nextSafe.withoutBloom();
        }
        Block nextFinalized = tags.finalized();
        if (nextFinalized != null
                && fits(nextFinalized, tags)
                && (finalized == null || nextFinalized.number() > finalized.number())) {
            finalized = nextFinalized.withoutBloom();
            anchors.put(nextFinalized.number(), nextFinalized);
            anchors.headMap(nextFinalized.number()).clear();
        }
    }

    private boolean fits(Block tag, PendingTags tags) {
        return tag.number() <= tags.head() && conflict(tag) < 0;
    }
}
