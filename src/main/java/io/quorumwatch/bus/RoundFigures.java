package io.quorumwatch.bus;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the evidence of a verdict tells of rounds.
 *
 * @param finalized how many were finalized since the agent began to watch; begins anew with a judge that is made anew
 * @param lastAt when the last one was; null before the first
 * @param participants who took part in it; null where nobody tells
 * @hidden
 */
public record RoundFigures(
        long finalized, @Nullable Instant lastAt, @Nullable Integer participants) {

    /** Null when it tells nothing of rounds. */
    public static @Nullable RoundFigures of(Map<String, Object> evidence) {
        return evidence.get(Figures.ROUNDS_FINALIZED) instanceof Number finalized
                ? new RoundFigures(
                        finalized.longValue(),
                        time(evidence.get(Figures.LAST_FINALIZED_AT)),
                        evidence.get(Figures.PARTICIPANTS) instanceof Number participants
                                ? participants.intValue()
                                : null)
                : null;
    }

    /**
     * A time in evidence; null where there is none. In the same process it is as the judge has put it there, from elsewhere it comes as
     * text.
     */
    public static @Nullable Instant time(@Nullable Object value) {
        if (value instanceof Instant instant) {
            return instant;
        }
        try {
            return value instanceof String text ? Instant.parse(text) : null;
        } catch (DateTimeException notATime) {
            return null;
        }
    }
}
