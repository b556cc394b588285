package io.quorumwatch.state;

import io.quorumwatch.catalogue.Cadence;
import java.time.Duration;

/** The part of a downtime in the {@link ServiceTimeline} for which clients are known to have failed. Paging and messages add up only that. */
public final class ProvenDowntime {

    private ProvenDowntime() {}

    /** A downtime of rounds is recorded from the last round on, although the next was due only one period later. */
    public static Duration of(Duration recorded, ClusterState cluster) {
        Duration round = cluster.findings().lastRoundAt() == null
                ? Duration.ZERO
                : cluster.plan().terms().roundPeriod();
        Duration length = betweenScrapes(recorded, cluster).minus(round);
        return length.isNegative() ? Duration.ZERO : length;
    }

    /** Whether it is only known to have lasted for a moment, as an election that one scrape has seen. */
    public static boolean mayBeUnnoticed(Duration recorded, ClusterState cluster) {
        return cluster.plan().cadence().isSlow()
                && betweenScrapes(recorded, cluster).compareTo(ServiceTimeline.MIN_DOWNTIME.plus(Cadence.JITTER)) < 0;
    }

    /** At a long interval, a downtime is recorded as lasting until the next scrape. */
    private static Duration betweenScrapes(Duration recorded, ClusterState cluster) {
        return recorded.minus(cluster.plan().cadence().excess());
    }
}
