package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ServiceTimeline.Period;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@code chain-stalled} proves about the service. None of it changes when the cluster is not ready, or when it pages. */
public final class StalledChain {

    public static final String CONDITION = "chain-stalled";
    private static final String CHAIN = "chain-id";
    private static final String HEAD_AGE = "chain-head-age";

    private StalledChain() {}

    /** Whether the verdict is about a chain's only watched node, which may merely have stopped syncing. */
    public static boolean isUnconfirmed(ClusterState cluster, Verdict verdict) {
        ObservedMember node = nodeOf(cluster, verdict);
        return node != null && isAlone(cluster, node);
    }

    /** Like {@link #isUnconfirmed(ClusterState, Verdict)}, for every node that has this condition. */
    public static boolean isUnconfirmed(ClusterState cluster, String condition) {
        if (!condition.equals(CONDITION) || cluster.plan().catalogue().rule(CONDITION) == null) {
            return false;
        }
        double limit = cluster.plan().threshold(CONDITION);
        return cluster.plan().catalogue().hasSignal(HEAD_AGE)
                && cluster.members().stream()
                        .filter(node -> node.signals().get(HEAD_AGE) > limit)
                        .allMatch(node -> isAlone(cluster, node));
    }

    /** The time of the chain's last block; {@code otherwise} if that is earlier, or for another condition. */
    static Instant onset(ClusterState cluster, Verdict verdict, Instant otherwise) {
        ObservedMember node = nodeOf(cluster, verdict);
        MemberReading scrape = node == null ? null : node.lastSuccess();
        return scrape == null || !scrape.signals().has(HEAD_AGE)
                ? otherwise
                : Instants.earlier(
                        otherwise,
                        scrape.answeredAt()
                                .minusMillis(Math.round(1000 * scrape.signals().get(HEAD_AGE))));
    }

    /** The recent downtimes as they count towards a page: a stall counts from its threshold, whether or not it is confirmed. */
    public static List<Period> pagingDowntimes(ClusterState cluster) {
        ServiceTimeline timeline = cluster.timeline();
        Stream<Period> unconfirmed = timeline.periods().stream()
                .filter(period -> period.kind() == ServiceTimeline.Kind.UNSEEN
                        && period.evidence().equals(CONDITION));
        return Stream.concat(timeline.downtimes().stream(), unconfirmed)
                .map(period -> fromThreshold(cluster, period))
                .sorted(Comparator.comparing(Period::from))
                .toList();
    }

    private static Period fromThreshold(ClusterState cluster, Period period) {
        if (!period.evidence().equals(CONDITION) || !cluster.plan().catalogue().hasSignal(HEAD_AGE)) {
            return period;
        }
        Instant from = period.from().plusSeconds((long) cluster.plan().threshold(CONDITION));
        return new Period(
                period.kind(), Instants.earlier(from, period.until()), period.until(), CONDITION, period.lostMember());
    }

    private static @Nullable ObservedMember nodeOf(ClusterState cluster, Verdict verdict) {
        String subject = verdict.subject();
        return subject != null
                        && verdict.condition().equals(CONDITION)
                        && cluster.plan().catalogue().hasSignal(HEAD_AGE)
                ? cluster.member(subject)
                : null;
    }

    private static boolean isAlone(ClusterState cluster, ObservedMember node) {
        return cluster.members().stream()
                .noneMatch(other -> !other.name().equals(node.name())
                        && other.signals().get(CHAIN) == node.signals().get(CHAIN));
    }
}
