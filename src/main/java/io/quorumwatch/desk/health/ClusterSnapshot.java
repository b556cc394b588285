package io.quorumwatch.desk.health;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One cluster as it was seen last: an immutable snapshot.
 *
 * @param name its configured name
 * @param profile the name of its profile
 * @param critical whether it may make the aggregate {@code not_ready}
 * @param freshFor how old a look may be before one must not act on it
 * @param declaredAt since when it is watched
 * @param at when this snapshot was made
 * @param looked whether every member that was known at first has been looked at, or the look at it was given up
 * @param members all members by name
 * @param votes how many votes there are; more than members that vote are known where more are configured than were found
 * @param verdicts the last word about each condition and subject, by condition, then subject
 * @param looming those of them that are pending and will fire soon when they stay true, see {@link Timing#SOON}
 * @param rounds how rounds went in the last hour, the oldest first
 * @param state the shared state that it was made from
 */
public record ClusterSnapshot(
        String name,
        String profile,
        boolean critical,
        Duration freshFor,
        Instant declaredAt,
        Instant at,
        boolean looked,
        SortedMap<String, MemberSnapshot> members,
        int votes,
        List<Verdict> verdicts,
        List<Verdict> looming,
        List<RoundPoint> rounds,
        ClusterState state) {

    public ClusterSnapshot {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        verdicts = List.copyOf(verdicts);
        looming = List.copyOf(looming);
        rounds = List.copyOf(rounds);
    }

    /** The members that lead, sorted. */
    public List<String> leaders() {
        return state.leaders(at).stream().sorted().toList();
    }

    /** What is not in order: conditions that are true, and such as cannot be judged though the cluster has what they need. */
    public List<Verdict> findings() {
        return verdicts.stream()
                .filter(verdict -> verdict.state() != VerdictState.OK && !blindSpot(verdict))
                .toList();
    }

    /** The conditions that can never be judged here, because the cluster does not export what they need; sorted. */
    public List<String> blindSpots() {
        return verdicts.stream()
                .filter(ClusterSnapshot::blindSpot)
                .map(Verdict::condition)
                .distinct()
                .toList();
    }

    /** A figure that a judge has put into its evidence; null when it is not known at present. */
    public @Nullable Object figure(Condition condition, String figure) {
        for (Verdict verdict : verdicts) {
            if (verdict.condition().equals(condition.key()) && verdict.subject() == null) {
                return verdict.state() == VerdictState.UNKNOWN
                        ? null
                        : verdict.evidence().get(figure);
            }
        }
        return null;
    }

    private static boolean blindSpot(Verdict verdict) {
        return verdict.state() == VerdictState.UNKNOWN && verdict.reason().equals(UnknownReason.NO_SIGNAL.word());
    }
}
