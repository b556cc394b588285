package io.quorumwatch.face.notify;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A failed delivery. The message contains no secret. */
final class DeliveryFailure extends Exception {

    private static final long serialVersionUID = 1;

    /** One wrong header must not silence a receiver for hours. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(10);

    private final boolean rejected;
    private final Duration retryAfter;

    DeliveryFailure(String message, boolean rejected, Duration retryAfter) {
        super(message, null, false, false);
        this.rejected = rejected;
        this.retryAfter = Collections.min(List.of(retryAfter, MAX_RETRY_AFTER));
    }

    /** Whether the request must not be retried without a correction. */
    boolean isRejected() {
        return rejected;
    }

    /** The minimum wait before the next request. */
    Duration retryAfter() {
        return retryAfter;
    }

    /** Parses a {@code Retry-After} header, which has either seconds or a date. */
    static Duration parseRetryAfter(@Nullable String header, Instant now, Duration fallback) {
        if (header == null) {
            return fallback;
        }
        if (header.matches("\\d{1,18}")) {
            return Duration.ofSeconds(Long.parseLong(header));
        }
        try {
            return Duration.between(now, DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from));
        } catch (DateTimeParseException invalid) {
            return fallback;
        }
    }
}
