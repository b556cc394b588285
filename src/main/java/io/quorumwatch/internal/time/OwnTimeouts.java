package io.quorumwatch.internal.time;

import java.util.function.BooleanSupplier;

/**
 * Decides whether a timeout of one member's scrapes, or of one of its checks, was the agent's fault. Such a request counts as not made. Used
 * from one context only.
 *
 * <p>So that an overloaded agent does not blame a member for its own delay, up to three such timeouts in a row are discarded, unless the member's
 * peers have lost it too.
 */
public final class OwnTimeouts {

    /** To excuse more would hide a hung server from an agent that stays overloaded. */
    public static final int MAX_IN_A_ROW = 3;

    private final AgentClock clock;
    private final LagMeter lag;
    private Runnable closeRequest = () -> {};
    private long startedNanos;
    private long lagAtStartNanos;
    private int excusedInARow;

    public OwnTimeouts(AgentClock clock, LagMeter lag) {
        this.clock = clock;
        this.lag = lag;
    }

    /** Call when a request's deadline starts. */
    public void onStart() {
        startedNanos = clock.nanos();
        lagAtStartNanos = lag.totalNanos();
        onEnd();
        closeRequest = lag.openRequest();
    }

    /** Call when the request has ended, in whatever way. Idempotent. */
    public void onEnd() {
        closeRequest.run();
        closeRequest = () -> {};
    }

    /**
     * Call with the result of the request. Returns whether it timed out, and the agent's own lag took more than half of its time.
     *
     * @param mustCount whether this timeout counts whatever the lag, because other evidence agrees or a caller depends on it
     */
    public boolean excuses(boolean timedOut, BooleanSupplier mustCount) {
        if (!timedOut) {
            excusedInARow = 0;
            return false;
        }
        boolean lagged = 2 * (lag.totalNanos() - lagAtStartNanos) > clock.nanos() - startedNanos;
        if (!lagged || excusedInARow >= MAX_IN_A_ROW || mustCount.getAsBoolean()) {
            return false;
        }
        excusedInARow++;
        return true;
    }
}
