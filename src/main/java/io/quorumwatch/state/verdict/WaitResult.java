package io.quorumwatch.state.verdict;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Internal: how far one condition counts after the waits of its cluster.
 *
 * @param severity what it counts as; null while it does not count at all
 * @param delay why it counts for less than its verdict; null if nothing delays it
 */
public record WaitResult(
        Verdict verdict,
        @Nullable Severity severity,
        @Nullable Delay delay) {

    /** Why a condition waits. */
    public enum Reason {
        /** An overloaded agent has skipped its scrapes. */
        AGENT_DELAY,
        /** It is a chore, and the resolution of a fault must be delivered first. */
        CHORE,
        /** It is, or follows from, an absence for which {@code member-down} has not fired yet. */
        ABSENCE,
        /** It comes with an outage that a longer period of {@code cluster-not-ready} tolerates. */
        OUTAGE
    }

    /**
     * One wait.
     *
     * @param until when it ends if nothing else changes
     */
    public record Delay(Reason reason, Instant until) {}

    /** A verdict that counts as it is. */
    public static WaitResult of(Verdict verdict) {
        return new WaitResult(verdict, verdict.severity(), null);
    }

    /** The same condition, which does not count for now. */
    public WaitResult withheld(Reason reason, Instant until) {
        return new WaitResult(verdict, null, new Delay(reason, until));
    }

    /** The same condition, which only warns for now. */
    public WaitResult asWarning(Reason reason, Instant until) {
        return new WaitResult(verdict, Severity.WARNING, new Delay(reason, until));
    }

    public boolean waitsFor(Reason reason) {
        return delay != null && delay.reason() == reason;
    }

    /** The verdict with the severity that counts; empty while it is withheld. */
    public Optional<Verdict> counted() {
        return Optional.ofNullable(severity)
                .map(each -> each == verdict.severity() ? verdict : verdict.withSeverity(each));
    }
}
