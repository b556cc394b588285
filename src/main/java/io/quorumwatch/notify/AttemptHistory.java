package io.quorumwatch.notify;

import io.quorumwatch.notify.DeliveryFailure.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** When the requests to one receiver have failed and succeeded, including those that only connect. Times are in nanoseconds since the start. */
public final class AttemptHistory {

    /** Longer than the longest wait between two attempts. */
    private static final Duration MEMORY = Duration.ofMinutes(15);

    /** From the end of the first failed attempt in a row to the end of the last. */
    public record FailurePeriod(Instant from, Instant until) {}

    private final DeliveryContext shared;

    /** When the attempts since the latest failure ended. */
    private final NavigableSet<Long> successes = new TreeSet<>();

    private boolean failing;
    private boolean refused;
    private boolean unreachable;
    private long endedNanos;
    private long firstFailureEndedNanos;
    private long lastFailureBeganNanos;
    private long lastFailureEndedNanos;
    private @Nullable Long reachableSinceNanos;
    private @Nullable FailurePeriod latestFailures;

    AttemptHistory(DeliveryContext shared) {
        this.shared = shared;
    }

    /** Records the outcome of an attempt that has just ended. A receiver that refuses a message or a login counts as working here. */
    void record(long beganNanos, @Nullable Throwable error) {
        DeliveryFailure failure = error instanceof DeliveryFailure known ? known : null;
        refused = failure != null && (failure.scope() == Scope.REJECTED || failure.isConclusive());
        boolean failed = error != null && !refused;
        boolean unconnected = failed && failure != null && failure.scope() == Scope.RECEIVER;
        endedNanos = shared.nanos();
        if (failed) {
            recordFailure(beganNanos);
        } else {
            successes.add(endedNanos);
            successes.headSet(endedNanos - MEMORY.toNanos()).clear();
        }
        if (unreachable && !unconnected) {
            reachableSinceNanos = endedNanos;
        }
        failing = failed;
        unreachable = unconnected;
    }

    private void recordFailure(long beganNanos) {
        Instant now = shared.clock().wall();
        latestFailures = new FailurePeriod(failing && latestFailures != null ? latestFailures.from() : now, now);
        firstFailureEndedNanos = failing ? firstFailureEndedNanos : endedNanos;
        lastFailureBeganNanos = beganNanos;
        lastFailureEndedNanos = endedNanos;
        successes.clear();
    }

    /** Whether the latest attempt failed. */
    public boolean isFailing() {
        return failing;
    }

    /** Whether an attempt has ended after this time. Its outcome is then newer than that of a slow attempt that began before. */
    boolean hasEndedSince(long nanos) {
        return endedNanos > nanos;
    }

    /** Whether the latest attempt ended at least this long ago. */
    boolean isIdleFor(Duration time) {
        return shared.nanos() - endedNanos >= time.toNanos();
    }

    /** Whether the latest attempt could not connect. */
    boolean isUnreachable() {
        return unreachable;
    }

    /** Returns when a connection last followed a failed one, or null if none has. */
    @Nullable
    Long reconnectedNanos() {
        return reachableSinceNanos;
    }

    /** Returns when the latest attempt ended if it succeeded, and null otherwise. */
    @Nullable
    Long succeededNanos() {
        return successes.isEmpty() ? null : successes.last();
    }

    /**
     * Whether the latest attempt failed for a reason that the other receiver does not share, such as the agent's network. That is shown
     * once the other has worked between two of the failures, and ever since.
     */
    boolean failsUnlike(AttemptHistory other) {
        Long success = other.successes.ceiling(firstFailureEndedNanos);
        return refused || (failing && success != null && success <= lastFailureBeganNanos);
    }

    /** Returns the latest failures, or null if none has ended since this time. */
    public @Nullable FailurePeriod failuresSince(long nanos) {
        return lastFailureEndedNanos >= nanos ? latestFailures : null;
    }
}
