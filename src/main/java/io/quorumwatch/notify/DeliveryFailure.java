package io.quorumwatch.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A failed delivery. The message contains no secret. */
public final class DeliveryFailure extends Exception {

    private static final long serialVersionUID = 1;

    /** One wrong header must not silence a receiver for hours. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(10);

    /** A receiver that asks for a longer wait counts as failing at once, because it gets no page meanwhile. */
    private static final Duration LONG_WAIT = Duration.ofMinutes(1);

    /** What the failure says about the message. */
    public enum Scope {
        /** The receiver is unreachable, so it has not seen the message. */
        RECEIVER,
        /** The message may be the reason, as with a timeout or any other error status. */
        UNCERTAIN,
        /** The receiver refuses this message. */
        REJECTED
    }

    private final Scope scope;
    private final Duration retryAfter;
    private final boolean conclusive;

    DeliveryFailure(String message, Scope scope, Duration retryAfter) {
        this(message, scope, retryAfter, false);
    }

    private DeliveryFailure(String message, Scope scope, Duration retryAfter, boolean conclusive) {
        super(message, null, false, false);
        this.conclusive = conclusive || retryAfter.compareTo(LONG_WAIT) > 0;
        this.scope = scope;
        this.retryAfter = Collections.min(List.of(retryAfter, MAX_RETRY_AFTER));
    }

    /** A failure that is reported at once, because further attempts would take minutes to confirm it. */
    static DeliveryFailure conclusive(String message, Scope scope, Duration retryAfter) {
        return new DeliveryFailure(message, scope, retryAfter, true);
    }

    boolean isConclusive() {
        return conclusive;
    }

    public Scope scope() {
        return scope;
    }

    /** The minimum wait before the next request. */
    public Duration retryAfter() {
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
        Instant date = HttpDate.parse(header);
        return date == null ? fallback : Duration.between(now, date);
    }

    /** Whether another address of the receiver might have succeeded. */
    static boolean mayBeOfServer(Throwable failure) {
        return !(failure instanceof DeliveryFailure known && known.scope == Scope.REJECTED);
    }
}
