package io.quorumwatch.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quorumwatch.catalogue.DroppedVoter;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.recovery.LastKnownMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that any agent has seen of one cluster. Observations can be added in any order and more than once, so agents that have the same
 * ones give the same {@link RecordView}. Immutable.
 *
 * @param addresses what identifies the cluster under another name; empty if this agent has never had it configured
 * @param members as this agent last saw them; null if it has not, or the profile has no recovery plans
 * @param position what its ledger last knew; null if it has known nothing
 * @param dropped the voters that must not start on their old data
 */
record ClusterRecord(
        Set<String> addresses,
        List<Observation> observations,
        @JsonSetter(nulls = Nulls.SET) @Nullable LastKnownMembers members,
        @JsonSetter(nulls = Nulls.SET) @Nullable StoredPosition position,

        @JsonSetter(nulls = Nulls.AS_EMPTY) @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<DroppedVoter> dropped) {

    static final ClusterRecord EMPTY = new ClusterRecord(Set.of(), List.of());

    static final Duration RETENTION = Duration.ofDays(30);

    /** Beyond this many spans and events, the oldest time becomes unseen. */
    static final int MAX_SIZE = 16_384;

    ClusterRecord {
        addresses = Set.copyOf(addresses);
        observations = List.copyOf(observations);
        dropped = List.copyOf(dropped);
    }

    ClusterRecord(Set<String> addresses, List<Observation> observations) {
        this(addresses, observations, null, null, List.of());
    }

    ClusterRecord withAddresses(Set<String> changed) {
        return new ClusterRecord(changed, observations, members, position, dropped);
    }

    ClusterRecord withMembers(LastKnownMembers changed) {
        return new ClusterRecord(addresses, observations, changed, position, dropped);
    }

    ClusterRecord withPosition(StoredPosition changed) {
        return new ClusterRecord(addresses, observations, members, changed, dropped);
    }

    ClusterRecord withDropped(List<DroppedVoter> changed) {
        return new ClusterRecord(addresses, observations, members, position, changed);
    }

    /** A record without a ledger has the positions of its recovery plans, which can include uncommitted entries. */
    @Nullable
    StoredPosition storedPosition() {
        return position != null || members == null
                ? position
                : new StoredPosition("", members.majorityPosition(), false, 0, members.at(), List.of());
    }

    boolean has(Observation other) {
        return observations.stream()
                .anyMatch(known -> known.id().equals(other.id()) && known.revision() >= other.revision());
    }

    boolean hasIncident(String id) {
        return observations.stream()
                .flatMap(each -> each.spans().stream())
                .anyMatch(span -> span.incident().equals(id));
    }

    ClusterRecord with(Observation added) {
        if (has(added)) {
            return this;
        }
        Stream<Observation> others =
                observations.stream().filter(known -> !known.id().equals(added.id()));
        return new ClusterRecord(
                addresses, Stream.concat(others, Stream.of(added)).toList(), members, position, dropped);
    }

    /** An observation expires only once later ones cover the whole retention, so a wrong clock deletes nothing. */
    ClusterRecord pruned(Instant now) {
        List<Observation> kept = new ArrayList<>();
        Intervals covered = Intervals.between(0, 0);
        int size = 0;
        for (Observation each : observations.stream()
                .sorted(Comparator.comparingLong(Observation::end).reversed().thenComparing(Observation::id))
                .toList()) {
            size += each.size();
            boolean expired =
                    each.end() < now.minus(RETENTION).toEpochMilli() && covered.millis() >= RETENTION.toMillis();
            if (expired || (size > MAX_SIZE && !kept.isEmpty())) {
                break;
            }
            kept.add(each);
            covered = covered.plus(each.times(Span.Kind.SERVING)).plus(each.times(Span.Kind.DOWN));
        }
        return new ClusterRecord(addresses, kept, members, position, dropped);
    }

    /** Without the periods and events that were over by this time. */
    ClusterRecord after(long millis) {
        return new ClusterRecord(
                addresses,
                observations.stream()
                        .filter(each -> each.end() > millis)
                        .map(each -> each.after(millis))
                        .toList(),
                members,
                position,
                dropped);
    }
}
