package io.quorumwatch.profile.interop;

/** What a confirmed failure proves, in ascending order. It never decreases while the message stays invalid. */
enum Impact {
    NONE,
    /** The source node may be on an abandoned fork. */
    DISPUTED,
    INVALID,
    /** Invalid, and the executing node calls the block safe, but the source node does not call the source block safe. */
    SAFETY_DISPUTED,
    /** Invalid, and every block involved is safe on its own node. */
    CROSS_SAFE;

    /** A source node that trails the executing chain by more than this is no witness for unsafe blocks. */
    private static final long MAX_SOURCE_LAG_SECONDS = 30;

    /** The impact that a failure would have, given the current heads. */
    static Impact of(TrackedMessage message, Validity failure, ChainFollower executing, ChainRegistry chains) {
        Block safe = executing.heads.safe();
        boolean executedSafely = safe != null && message.execution.block() <= safe.number();
        Identifier id = message.identifier();
        if (id == null || !failure.dependsOnSource()) {
            return executedSafely ? CROSS_SAFE : INVALID;
        }
        ChainFollower source = chains.source(id.chain());
        if (source == null || chains.rival(source, id.block()).isPresent()) {
            return DISPUTED;
        }
        Block sourceSafe = source.heads.safe();
        if (sourceSafe != null
                && (Long.compareUnsigned(id.block(), sourceSafe.number()) <= 0
                        || id.timestamp() < sourceSafe.timestamp())) {
            return executedSafely ? CROSS_SAFE : INVALID;
        }
        if (source.heads.time() < Math.max(message.executedAt, executing.heads.time() - MAX_SOURCE_LAG_SECONDS)) {
            return DISPUTED;
        }
        return executedSafely ? SAFETY_DISPUTED : INVALID;
    }

    boolean exceeds(Impact other) {
        return compareTo(other) > 0;
    }
}
