package io.quorumwatch.profile.reading;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The period in which a member has kept sending more than keep-alives to one peer. */
final class SentTraffic {

    private double amount;
    private Instant measuredAt;
    private @Nullable Instant busySince;

    SentTraffic(double amount, Instant at) {
        this.amount = amount;
        measuredAt = at;
    }

    /** Measures the rate once per {@code window}, which must be long enough to average out keep-alives. */
    void observe(double total, double idleRate, Duration window, Instant at) {
        Duration elapsed = Duration.between(measuredAt, at);
        if (elapsed.compareTo(window) < 0) {
            return;
        }
        if (total - amount <= idleRate * elapsed.toMillis() / 1000) {
            busySince = null;
        } else if (busySince == null) {
            busySince = measuredAt;
        }
        amount = total;
        measuredAt = at;
    }

    /** For how long it was sending between these times. */
    Duration busyBetween(Instant from, Instant to) {
        return busySince == null
                ? Duration.ZERO
                : Duration.between(
                        from.isAfter(busySince) ? from : busySince, to.isBefore(measuredAt) ? to : measuredAt);
    }
}
