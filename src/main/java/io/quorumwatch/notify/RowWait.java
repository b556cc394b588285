package io.quorumwatch.notify;

import io.quorumwatch.bus.Durations;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How long a {@link Difference} must last to be news.
 *
 * @param duration empty if the difference is no news, however long it lasts
 * @param text the same for the manual
 */
record RowWait(Function<Difference, Optional<Duration>> duration, String text) {

    static final RowWait NONE = of(Duration.ZERO);

    static final RowWait NEVER = new RowWait(difference -> Optional.empty(), "no message");

    static final RowWait GRACE =
            new RowWait(difference -> Optional.of(difference.rule().absenceGrace()), "`absence-grace`");

    static RowWait of(Duration fixed) {
        return new RowWait(
                difference -> Optional.of(fixed), fixed.isZero() ? "none" : Durations.format(fixed.toMillis()));
    }

    /** Returns this wait with an exception, which takes precedence over the earlier ones. */
    RowWait but(RowWait other, String when, Predicate<Difference> applies) {
        return new RowWait(
                difference -> (applies.test(difference) ? other : this).duration.apply(difference),
                text + "; " + other.text + " " + when);
    }

    RowWait but(Duration other, String when, Predicate<Difference> applies) {
        return but(of(other), when, applies);
    }
}
