package io.quorumwatch.profile.interop;

import org.jspecify.annotations.Nullable;

/** The blocks that one node finalized while another finalized different ones. Replacing them repairs the node, and is no fault of the chain. */
final class FinalityDispute {

    private boolean ongoing;
    private long height = -1;
    private @Nullable String forkedHead;

    /** Once proven, a dispute extends to later blocks for as long as the nodes stay on different forks. */
    void update(HeadTracker own, @Nullable HeadTracker rival) {
        ongoing = rival != null && (ongoing || own.isFinalityDeniedBy(rival) || rival.isFinalityDeniedBy(own));
        if (ongoing) {
            height = Math.max(height, own.finalizedHeight());
        }
    }

    /** The highest disputed block, or -1. */
    long height() {
        return height;
    }

    void restore(long disputedHeight) {
        height = disputedHeight;
    }

    boolean covers(long finalizedBlock) {
        return finalizedBlock <= height;
    }

    /** A node that halts on its fork stays there, although its peers move on and soon have no block left to compare. */
    boolean isForked(Block head, boolean hasRival) {
        forkedHead = hasRival || head.hash().equals(forkedHead) ? head.hash() : null;
        return forkedHead != null;
    }
}
