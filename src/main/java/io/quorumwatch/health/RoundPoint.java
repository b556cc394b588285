package io.quorumwatch.health;

import org.jspecify.annotations.Nullable;

/**
 * How some rounds went that were finalized one after the other.
 *
 * @param atMillis when the last of them was, in milliseconds since 1970
 * @param seconds from one to the next, on average
 * @param participants of the round with the fewest; null where nobody tells
 */
public record RoundPoint(
        long atMillis, double seconds, @Nullable Integer participants) {}
