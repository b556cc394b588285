package io.quorumwatch.state;

import java.time.Duration;
import java.time.Instant;

/**
 * How promptly one member applies entries. The member is given a target, the newest entry that it should have, and the next one when it has
 * reached that. This measures lag as a client feels it, in time, at any rate of writes and without comparing scrapes of different instants.
 *
 * @param target {@code NaN} while nothing is waiting
 * @param targetAt when the target was set
 * @param index the member's index
 * @param movedAt when the index last changed, or nothing was waiting
 * @param late whether the member missed a deadline, and has not reached a target promptly since
 */
record Progress(double target, Instant targetAt, double index, Instant movedAt, boolean late) {

    static final Progress NONE = new Progress(Double.NaN, Instant.MIN, Double.NaN, Instant.MIN, false);

    /** A new process must reach a target before it counts as caught up. */
    static final Progress STARTED = new Progress(Double.NaN, Instant.MIN, Double.NaN, Instant.MIN, true);

    /**
     * Returns the progress after a scrape.
     *
     * @param wanted the newest entry that the member should have
     * @param prompt how soon a late member must reach a target to have caught up
     */
    Progress with(double current, double wanted, Instant at, Duration deadline, Duration prompt) {
        if (!(current < wanted)) {
            return NONE;
        }
        if (Double.isNaN(target)) {
            return new Progress(wanted, at, current, at, late);
        }
        if (current >= target) {
            return new Progress(wanted, at, current, at, late && at.isAfter(targetAt.plus(prompt)));
        }
        return new Progress(
                Math.min(target, wanted),
                targetAt,
                current,
                current == index ? movedAt : at,
                late || !at.isBefore(targetAt.plus(deadline)));
    }

    /** Whether a late member has not moved at all for the deadline. */
    boolean isStalled(Instant at, Duration deadline) {
        return late && !at.isBefore(movedAt.plus(deadline));
    }
}
