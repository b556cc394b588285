package io.quorumwatch.state.data;

import org.jspecify.annotations.Nullable;

/**
 * A member's latest position. It outlasts scrapes without one, as of a sealed Vault. Unknown figures are NaN.
 *
 * @param ledIn its term if it led, and otherwise null
 * @param firstRevision the first that it reported after its latest restart or gap
 * @param emptied whether it lost over half of its revision, and has had no peer since
 * @param interrupted whether a later scrape had no position
 */
record MemberPosition(
        double index,
        double revision,
        double firstRevision,
        boolean emptied,
        @Nullable String identity,
        @Nullable Double ledIn,
        boolean interrupted) {

    MemberPosition asInterrupted() {
        return new MemberPosition(index, revision, firstRevision, emptied, identity, ledIn, true);
    }
}
