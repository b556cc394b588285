package io.quorumwatch.watcher.round;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * When the last round was finalized, by whoever knows best. A log tells the moment; a page only tells that it was between two looks, and
 * then the later one is taken. Mostly both tell of the same round, and either may come first: then the log has the word.
 *
 * <p>Pages tell no number that a log would know. So each round that a page shows is laid beside a line of that time; where lines are
 * missing, the page has seen a round that no log tells of.
 */
final class RoundWitness {

    /** What the clocks of members may differ, and the time that a round takes to reach all of them. */
    private static final Duration ASIDE = Duration.ofSeconds(1);

    /** More rounds than come between two looks; where no page counts them, nobody asks for their lines. */
    private static final int MOST_LINES = 100;

    /** The times of lines whose rounds no page has shown yet. */
    private final Deque<Instant> unshown = new ArrayDeque<>();

    /** Rounds that the last page with new ones has shown, and no log has told. */
    private long untold;

    private Instant notShownAt = Instant.MIN;
    private @Nullable Instant shownAt;
    private @Nullable Instant loggedAt;

    /**
     * Logs have told of more rounds.
     *
     * @param at the time of the line
     * @param last when the last round was finalized by all lines so far
     */
    void logged(Instant at, @Nullable Instant last, long rounds) {
        loggedAt = last;
        boolean shown = shownAt != null && isSince(notShownAt, at) && !at.isAfter(shownAt.plus(ASIDE));
        long told = shown ? Math.min(untold, rounds) : 0;
        untold -= told;
        for (long left = Math.min(MOST_LINES, rounds - told); left > 0; left--) {
            unshown.addLast(at);
        }
        while (unshown.size() > MOST_LINES) {
            unshown.removeFirst();
        }
    }

    /**
     * A page has shown more rounds.
     *
     * @param before when the same member's page did not show them yet
     */
    void shown(Instant before, Instant at, long rounds) {
        notShownAt = before;
        shownAt = at;
        unshown.removeIf(line -> !isSince(before, line));
        untold = rounds;
        while (untold > 0 && !unshown.isEmpty()) {
            unshown.removeFirst();
            untold--;
        }
    }

    private static boolean isSince(Instant before, Instant line) {
        return line.plus(ASIDE).isAfter(before);
    }

    /** Null before the first. */
    @Nullable
    Instant lastFinalizedAt() {
        return untold == 0 ? loggedAt : KnownRounds.later(shownAt, loggedAt);
    }
}
