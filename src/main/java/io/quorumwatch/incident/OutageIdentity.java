package io.quorumwatch.incident;

import io.quorumwatch.bus.Outage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the time that identifies an outage at a pager follows from its {@linkplain Outage#alertStart start}. The first agent that reports the
 * outage chooses it, and every other agent adopts that choice. Pure.
 *
 * <p>The time is rounded down, so that agents that cannot reach each other usually agree. It is rounded less where an earlier alert may have
 * the same result, because a pager would merge the two. The time of any other page is rounded in the same way.
 */
public enum OutageIdentity {
    MINUTE,
    TEN_SECONDS,
    /** It is rounded up, so that it differs from every rounding of an earlier start. */
    NEXT_SECOND;

    /**
     * Returns the coarsest identity that no earlier alert can have.
     *
     * @param earlierUntil when the previous alert began, or when the agent started if that is later: it may have lost its record of one
     */
    public static OutageIdentity choose(Instant start, Instant earlierUntil) {
        Instant taken = earlierUntil.plusSeconds(1);
        return Stream.of(MINUTE, TEN_SECONDS)
                .filter(each -> each.timeOf(start).isAfter(taken))
                .findFirst()
                .orElse(NEXT_SECOND);
    }

    /** Returns the identity of an alert that was sent with this time, or null if none has it. */
    public static @Nullable OutageIdentity sentAs(Outage outage, @Nullable Instant time) {
        return Stream.of(values())
                .filter(each -> each.timeOf(outage.alertStart()).equals(time))
                .findFirst()
                .orElse(null);
    }

    /** Returns the time in the key of an alert whose fault began then. */
    public Instant timeOf(Instant began) {
        Instant start = began.truncatedTo(ChronoUnit.SECONDS);
        return switch (this) {
            case MINUTE -> start.truncatedTo(ChronoUnit.MINUTES);
            case TEN_SECONDS -> start.minusSeconds(start.getEpochSecond() % 10);
            case NEXT_SECOND -> start.plusSeconds(1);
        };
    }
}
