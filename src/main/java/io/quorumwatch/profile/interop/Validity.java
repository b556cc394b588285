package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.Word;

/** The outcome of the validity rules for one message. */
enum Validity implements Word {
    PENDING("cannot be verified yet"),
    /** No member serves the source chain, and the configuration does not say whether it is in the dependency set. */
    UNKNOWN_CHAIN("references a chain that is not watched"),
    /** The source chain is in the configured dependency set, and deliberately has no member. */
    UNWATCHED("is not checked"),
    VALID("is valid"),
    MALFORMED("is malformed"),
    FOREIGN_CHAIN("references a chain outside the dependency set"),
    FUTURE("references a log from the future"),
    EXPIRED("references an expired log"),
    BEFORE_ACTIVATION("references a log at or before the activation block"),
    TIMESTAMP_MISMATCH("references a block with a different timestamp"),
    LOG_MISSING("references a log that does not exist"),
    PAYLOAD_MISMATCH("references a log with a different payload");

    private final String text;

    Validity(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }

    boolean isInvalid() {
        return switch (this) {
            case PENDING, UNKNOWN_CHAIN, UNWATCHED, VALID -> false;
            default -> true;
        };
    }

    /** Whether the failure rests on what the source chain's node returned. */
    boolean dependsOnSource() {
        return this == TIMESTAMP_MISMATCH || this == LOG_MISSING || this == PAYLOAD_MISMATCH;
    }
}
