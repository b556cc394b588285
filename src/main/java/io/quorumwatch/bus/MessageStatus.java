package io.quorumwatch.bus;

/**
 * The result of checking an executing message against the log that it references.
 *
 * @hidden
 */
public enum MessageStatus implements Word {
    /** A header or log has yet to be fetched, or a failed check has yet to be confirmed. */
    PENDING,
    VALID,
    /** Failed the same check on two separate fetches. */
    INVALID,
    /** Failed a check against a source node that may be on an abandoned fork. */
    DISPUTED,
    /** References a chain that no member serves. */
    UNWATCHED,
    /** Was invalid or disputed, and its block has been replaced. */
    REPLACED,
    /** Was removed by a reorg without having failed a check. */
    ORPHANED
}
