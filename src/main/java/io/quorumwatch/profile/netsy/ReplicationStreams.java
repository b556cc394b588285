package io.quorumwatch.profile.netsy;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes of a cluster have what its Primary writes, and whether there is a Primary at all.
 *
 * <p>The Primary only counts its streams. Where it has fewer than there are Replicas, those without are the ones that do not answer us either,
 * or that stand where the Primary was a look ago, or call themselves degraded; where that leaves it open who they are, nothing is said but
 * the number. Without a Primary, or with two, there is nothing to have.
 */
final class ReplicationStreams {

    /** Replicas reconnect once a second, so their streams follow a new or returning Primary with a delay. */
    private static final Duration RECONNECT = Duration.ofSeconds(5);

    private final Duration tick;
    private final Duration anElection;
    private final Map<String, NetsyPage> pages = new HashMap<>();
    private final Map<String, NetsyPage> pagesBefore = new HashMap<>();

    /** Who was known to have no stream when that was last known. */
    private Set<String> knownApart = Set.of();

    /** When an Elector was last seen to have held one more election, and nobody to be the Primary since. */
    private Instant soughtAt = Instant.MIN;

    private Instant reconnectingUntil = Instant.MIN;

    /** The earliest possible time of the latest write. */
    private @Nullable Instant writtenAfter;

    /**
     * @param tick how often each node is looked at
     * @param anElection how long one may take
     */
    ReplicationStreams(Duration tick, Duration anElection) {
        this.tick = tick;
        this.anElection = anElection;
    }

    void read(String node, NetsyPage page, boolean restarted) {
        if (restarted) {
            forget(node);
        }
        NetsyPage before = pages.put(node, page);
        if (page.active()) {
            soughtAt = Instant.MIN;
            if (restarted || (before != null && (!before.active() || isQuiet(before, page.answeredAt())))) {
                reconnectingUntil = page.answeredAt().plus(RECONNECT);
            } else if (before != null && page.revision() > before.revision()) {
                writtenAfter = before.answeredAt();
            }
        }
        if (before != null) {
            pagesBefore.put(node, before);
            // One that takes the part up again goes on with what it had counted; before that it does not count.
            soughtAt = page.elections() > before.elections() ? page.answeredAt() : soughtAt;
        }
    }

    void forget(String node) {
        pages.remove(node);
        pagesBefore.remove(node);
    }

    void keepOnly(Set<String> nodes) {
        pages.keySet().retainAll(nodes);
        pagesBefore.keySet().retainAll(nodes);
        if (nodes.isEmpty()) {
            soughtAt = Instant.MIN;
            reconnectingUntil = Instant.MIN;
            writtenAfter = null;
        }
    }

    boolean isReconnecting(Instant now) {
        return now.isBefore(reconnectingUntil);
    }

    /** Seconds from a receipt of this age to the latest write; 0 if no write is known to be newer. */
    double receiptDelay(double ageSeconds, Instant now) {
        double idleSeconds = writtenAfter == null
                ? ageSeconds
                : Duration.between(writtenAfter, now).toMillis() / 1000.0;
        return Math.max(0, ageSeconds - idleSeconds);
    }

    /** Whether the Elector looks for a Primary: while it does, nobody leads, whoever cannot be seen. */
    boolean seeksPrimary(Instant now) {
        return primary(now) == null && soughtAt.plus(anElection.multipliedBy(2)).isAfter(now);
    }

    /**
     * Whether the node and each of the others have both what is written, by the others' names; empty where that cannot be told. A node that
     * has not answered for a while is not named.
     */
    Map<String, Boolean> links(String node, Instant now) {
        String primary = primary(now);
        Set<String> apart = primary == null ? null : apart(primary, now);
        if (apart == null) {
            return Map.of();
        }
        Map<String, Boolean> links = new HashMap<>();
        for (Map.Entry<String, NetsyPage> other : pages.entrySet()) {
            if (!other.getKey().equals(node) && takesPart(other.getValue(), now)) {
                links.put(other.getKey(), !apart.contains(node) && !apart.contains(other.getKey()));
            }
        }
        return links;
    }

    /** The name of the only Primary; null when there is none, or more than one. */
    @Nullable
    String primary(Instant now) {
        String only = null;
        for (Map.Entry<String, NetsyPage> node : pages.entrySet()) {
            if (node.getValue().active() && !isQuiet(node.getValue(), now)) {
                if (only != null) {
                    return null;
                }
                only = node.getKey();
            }
        }
        return only;
    }

    /** Replicas without a stream; null where it is open who they are. */
    private @Nullable Set<String> apart(String name, Instant now) {
        Set<String> replicas = new HashSet<>();
        Set<String> quiet = new HashSet<>();
        Set<String> behind = new HashSet<>();
        for (Map.Entry<String, NetsyPage> node : pages.entrySet()) {
            NetsyPage page = node.getValue();
            if (!node.getKey().equals(name) && takesPart(page, now)) {
                replicas.add(node.getKey());
                if (isQuiet(page, now)) {
                    quiet.add(node.getKey());
                } else if (page.degraded() || isBehind(page, pagesBefore.get(name))) {
                    behind.add(node.getKey());
                }
            }
        }
        NetsyPage primary = pages.get(name);
        // The count includes loading nodes, which open their stream before they backfill.
        long loading = pages.values().stream()
                .filter(page -> page.loading()
                        && page.revision() > 0
                        && !isQuiet(page, now)
                        && !isBehind(page, pagesBefore.get(name)))
                .count();
        double missing = primary == null ? Double.NaN : Math.max(0, replicas.size() + loading - primary.streams());
        if (missing > 0 && isReconnecting(now)) {
            return null;
        }
        for (Set<String> those : List.of(Set.<String>of(), replicas, quiet, behind, knownApart)) {
            if (those.size() == missing && replicas.containsAll(those)) {
                knownApart = those;
                return those;
            }
        }
        return null;
    }

    /** Whether the node, asked later, did not have what the Primary had committed before. */
    private static boolean isBehind(NetsyPage page, @Nullable NetsyPage primaryBefore) {
        return primaryBefore != null
                && page.answeredAt().isAfter(primaryBefore.answeredAt())
                && page.revision() < primaryBefore.revision();
    }

    /** Some lost looks do not take a node out of its cluster. */
    private boolean takesPart(NetsyPage page, Instant now) {
        return !page.loading() && !isOlder(page, tick.multipliedBy(9).dividedBy(2), now);
    }

    /** Whether it has missed its last look. */
    private boolean isQuiet(NetsyPage page, Instant now) {
        return isOlder(page, tick.multipliedBy(3).dividedBy(2), now);
    }

    private static boolean isOlder(NetsyPage page, Duration age, Instant now) {
        return page.answeredAt().isBefore(now.minus(age));
    }
}
