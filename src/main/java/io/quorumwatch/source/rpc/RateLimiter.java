package io.quorumwatch.source.rpc;

import io.quorumwatch.internal.time.AgentClock;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Suspends all requests to a rate-limited node, and then paces the backfill so that the head keeps its share of the quota. */
final class RateLimiter {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final int WINDOW_SECONDS = 60;
    private static final long MIN_BACKOFF_SECONDS = 2;
    private static final long MAX_RETRY_AFTER_SECONDS = 3600;
    private static final double MIN_CALLS_PER_SECOND = 0.5;
    private static final double BACKFILL_SHARE = 0.25;
    private static final double GROWTH_PER_WINDOW = 1.2;

    private final AgentClock clock;

    /** Backfill calls sent in each second of the last window. */
    private final NavigableMap<Long, Integer> sent = new TreeMap<>();

    private long resumeNanos;
    private long nextBackfillNanos;
    private long backoffSeconds = MIN_BACKOFF_SECONDS;
    private double callsPerSecond = Double.POSITIVE_INFINITY;

    RateLimiter(AgentClock clock) {
        this.clock = clock;
        resumeNanos = clock.nanos();
        nextBackfillNanos = resumeNanos;
    }

    /** How long a lane must wait before its next request. */
    Duration delay(Lane lane) {
        long now = clock.nanos();
        return Duration.ofNanos(
                Math.max(0, Math.max(resumeNanos - now, lane == Lane.BACKFILL ? nextBackfillNanos - now : 0)));
    }

    /** The largest backfill batch that does not exceed one second's budget. */
    int burst() {
        return (int) Math.ceil(rate());
    }

    void backfillSent(int calls) {
        long now = clock.nanos();
        sent.merge(now / SECOND, calls, Integer::sum);
        sent.headMap(now / SECOND - WINDOW_SECONDS).clear();
        nextBackfillNanos = now + (long) (calls / rate() * SECOND);
    }

    private double rate() {
        double windows = Math.max(0, (double) (clock.nanos() - resumeNanos) / SECOND / WINDOW_SECONDS);
        return callsPerSecond * Math.pow(GROWTH_PER_WINDOW, windows);
    }

    void succeeded() {
        backoffSeconds = MIN_BACKOFF_SECONDS;
    }

    /** Suspends requests for the time in the {@code Retry-After} header, or else for an exponential backoff. */
    void limited(@Nullable String retryAfter) {
        long seconds = Math.max(
                1, Math.min(MAX_RETRY_AFTER_SECONDS, retryAfter == null ? backoffSeconds : parse(retryAfter.strip())));
        resumeNanos =
                clock.nanos() + Math.max(seconds * SECOND, delay(Lane.HEAD).toNanos());
        backoffSeconds = Math.min(WINDOW_SECONDS, 2 * backoffSeconds);
        int calls = sent.tailMap(clock.nanos() / SECOND - WINDOW_SECONDS).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        // An idle backfill did not cause the limit.
        if (calls > 0) {
            callsPerSecond = Math.max(MIN_CALLS_PER_SECOND, BACKFILL_SHARE * calls / WINDOW_SECONDS);
        }
    }

    private long parse(String retryAfter) {
        if (retryAfter.matches("\\d{1,18}")) {
            return Long.parseLong(retryAfter);
        }
        try {
            return Duration.between(
                                    clock.wall(),
                                    ZonedDateTime.parse(retryAfter, DateTimeFormatter.RFC_1123_DATE_TIME)
                                            .toInstant())
                            .toSeconds()
                    + 1;
        } catch (DateTimeParseException malformed) {
            return backoffSeconds;
        }
    }
}
