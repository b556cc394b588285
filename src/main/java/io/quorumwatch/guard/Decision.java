package io.quorumwatch.guard;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The guard's response to a {@link Removal}.
 *
 * @param reason the reason of the restart advice, or the guard's own
 * @param messages why it is refused, or the warnings that go with an approval
 */
record Decision(Kind kind, String reason, List<String> messages) {

    static final Decision NOT_GUARDED = atOnce("not-guarded");

    private static final String UNAVAILABLE = "unavailable";

    enum Kind {
        /** Refused until someone acts. */
        REFUSED,
        /** Refused, but that is expected to end by itself, so waiting is worthwhile. */
        DEFERRED,
        /** Allowed, whatever else is being removed. */
        AT_ONCE,
        /** Allowed with a reservation. The member's absence is still notified. */
        IN_TURN,
        /** Allowed with a reservation that silences the member. */
        PLANNED
    }

    static Decision atOnce(String reason) {
        return new Decision(Kind.AT_ONCE, reason, List.of());
    }

    static Decision refuse(String reason, String message) {
        return new Decision(Kind.REFUSED, reason, List.of(message));
    }

    static Decision defer(String reason, String message) {
        return new Decision(Kind.DEFERRED, reason, List.of(message));
    }

    /** The refusal for a failure of the guard itself. */
    static Decision unsure(String error) {
        return defer(
                UNAVAILABLE,
                "The guard cannot decide: " + error
                        + ". Retry in a few seconds, and check the agent's log if this lasts.");
    }

    /** The end of a refusal, rounded up to a second. */
    static Instant time(Instant end) {
        return end.plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS);
    }

    Decision withMessage(String message) {
        return new Decision(kind, reason, List.of(message));
    }

    /** Whether this agent could not decide, for example because it lacks a majority of its fleet. Another agent may be able to. */
    boolean isUnsure() {
        return reason.equals(UNAVAILABLE);
    }

    boolean allowed() {
        return kind != Kind.REFUSED && kind != Kind.DEFERRED;
    }
}
