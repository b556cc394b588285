package io.quorumwatch.health;

import io.quorumwatch.bus.RoundFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the rounds of a cluster went in the last hour, in steps of ten seconds. Not for use by several threads. */
final class RoundHistory {

    static final Duration STEP = Duration.ofSeconds(10);
    static final Duration KEPT = Duration.ofHours(1);

    private List<RoundPoint> points = List.of();
    /** The last that is part of a point; null before the first that was heard of. */
    private @Nullable RoundFigures told;

    private @Nullable Integer fewest;

    /** Takes in the figures that the round judge repeats. */
    void hear(RoundFigures now) {
        Instant at = now.lastAt();
        if (at == null) {
            return;
        }
        RoundFigures before = told;
        Instant since = before == null ? null : before.lastAt();
        if (before == null || since == null || now.finalized() < before.finalized()) {
            told = now; // A judge that is made anew begins to count anew.
            fewest = null;
            return;
        }
        long rounds = now.finalized() - before.finalized();
        if (rounds == 0) {
            return;
        }
        fewest = fewer(fewest, now.participants());
        Duration passed = Duration.between(since, at);
        if (passed.compareTo(STEP) >= 0) {
            add(new RoundPoint(at.toEpochMilli(), passed.toMillis() / 1e3 / rounds, fewest));
            told = now;
            fewest = null;
        }
    }

    private static @Nullable Integer fewer(@Nullable Integer one, @Nullable Integer other) {
        return one == null ? other : other == null ? one : Integer.valueOf(Math.min(one, other));
    }

    private void add(RoundPoint point) {
        long longAgo = point.atMillis() - KEPT.toMillis();
        List<RoundPoint> next = new ArrayList<>(points.size() + 1);
        for (RoundPoint each : points) {
            if (each.atMillis() > longAgo) {
                next.add(each);
            }
        }
        next.add(point);
        points = List.copyOf(next);
    }

    /** The oldest first; immutable. */
    List<RoundPoint> points() {
        return points;
    }
}
