package io.quorumwatch.state.verdict;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ServiceTimeline;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the watchers know about a cluster's service beyond its scrapes. The cluster's next state includes it.
 *
 * @param outage the oldest verdict that means that the cluster does not serve, whatever its members show; else that of a split; or null
 * @param doubt the oldest verdict that means that the cluster may not serve, although its members seem to; or null
 * @param lastRoundAt when the latest round was finalized, by counters or logs; null unless rounds can be seen
 * @param storeDown whether the cluster names a store that is proven not to serve
 */
public record ServiceFindings(
        @Nullable Verdict outage,
        @Nullable Verdict doubt,
        @Nullable Instant lastRoundAt,
        boolean storeDown) {

    public static final ServiceFindings NONE = new ServiceFindings(null, null, null, false);

    public ServiceFindings withStoreDown(boolean down) {
        return down == storeDown ? this : new ServiceFindings(outage, doubt, lastRoundAt, down);
    }

    /** The findings about one cluster, as a message. */
    public record Update(String cluster, ServiceFindings findings) {}

    /** Whether the next round should have been reported by now. */
    public boolean isRoundOverdue(ClusterTerms terms, Instant now) {
        return lastRoundAt != null
                && now.isAfter(lastRoundAt
                        .plus(terms.roundPeriod())
                        .plus(terms.foldDeadline())
                        .plus(terms.pollEvery().multipliedBy(2)));
    }

    /** Whether the latest downtime has not been followed by a round, however well the members have recovered. */
    public boolean lacksRoundAfterDowntime(ServiceTimeline timeline) {
        ServiceTimeline.Period downtime = timeline.latestDowntime();
        return outage == null
                && lastRoundAt != null
                && downtime != null
                && !downtime.from().isBefore(lastRoundAt);
    }

    /** Whether scrapes fail, and a log shows a fresh round that was finalized since. */
    public boolean roundProvesService(ClusterState cluster, Instant now) {
        Instant round = lastRoundAt;
        return round != null
                && !isRoundOverdue(cluster.plan().terms(), now)
                && cluster.members().stream()
                        .flatMap(member -> Stream.ofNullable(member.failingSince()))
                        .max(Comparator.naturalOrder())
                        .filter(failure -> round.isAfter(
                                failure.plus(cluster.plan().terms().pollEvery())))
                        .isPresent();
    }
}
