package io.quorumwatch.state;

import io.quorumwatch.catalogue.Cadence;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.quorumwatch.state.ServiceTimeline.Period;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a downtime in the {@link ServiceTimeline} for which clients are known to have failed. Paging, messages, metrics and the history
 * count only that.
 *
 * @param round a downtime of rounds is recorded from the last round on, although the next was due only this much later
 * @param excess at a long interval, a downtime is recorded as lasting until the next scrape, although it may have ended this much sooner
 */
public record ProvenDowntime(Duration round, Duration excess) {

    static final ProvenDowntime WHOLE = new ProvenDowntime(Duration.ZERO, Duration.ZERO);

    /** The proven length of one downtime. */
    public static Duration of(Duration recorded, ClusterState cluster) {
        ProvenDowntime margins = WHOLE.updated(cluster);
        Duration length = recorded.minus(margins.excess).minus(margins.round);
        return length.isNegative() ? Duration.ZERO : length;
    }

    /** Rounds can go unseen in an outage, which must not change its length. */
    ProvenDowntime updated(ClusterState cluster) {
        return new ProvenDowntime(
                cluster.findings().lastRoundAt() == null
                        ? round
                        : cluster.plan().terms().roundPeriod(),
                cluster.plan().cadence().excess());
    }

    /**
     * Divides a downtime into the time before the next round was due, the proven part, and the time in which service may have returned.
     *
     * @param served whether the cluster served just before it
     * @param ended whether another period follows it
     */
    List<Period> divide(Period downtime, boolean served, boolean ended) {
        Instant until = ended ? downtime.until().minus(excess) : downtime.until();
        // An election that one scrape has seen may have been too short for any client to notice.
        if (ended
                && excess.compareTo(Duration.ZERO) > 0
                && until.isBefore(downtime.from().plus(ServiceTimeline.MIN_DOWNTIME.plus(Cadence.JITTER)))) {
            return List.of(downtime.as(Kind.UNSEEN));
        }
        Instant from = served ? Instants.earlier(downtime.from().plus(round), until) : downtime.from();
        return Stream.of(
                        downtime.between(downtime.from(), from).as(Kind.SERVING),
                        downtime.between(from, until),
                        downtime.between(until, downtime.until()).as(Kind.UNSEEN))
                .filter(part -> part.until().isAfter(part.from()))
                .toList();
    }
}
