package io.quorumwatch.internal.time;

import io.quorumwatch.bus.AgentDoubt;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the agent itself stood still or that its wall clock was moved, from pairs of both clocks taken at a steady period.
 *
 * <ul>
 *   <li>{@code paused}: two seconds or more are missing between two observations: a stopped process, a stalled machine, a long
 *       collection of garbage.
 *   <li>{@code clock-jumped}: the two clocks went apart by two seconds or more, or the wall clock went back. A machine that slept
 *       counts here, because its monotonic clock sleeps too.
 * </ul>
 *
 * <p>Slow corrections of the wall clock never count: only what happens between two observations does. It may be fed more often than
 * at its period. Pure; one thread at a time.
 */
public final class PauseDetector {

    /** A gap or a divergence from which on the agent doubts itself. */
    public static final Duration JUMP = Duration.ofSeconds(2);

    /** How long after a doubt no condition may go beyond a warning on what is seen now. */
    public static final Duration CALM = Duration.ofSeconds(30);

    /** How long after a doubt judges say {@code unknown}: until every member has been looked at again. */
    public static final Duration SETTLE = Duration.ofSeconds(3);

    /** After a pause of this length, what the agent saw before is too old to continue from, however often it pauses. */
    public static final Duration LONG_PAUSE = Duration.ofSeconds(15);

    private static final long JUMP_MILLIS = JUMP.toMillis();

    private final long periodNanos;
    private @Nullable Instant lastWall;
    private long lastNanos;
    private long expectedAfterNanos;
    private boolean doubted;
    private long lastDoubtNanos;
    private long pagesAfterNanos;

    /**
     * @param period how often it is fed
     */
    public PauseDetector(Duration period) {
        this.periodNanos = period.toNanos();
        expectedAfterNanos = periodNanos;
    }

    /** Until when the agent counts as recently paused. In a series of pauses, it pages again before that. */
    public static Instant calmAt(AgentDoubt doubt) {
        return doubt.at().plus(CALM);
    }

    /** The next observation is not due before this time, so to sleep until then is no pause. */
    void expectAt(long dueNanos) {
        if (lastWall != null) {
            expectedAfterNanos = Math.max(periodNanos, dueNanos - lastNanos);
        }
    }

    /** Takes both clocks, read together; returns the doubt that arises from them, or null when nothing is wrong. */
    public @Nullable AgentDoubt observe(Instant wall, long nanos) {
        Instant previousWall = lastWall;
        // The origin of the monotonic clock is arbitrary.
        long passed = previousWall == null ? 0 : nanos - lastNanos;
        if (previousWall != null && passed < periodNanos && !apart(previousWall, wall, passed)) {
            return null;
        }
        Duration stalled = Duration.ofNanos(passed - expectedAfterNanos);
        expectedAfterNanos = Math.max(periodNanos, expectedAfterNanos - passed);
        lastWall = wall;
        lastNanos = nanos;
        if (previousWall == null) {
            return null;
        }
        if (wall.isBefore(previousWall) || apart(previousWall, wall, passed)) {
            Duration divergence =
                    Duration.between(previousWall, wall).minusNanos(passed).abs();
            return doubt(wall, nanos, stalled, AgentDoubt.CLOCK_JUMPED, divergence);
        }
        return stalled.compareTo(JUMP) < 0 ? null : doubt(wall, nanos, stalled, AgentDoubt.PAUSED, stalled);
    }

    /**
     * An agent that keeps pausing, or whose clock keeps stepping, must still page, so only the first doubt of a series delays pages. After
     * that delay, a doubt suspends evaluation only if the agent runs long enough between them to resume it.
     */
    private AgentDoubt doubt(Instant at, long nanos, Duration stalled, String reason, Duration lost) {
        Duration sinceLast = Duration.ofNanos(nanos - lastDoubtNanos);
        if (!doubted || sinceLast.compareTo(CALM) >= 0 || stalled.compareTo(LONG_PAUSE) >= 0) {
            pagesAfterNanos = nanos + CALM.toNanos();
        }
        doubted = true;
        lastDoubtNanos = nanos;
        long heldNanos = pagesAfterNanos - nanos;
        boolean settles = heldNanos > 0 || sinceLast.minus(stalled).compareTo(SETTLE.multipliedBy(3)) >= 0;
        return new AgentDoubt(at, settles ? at.plus(SETTLE) : at, at.plusNanos(heldNanos), reason, lost.toMillis());
    }

    private static boolean apart(Instant before, Instant now, long passedNanos) {
        long wallMillis = now.toEpochMilli() - before.toEpochMilli();
        return Math.abs(wallMillis - passedNanos / 1_000_000) >= JUMP_MILLIS;
    }
}
