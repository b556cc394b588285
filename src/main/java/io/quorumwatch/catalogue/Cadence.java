package io.quorumwatch.catalogue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Internal: a cluster's scrape interval beside the one that its profile is tuned for.
 *
 * <p>At the usual interval, a change between two scrapes is current evidence, and a tolerance of a few intervals is short. At a longer one
 * neither holds: a commit may be a whole interval old, and three intervals outlast most outages. Evidence then ends with the first scrape that
 * contradicts it, once it would have expired at the usual interval.
 *
 * @param usual the profile's default, or the interval itself if that is shorter
 * @param electionTime the pending period of {@code leader-absent}, before it is extended to the next scrape
 * @hidden
 */
public record Cadence(Duration interval, Duration usual, Duration electionTime) {

    /** The scrapes of one round begin within this time. */
    public static final Duration JITTER = Duration.ofSeconds(1);

    static Cadence of(Duration interval, Catalogue catalogue, Duration electionTime) {
        Duration byDefault = Declarations.of(catalogue).interval();
        return new Cadence(interval, Collections.min(List.of(interval, byDefault)), electionTime);
    }

    /** Whether the cluster is scraped less often than its profile expects. */
    public boolean isSlow() {
        return interval.compareTo(usual) > 0;
    }

    /** Whether it is slow, and a whole election fits between two scrapes. */
    public boolean spansElection() {
        return isSlow() && interval.compareTo(electionTime) >= 0;
    }

    /** By how much longer than usual a change can go unseen. */
    public Duration excess() {
        return interval.minus(usual);
    }

    /** {@link WatchPlan#staleAfter()} at the usual interval. */
    public Duration usuallyStaleAfter() {
        return Periods.staleAfter(usual);
    }
}
