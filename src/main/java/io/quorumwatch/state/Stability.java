package io.quorumwatch.state;

import java.time.Duration;
import java.time.Instant;

/**
 * A member's dropouts: interruptions of its service that ended without a restart. Nobody repaired such a fault, so it may return.
 *
 * @param lastDropout when the latest one ended; {@link Instant#MIN} if there was none since the process started
 * @param repeated whether it followed another within {@link #MEMORY}
 * @param interrupted whether one is under way
 * @param witnessed whether the one under way began while the member responded, outside a start or an election
 * @param lastWitnessed when the latest such one ended; {@link Instant#MIN} if there was none
 */
public record Stability(
        Instant lastDropout, boolean repeated, boolean interrupted, boolean witnessed, Instant lastWitnessed) {

    static final Stability STABLE = new Stability(Instant.MIN, false, false, false, Instant.MIN);

    /** How long a member must serve after one dropout before it is relied on. */
    public static final Duration AFTER_ONE = Duration.ofSeconds(30);

    private static final Duration AFTER_SEVERAL = Duration.ofMinutes(2);
    private static final Duration MEMORY = Duration.ofMinutes(5);

    Stability withInterruption(boolean underWay) {
        return underWay == interrupted ? this : new Stability(lastDropout, repeated, underWay, false, lastWitnessed);
    }

    /** The member has served until now, and still responds. */
    Stability withWitnessedInterruption() {
        return new Stability(lastDropout, repeated, true, true, lastWitnessed);
    }

    /** The member serves at this time. */
    Stability serving(Instant now) {
        boolean again = now.isBefore(lastDropout.plus(MEMORY));
        return interrupted ? new Stability(now, again, false, false, witnessed ? now : lastWitnessed) : this;
    }

    /** Whether a dropout is under way, or ended so recently that the next flap of the same fault may follow. */
    public boolean droppedOutRecently(Instant now) {
        return interrupted || now.isBefore(lastDropout.plus(AFTER_ONE));
    }

    /** Until when the member cannot be relied on, if it serves now. */
    public Instant unstableUntil() {
        return lastDropout.plus(repeated ? AFTER_SEVERAL : AFTER_ONE);
    }
}
