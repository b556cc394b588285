package io.quorumwatch.state.history;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The latest series of brief interruptions of one member or link. A long interruption, or a long pause between two, starts a new series. */
public final class Episodes {

    /** A longer interruption is a fault of its own. */
    static final Duration MAX_LENGTH = Duration.ofSeconds(20);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(60);
    private static final Duration MIN_QUIET = Duration.ofSeconds(15);

    private Instant firstAt = Instant.MIN;
    private @Nullable Instant begunAt;
    private @Nullable Instant endedAt;
    private Duration longestPause = Duration.ZERO;
    private int networkFaults;
    private boolean latestIsCounted;

    void begin(Instant at) {
        if (begunAt != null && endedAt == null) {
            return;
        }
        if (endedAt == null || isLong(endedAt) || at.isAfter(endedAt.plus(MAX_PAUSE))) {
            firstAt = at;
            networkFaults = 0;
            longestPause = endedAt == null || isLong(endedAt) ? Duration.ZERO : MAX_PAUSE;
        } else if (at.isAfter(endedAt.plus(longestPause))) {
            longestPause = Duration.between(endedAt, at);
        }
        begunAt = at;
        endedAt = null;
        latestIsCounted = false;
    }

    void end(Instant at) {
        if (begunAt != null && endedAt == null) {
            endedAt = at;
        }
    }

    /** The latest interruption is known to be the network's. */
    void blameNetwork() {
        if (begunAt != null && !latestIsCounted) {
            latestIsCounted = true;
            networkFaults++;
        }
    }

    /** Ends the current interruption, which may not have been the network's after all. */
    void discard(Instant at) {
        if (endedAt == null && latestIsCounted && networkFaults > 0) {
            latestIsCounted = false;
            networkFaults--;
        }
        end(at);
    }

    /** Something else, such as a restart, explains the interruptions. */
    void clear() {
        begunAt = null;
        endedAt = null;
        networkFaults = 0;
    }

    /** How many interruptions of a series that still continues were the network's. */
    public int flaps(Instant now) {
        return isOver(now) || isLong(now) ? 0 : networkFaults;
    }

    /** Whether another interruption is overdue: it has been quiet for twice the longest pause, within 15 to 60 s. */
    public boolean isOver(Instant now) {
        if (endedAt == null) {
            return begunAt == null;
        }
        Duration quiet = Duration.between(endedAt, now);
        return quiet.compareTo(MAX_PAUSE) >= 0
                || (quiet.compareTo(MIN_QUIET) >= 0 && quiet.compareTo(longestPause.multipliedBy(2)) >= 0);
    }

    /** When the series began. */
    public Instant firstAt() {
        return firstAt;
    }

    /** When the latest interruption ended; null during one, and before the first. */
    public @Nullable Instant endedAt() {
        return endedAt;
    }

    /** Whether the latest interruption has outlasted those of a flapping link. */
    public boolean isLong(Instant now) {
        return begunAt != null && (endedAt == null ? now : endedAt).isAfter(begunAt.plus(MAX_LENGTH));
    }
}
