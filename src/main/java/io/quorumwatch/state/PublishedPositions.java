package io.quorumwatch.state;

import io.quorumwatch.internal.time.Instants;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Each replica writes its position to the external store in every loop. One that stays old there shows that the store rejects writes, although
 * it may still renew leases. An idle database gives no evidence.
 */
public final class PublishedPositions {

    /** The attribute with the member's position in the node list, in PostgreSQL's notation. */
    private static final String PUBLISHED = "published-position";

    /** When that list was requested. It can be a minute old, so its position is compared with those before that time. */
    private static final String LISTED_AT = "listed-at";

    private static final String LOOP_STUCK = "loop-stuck";
    private static final Pattern LSN = Pattern.compile("(\\p{XDigit}{1,7})/(\\p{XDigit}{1,8})");

    private PublishedPositions() {}

    /** The replicas whose published position has trailed their own for more than two loops. */
    public static List<String> trailing(ClusterState cluster, Instant now) {
        return cluster.members().stream()
                .filter(member ->
                        member.reachable(now) && !member.signals().isTrue(LOOP_STUCK) && trails(cluster, member))
                .map(ObservedMember::name)
                .toList();
    }

    private static boolean trails(ClusterState cluster, ObservedMember member) {
        Matcher lsn = LSN.matcher(member.status().attributes().getOrDefault(PUBLISHED, ""));
        Instant listedAt = Instants.ofEpochSeconds(member.signals().get(LISTED_AT));
        if (listedAt == null || !lsn.matches()) {
            return false;
        }
        long published = (Long.parseLong(lsn.group(1), 16) << Integer.SIZE) + Long.parseLong(lsn.group(2), 16);
        return cluster.wal()
                .samples()
                .hadPassed(
                        member.name(),
                        (double) published,
                        listedAt.minus(LoopWait.of(member).multipliedBy(2)));
    }
}
