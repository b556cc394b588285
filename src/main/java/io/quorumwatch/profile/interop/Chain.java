package io.quorumwatch.profile.interop;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One chain as its node tells of it: how far it is, and its blocks from the last one on before which all is settled.
 *
 * <p>A node may be one of several behind one address, of which some are behind. So nothing is concluded from heights alone: a block is safe
 * or final only when the one that was read there is known to be below the one that the node calls so.
 */
final class Chain {

    /**
     * Twelve hours in which nothing becomes final, at two seconds a block (facts/op-interop.md 4.5). What is deeper counts as final, and so
     * does everything on chains that call nothing so.
     */
    private static final int DEEPEST = 21_600;

    /** An hour at two seconds a block: so far back begins who has no final block yet. */
    private static final long WITHOUT_FINALITY = 1800;

    private final BlockRow blocks = new BlockRow(2 * DEEPEST);
    private @Nullable String id;
    private @Nullable Block latest;
    private @Nullable Block safe;
    private @Nullable Block finalized;

    /** The highest height whose block is known to be the final one, and not only one that was read there. */
    private long certain = -1;

    /** The same as far as the node itself has called it so. */
    private long called = -1;

    private boolean wasRead;
    private @Nullable Block overturned;

    /** The chain's own number; null before it has told it. */
    @Nullable
    String id() {
        return id;
    }

    /** Another number than before means another chain behind the same address. */
    void learnId(String told) {
        if (id != null && !id.equals(told)) {
            forgetAll();
        }
        id = told;
    }

    private void forgetAll() {
        beginAnew();
        latest = null;
        safe = null;
        finalized = null;
    }

    /** Reads everything again, from wherever is settled by then. What has been found of messages stays known. */
    void beginAnew() {
        blocks.clear();
        certain = -1;
        called = -1;
    }

    @Nullable
    Block latest() {
        return latest;
    }

    @Nullable
    Block finalized() {
        return finalized;
    }

    void learnLatest(Block head) {
        latest = head;
        dropIfReplaced(head);
        // A node that is behind shows a lower head that is older, too.
        boolean isOther = !blocks.isEmpty()
                && head.number() < blocks.first().number()
                && head.timestamp() >= blocks.first().timestamp();
        if (isOther) {
            overturned = blocks.first().number() <= called ? blocks.first() : overturned;
            forgetAll();
            latest = head;
        }
    }

    void learnSafe(Block head) {
        safe = head;
        dropIfReplaced(head);
    }

    /** A node that is behind others of the same address calls less final, which it stays. */
    void learnFinalized(Block head) {
        if (finalized == null || head.number() >= finalized.number()) {
            finalized = head;
            dropIfReplaced(head);
            if (blocks.holds(head)) {
                callFinal(head.number());
            }
        }
    }

    private void callFinal(long height) {
        called = Math.max(called, height);
        certain = Math.max(certain, height);
    }

    /** One of another hash than the one that was read there has taken its place. */
    private void dropIfReplaced(Block head) {
        if (blocks.at(head.number()) != null && !blocks.holds(head)) {
            blocks.dropFrom(head.number());
        }
    }

    /** Whether everything up to the head of the chain has been read. */
    boolean isRead() {
        return latest != null && blocks.holds(latest);
    }

    /** Whether it has ever been read to its end, its messages included. */
    boolean wasRead() {
        return wasRead;
    }

    /** Whether it is read from a later time on than that. */
    boolean beginsAfter(long time) {
        return !blocks.isEmpty() && !mayBeginWith(blocks.first(), time);
    }

    private boolean mayBeginWith(Block block, long time) {
        return block.number() == 0 || block.timestamp() <= time;
    }

    /** The heights whose blocks are needed next, in order. */
    List<Long> wanted() {
        Block head = latest;
        if (head == null) {
            return List.of();
        }
        long from = finalized == null ? Math.max(0, head.number() - WITHOUT_FINALITY) : finalized.number();
        return blocks.wanted(head.number(), from);
    }

    /**
     * Takes in a block that was asked for.
     *
     * @param from reading has to begin with a block that is no younger than this, in epoch seconds
     */
    void learn(Block block, long from) {
        switch (blocks.offer(block, first -> mayBeginWith(first, from))) {
            case HELD -> {
                certain = Math.max(certain, block.number() - DEEPEST);
                if (finalized != null && block.number() <= finalized.number()) {
                    callFinal(block.number());
                }
            }
            case BROKEN -> {
                overturned = blocks.last().number() <= called ? blocks.last() : overturned;
                beginAnew();
            }
            case PASSED_OVER -> {}
        }
    }

    /** The node does not hold that block any more: what is before it cannot be read. */
    void learnMissing(long height) {
        if (blocks.isEmpty() && latest != null) {
            blocks.beginWithout(height, latest.number());
        }
    }

    /** The block of that height as it was read last; null when it was not read, or is no longer held. */
    @Nullable
    Block at(long height) {
        return blocks.at(height);
    }

    /** Whether the height is below all that is held. */
    boolean isBefore(long height) {
        return !blocks.isEmpty() && Long.compareUnsigned(height, blocks.first().number()) < 0;
    }

    /** The blocks whose messages have to be asked for, the lowest first. */
    List<Block> unsearched() {
        return blocks.unsearched();
    }

    /** The messages of the block have been asked for; answers the block, or null when it has been replaced meanwhile. */
    @Nullable
    Block searched(String hash) {
        return blocks.searched(hash);
    }

    /** How far behind the head of the chain everything is known, in seconds; NaN before reading has begun. */
    double unreadSeconds() {
        Block head = latest;
        if (head == null || blocks.isEmpty()) {
            return Double.NaN;
        }
        List<Block> unsearched = blocks.unsearched();
        if (unsearched.isEmpty() && blocks.last().number() >= head.number()) {
            return 0;
        }
        Block known = unsearched.isEmpty() ? blocks.last() : unsearched.get(0);
        return Math.max(0, head.timestamp() - known.timestamp());
    }

    /** Whether the block that is held at that height is at or below the one that the messages of all chains were checked for. */
    boolean isSafe(long height) {
        return (safe != null && height <= safe.number() && blocks.holds(safe)) || isFinal(height);
    }

    /** Whether the block that was read at that height is the final one. */
    boolean isFinal(long height) {
        return certain >= 0 && Long.compareUnsigned(height, certain) <= 0;
    }

    /** Lets go of what is final, and answers it; the last such block stays, for the next one to follow. */
    List<Block> forgetSettled() {
        wasRead |= isRead() && blocks.unsearched().isEmpty();
        return blocks.forgetBelow(certain);
    }

    /** A final block that another one has replaced, told once; null when there is none. */
    @Nullable
    Block takeOverturned() {
        Block told = overturned;
        overturned = null;
        return told;
    }
}
