package io.quorumwatch.metrics;

import io.quorumwatch.bus.RoundFigures;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts rounds by the figures that the round judge repeats: their number, and the time of the last. */
final class RoundTally {

    private final Histogram intervals = new Histogram(0.5, 1, 2, 3, 4, 6, 10, 15, 30, 60, 300);
    private double finalized;
    private double total;
    private @Nullable Instant lastAt;
    /** When the last round that is counted was; a round's time may be told before its number. */
    private @Nullable Instant countedAt;

    /** Takes the figures of a verdict; evidence without rounds changes nothing. */
    void take(Map<String, Object> evidence) {
        RoundFigures figures = RoundFigures.of(evidence);
        if (figures == null) {
            return;
        }
        Instant at = figures.lastAt();
        double now = figures.finalized();
        if (now > finalized && countedAt != null && at != null && at.isAfter(countedAt)) {
            double rounds = now - finalized;
            intervals.observe(ClusterMeters.seconds(countedAt, at) / rounds, (long) rounds);
        }
        if (now != finalized || countedAt == null || (at != null && at.isBefore(countedAt))) {
            countedAt = at;
        }
        // A judge that a changed configuration makes anew begins at nought; a counter goes on.
        total += now >= finalized ? now - finalized : now;
        finalized = now;
        lastAt = at;
    }

    double finalized() {
        return total;
    }

    /** When the last round was finalized; null before the first. */
    @Nullable
    Instant lastAt() {
        return lastAt;
    }

    Histogram intervals() {
        return intervals;
    }
}
