package io.quorumwatch.incident;

import io.quorumwatch.bus.Outage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the time that identifies an outage at a pager follows from its {@linkplain Outage#alertStart start}. The first agent that reports the
 * outage chooses it, and every other agent adopts that choice. Pure.
 *
 * <p>The time is rounded down, so that agents that cannot reach each other usually agree. It is rounded less where an earlier alert may have
 * the same result, because a pager would merge the two.
 */
public enum OutageIdentity {
    /** That of an open alert which a release before 0.10.0 stored. For most outages it has no time at all. */
    LEGACY,
    MINUTE,
    TEN_SECONDS,
    /** It is rounded up, so that it differs from every rounding of an earlier start. */
    NEXT_SECOND;

    /**
     * Returns the coarsest identity that no earlier alert can have.
     *
     * @param earlierUntil when the previous alert began, or when the agent started if that is later: it may have lost its record of one
     */
    public static OutageIdentity choose(Outage outage, Instant earlierUntil) {
        Instant taken = earlierUntil.plusSeconds(1);
        return Stream.of(MINUTE, TEN_SECONDS)
                .filter(each -> Objects.requireNonNull(each.timeOf(outage)).isAfter(taken))
                .findFirst()
                .orElse(NEXT_SECOND);
    }

    /** Returns the identity of an alert that was sent with this time, or without one. */
    public static OutageIdentity sentAs(Outage outage, @Nullable Instant time) {
        return Stream.of(values())
                .filter(each -> Objects.equals(each.timeOf(outage), time))
                .findFirst()
                .orElse(LEGACY);
    }

    /** Returns null for {@link #LEGACY}, whose time depends on the receiver. */
    public @Nullable Instant timeOf(Outage outage) {
        Instant start = outage.alertStart().truncatedTo(ChronoUnit.SECONDS);
        return switch (this) {
            case LEGACY -> null;
            case MINUTE -> start.truncatedTo(ChronoUnit.MINUTES);
            case TEN_SECONDS -> start.minusSeconds(start.getEpochSecond() % 10);
            case NEXT_SECOND -> start.plusSeconds(1);
        };
    }
}
