package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.internal.time.AgentClock;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far a receiver's clock is from the agent's, according to the {@code Date} of its responses.
 *
 * <p>Alertmanager decides by its own clock whether an alert has ended, so the agent corrects the times that it sends. Those in labels and texts
 * follow the agent's clock. After a start, the agent reads the header before it continues an open alert, which a wrong time would end.
 */
final class ReceiverClock {

    /** A smaller difference does no harm, and cannot be measured with dates in whole seconds. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private final AgentClock clock;

    /** The receiver's time at {@link #readNanos}. It advances with the monotonic clock, so a step of the agent's clock shows at once. */
    private @Nullable Instant read;

    private long readNanos;

    ReceiverClock(AgentClock clock) {
        this.clock = clock;
    }

    /** By how much the receiver's clock is ahead; zero while that is unknown or too little to matter. */
    Duration offset() {
        if (read == null) {
            return Duration.ZERO;
        }
        Duration offset = Duration.between(clock.wall(), read.plusNanos(clock.nanos() - readNanos));
        return offset.abs().compareTo(TOLERANCE) <= 0 ? Duration.ZERO : offset;
    }

    /** Takes the date of a response that has just arrived, and returns whether the offset has changed. */
    boolean observe(@Nullable Instant date, Duration roundTrip) {
        if (date == null) {
            return false;
        }
        Instant now = clock.wall();
        Duration before = offset();
        Instant earliest = date.minus(TOLERANCE);
        Instant latest = date.plusSeconds(1).plus(roundTrip).plus(TOLERANCE);
        read = Stream.of(now, now.plus(before))
                .filter(time -> !time.isBefore(earliest) && !time.isAfter(latest))
                .findFirst()
                .orElse(date);
        readNanos = clock.nanos();
        return offset().minus(before).abs().compareTo(TOLERANCE) > 0;
    }
}
