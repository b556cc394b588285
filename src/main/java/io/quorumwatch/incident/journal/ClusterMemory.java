package io.quorumwatch.incident.journal;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.discovery.DiscoverConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What an agent that begins anew must know of a cluster to go on where the one before it stopped.
 *
 * @param watched the cluster, by its configured name
 * @param addresses the addresses of its members, or their discovery source
 * @param at when this was so
 * @param open its open incident; null when nothing was wrong
 * @param standing what was true, firing or not yet for long enough, and what fired and had not been seen to be over, as it was when it
 *     fired; and what was not, but had counted something
 */
public record ClusterMemory(
        String watched,
        Set<String> addresses,
        Instant at,
        @Nullable Incident open,
        List<Verdict> standing) {

    public ClusterMemory {
        addresses = addresses.stream().map(Urls::fingerprint).collect(Collectors.toUnmodifiableSet());
        standing = List.copyOf(standing);
    }

    /** What is known of the cluster of this plan. */
    public static ClusterMemory of(WatchPlan plan, Instant at, @Nullable Incident open, List<Verdict> standing) {
        return new ClusterMemory(plan.watched(), addressesOf(plan), at, open, standing);
    }

    /** Returns what identifies a cluster under another name. Discovered members change and may not be known yet, so their source counts. */
    static Set<String> addressesOf(WatchPlan plan) {
        DiscoverConfig discover = plan.cluster().discover();
        return (discover == null || !discover.hasSource())
                ? plan.addresses().stream().map(Urls::fingerprint).collect(Collectors.toUnmodifiableSet())
                : Set.of("discover " + discover.sourceKey());
    }

    /** Returns this state under the cluster's new name. */
    public ClusterMemory renamed(String cluster) {
        return cluster.equals(watched)
                ? this
                : new ClusterMemory(
                        cluster,
                        addresses,
                        at,
                        open == null ? null : open.renamed(cluster),
                        standing.stream()
                                .map(verdict -> verdict.renamed(cluster))
                                .toList());
    }

    /** The same cluster, of which nothing is to be remembered. */
    public ClusterMemory emptied() {
        return new ClusterMemory(watched, Set.of(), at, null, List.of());
    }

    /** Whether there is nothing to go on with. */
    public boolean isEmpty() {
        return open == null && standing.isEmpty();
    }

    /** Whether one who goes on from here goes on from the other likewise: the same stands from and until the same time, as loudly, and counts the same. */
    public boolean isAsGoodAs(ClusterMemory other) {
        return Objects.equals(id(open), id(other.open))
                && addresses.equals(other.addresses)
                && standing.size() == other.standing.size()
                && sameStands(other.standing);
    }

    private static @Nullable String id(@Nullable Incident incident) {
        return incident == null ? null : incident.id();
    }

    /** To a minute: each line of a log may put the end off, and is not worth a record. */
    private static boolean endsAlike(Verdict one, Verdict other) {
        Instant end = one.time(Figures.STANDS_UNTIL);
        Instant otherEnd = other.time(Figures.STANDS_UNTIL);
        return (end == null || otherEnd == null)
                ? Objects.equals(end, otherEnd)
                : Duration.between(end, otherEnd).abs().toMinutes() == 0;
    }

    private boolean sameStands(List<Verdict> others) {
        for (int i = 0; i < others.size(); i++) {
            Verdict one = standing.get(i);
            Verdict other = others.get(i);
            if (!one.topic().equals(other.topic())
                    || one.state() != other.state()
                    || one.severity() != other.severity()
                    || !one.since().equals(other.since())
                    || !one.countsAs(other)
                    || !endsAlike(one, other)) {
                return false;
            }
        }
        return true;
    }
}
