package io.quorumwatch.profile.logs;

import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * How far the clock of a log's writer is behind ours. Lines come one by one, or many at once from whoever gathers them; the last one before a
 * pause is the freshest of them, and what even those are always late by is the clock's error, and not the way that they took.
 *
 * <p>Members whose clocks differ by more than 50 s refuse one another (facts/mosaik.md 5.1), and just then their lines must not pass for old
 * ones. A smaller error is left as it is: it may as well be the time for which a sender gathers lines.
 */
final class WriterClock {

    /** Lines that come closer together than this may have been gathered. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Nobody gathers lines for longer, time and again. */
    private static final Duration GATHERED = Duration.ofSeconds(30);

    /** So many pauses tell. */
    private static final int ENOUGH = 8;

    private final Deque<Duration> late = new ArrayDeque<>(ENOUGH);
    private @Nullable Instant lastReadAt;
    private Duration lastLate = Duration.ZERO;

    /** When, by our clock, a line was written that is read now. */
    Instant ours(Instant written, Instant readAt) {
        if (lastReadAt != null && !readAt.isBefore(lastReadAt.plus(PAUSE))) {
            if (late.size() == ENOUGH) {
                late.removeFirst();
            }
            late.addLast(lastLate);
        }
        lastReadAt = readAt;
        lastLate = Duration.between(written, readAt);
        Duration behind = late.size() < ENOUGH
                ? Duration.ZERO
                : late.stream().min(Duration::compareTo).orElseThrow();
        return behind.compareTo(GATHERED) > 0 ? Instants.earlier(written.plus(behind), readAt) : written;
    }
}
