package io.quorumwatch.internal.time;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides whether a timeout of one member's scrapes, or of one of its checks, was the agent's fault. Such a request counts as not made. Used
 * from one context only.
 */
public final class OwnTimeouts {

    /** To excuse more would hide a hung server from an agent that stays overloaded. */
    public static final int MAX_IN_A_ROW = 3;

    private final AgentClock clock;
    private final LongSupplier lagNanos;
    private long startedNanos;
    private long lagAtStartNanos;
    private int excusedInARow;

    /** {@code lagNanos} is the total time for which the event loop has been behind; see {@link LoopMonitor#totalLag}. */
    public OwnTimeouts(AgentClock clock, LongSupplier lagNanos) {
        this.clock = clock;
        this.lagNanos = lagNanos;
    }

    /** Call when a request's deadline starts. */
    public void onStart() {
        startedNanos = clock.nanos();
        lagAtStartNanos = lagNanos.getAsLong();
    }

    /**
     * Call when the request has ended. Returns whether it timed out, and the agent's own lag took more than half of its time.
     *
     * @param mustCount whether this timeout counts whatever the lag, because other evidence agrees or a caller depends on it
     */
    public boolean excuses(boolean timedOut, BooleanSupplier mustCount) {
        if (!timedOut) {
            excusedInARow = 0;
            return false;
        }
        boolean lagged = 2 * (lagNanos.getAsLong() - lagAtStartNanos) > clock.nanos() - startedNanos;
        if (!lagged || excusedInARow >= MAX_IN_A_ROW || mustCount.getAsBoolean()) {
            return false;
        }
        excusedInARow++;
        return true;
    }
}
