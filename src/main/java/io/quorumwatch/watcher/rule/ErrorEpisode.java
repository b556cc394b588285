package io.quorumwatch.watcher.rule;

import io.quorumwatch.catalogue.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an error rate does not show of one member's operation: how its latest attempt ended. The rate stays high for a whole window after a
 * repair, and falls without one when the attempts stop.
 */
final class ErrorEpisode {

    private boolean lastFailed;
    private boolean lastSucceeded;
    private @Nullable Instant aboveSince;
    private Instant lastAboveAt = Instant.MIN;

    /** Adds the increase of both counters since the previous scrape. If both rose, the order is not known. */
    void add(double errors, double successes) {
        if (errors > 0 || successes > 0) {
            lastFailed = successes == 0;
            lastSucceeded = errors == 0;
        }
    }

    /** Continues the alert of an earlier agent, which had seen no repair. */
    void resume() {
        lastFailed = true;
    }

    boolean lastFailed() {
        return lastFailed;
    }

    /**
     * Records whether the rate is above its limit, and returns since when the operation has been failing; null if it is not. A success does
     * not restart the pending period, or an operation that fails every other time would never fire.
     */
    @Nullable
    Instant failingSince(boolean above, Instant now, Timing timing) {
        Duration pending = Objects.requireNonNullElse(
                timing.warningAfter(), Objects.requireNonNullElse(timing.pageAfter(), Duration.ZERO));
        if (above) {
            aboveSince = Objects.requireNonNullElse(aboveSince, now);
            lastAboveAt = now;
            return lastSucceeded && !now.isBefore(aboveSince.plus(pending)) ? null : aboveSince;
        }
        if (aboveSince != null
                && (lastAboveAt.isBefore(aboveSince.plus(pending))
                        || now.isAfter(lastAboveAt.plus(timing.clearAfter())))) {
            aboveSince = null;
        }
        return null;
    }
}
