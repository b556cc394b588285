package io.quorumwatch.notify;

import java.time.Duration;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** How one {@link Delivery} has failed, and when it is sent next. Only its {@link Outbox} adds failures. Times are in nanoseconds since the start. */
final class RetryState {

    /** The next retry after a rejection, or the next repetition for Alertmanager. */
    private long dueNanos;

    /** Consecutive failures that this message may have caused. */
    private int failures;

    private long failedNanos;
    private @Nullable String rejection;

    long dueNanos() {
        return dueNanos;
    }

    long failedNanos() {
        return failedNanos;
    }

    /** Returns why the receiver has rejected the message, or null. */
    @Nullable
    String rejection() {
        return rejection;
    }

    boolean hasLostItsTurn() {
        return failures >= Outbox.ATTEMPTS_PER_TURN;
    }

    void sendAt(long nanos) {
        dueNanos = nanos;
    }

    void failedAt(long nanos) {
        failedNanos = nanos;
    }

    /** Counts a failure that the message may have caused. It has at least as many as its receiver has had in a row. */
    void countFailure(int ofReceiver) {
        failures = Math.max(failures + 1, ofReceiver);
    }

    /** Puts the message aside, for a delay that depends on its earlier failures. */
    void reject(String reason, long nanos, IntFunction<Duration> delay) {
        rejection = reason;
        dueNanos = nanos + delay.apply(failures).toNanos();
        failures++;
    }

    /** Gives a message that has lost its turn one more attempt, unless it was rejected. */
    void regainTurn() {
        if (rejection == null) {
            failures = Math.min(failures, Outbox.ATTEMPTS_PER_TURN - 1);
        }
    }

    /** Forgets the failures, and makes the message due at once. */
    void reset() {
        dueNanos = 0;
        failures = 0;
        rejection = null;
    }
}
