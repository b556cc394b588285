package io.quorumwatch.history;

import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.recovery.LastKnownMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * What the stored history said of a cluster's data when the agent started. It reveals data that was lost while the agent was down too.
 *
 * @param addresses those of the cluster that had this position
 */
record PositionAtStart(Set<String> addresses, StoredPosition position, Instant at) {

    /** A cluster that has served for longer since then was watched, so any loss has been reported already. */
    private static final Duration MAX_SERVICE = Duration.ofMinutes(10);

    /** Empty if the record has no position. */
    static Optional<PositionAtStart> of(ClusterRecord stored) {
        LastKnownMembers members = stored.members();
        return Optional.ofNullable(stored.storedPosition())
                .filter(position -> position.position() > 0)
                .map(position -> new PositionAtStart(
                        stored.addresses(), position, members == null ? position.at() : members.at()));
    }

    /** False if the position is outdated, or the name now means another cluster. */
    boolean appliesTo(Set<String> configured, ClusterRecord present) {
        long served = Intervals.of(
                        present.observations().stream().flatMap(each -> each.times(Span.Kind.SERVING).parts().stream()))
                .millisBetween(at.toEpochMilli(), Long.MAX_VALUE);
        return served <= MAX_SERVICE.toMillis() && !Collections.disjoint(addresses, configured);
    }
}
