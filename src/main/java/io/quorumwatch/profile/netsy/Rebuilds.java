package io.quorumwatch.profile.netsy;

import java.time.Duration;
import java.time.Instant;

/** When one process last rebuilt its database. It often does so before its first scrape, where a rate would miss it. */
final class Rebuilds {

    private double total = Double.NaN;
    private Instant lastAt = Instant.EPOCH;

    /** Adds a scrape and returns the seconds since the last rebuild. One from before the first scrape is dated to the process's start. */
    double age(double rebuilds, double uptimeSeconds, Instant now) {
        double count = Double.isNaN(rebuilds) ? 0 : rebuilds;
        if (count > total) {
            lastAt = now;
        } else if (Double.isNaN(total) && count > 0) {
            lastAt = now.minusSeconds((long) uptimeSeconds);
        }
        total = count;
        return Duration.between(lastAt, now).toSeconds();
    }
}
