package io.quorumwatch.bus;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The latest result of doing what a client of one member would do.
 *
 * @param at when the check started
 * @param seconds how long it took
 * @param error the server's own explanation, or else why there was no response; null if the check passed
 */
public record ClientCheck(
        Kind kind,
        Outcome outcome,
        Instant at,
        double seconds,
        @Nullable String error) {

    /** What a passed check proves. */
    public enum Kind implements Word {
        /** The client port accepts a new client. */
        CONNECT,
        /** A request that changes no data, and that needs a leader with a quorum. */
        READ,
        /** The cluster commits a write through this member. */
        WRITE
    }

    /** How a check ended. */
    public enum Outcome implements Word {
        PASSED,
        /** The server rejected the request for a reason that applies to other clients too. */
        FAILED,
        /** There was no response within a client's usual timeout. */
        TIMED_OUT,
        /** The agent's own credentials, trust, rate limit or configuration stopped the check, so it says nothing about other clients. */
        DENIED
    }

    public boolean passed() {
        return outcome == Outcome.PASSED;
    }

    /** Whether other clients would have failed too. */
    public boolean failed() {
        return outcome == Outcome.FAILED || outcome == Outcome.TIMED_OUT;
    }
}
