package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Severity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long a condition must be true before it counts, and how long it must be calm before it clears, for one cluster.
 *
 * @param warningAfter the hold before it warns; null when it does not warn
 * @param pageAfter the hold before it becomes {@code loudest}; null when it does not
 * @param loudest how loud it becomes after {@code pageAfter}
 * @param clearAfter how long it must be calm before it clears
 * @hidden
 */
public record Timing(
        @Nullable Duration warningAfter, @Nullable Duration pageAfter, Severity loudest, Duration clearAfter) {

    /** No condition clears on the first good look: the least calm, 5 s (design, section 8). */
    public static final Duration LEAST_CALM = Duration.ofSeconds(5);

    /** As long as the slowest sign of a lost bond needs to fire: what takes longer says nothing of what has just happened. */
    public static final Duration SOON = Duration.ofSeconds(30);

    /** An answer may come so long after its tick. */
    private static final Duration ANSWERED = Duration.ofSeconds(1);

    /**
     * The same for a cluster that is looked at so often: no hold runs out before a second look has confirmed the first. Else a
     * member that is restarted while looks are half a minute apart would count as down for all that time.
     */
    Timing confirmedBy(Duration pollEvery) {
        Duration least = pollEvery.plus(ANSWERED);
        return new Timing(atLeast(least, warningAfter), atLeast(least, pageAfter), loudest, clearAfter);
    }

    /** A condition without a hold has counted by itself what it needs. */
    private static @Nullable Duration atLeast(Duration least, @Nullable Duration hold) {
        return hold == null || hold.isZero() || hold.compareTo(least) >= 0 ? hold : least;
    }

    /** The hold before it is heard of at all. */
    public Duration first() {
        if (warningAfter != null && (pageAfter == null || warningAfter.compareTo(pageAfter) <= 0)) {
            return warningAfter;
        }
        return pageAfter == null ? Duration.ZERO : pageAfter;
    }

    /** How loud it is when it is first heard of. */
    public Severity firstSeverity() {
        return warningAfter == null ? loudest : Severity.WARNING;
    }
}
