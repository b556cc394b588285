package io.quorumwatch.config.alerting;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Work on clusters that somebody has declared. Until it is to be over, nobody is told of what it brings about; from then on, of all that has
 * not recovered.
 *
 * @param clusters the clusters that are worked on; all when there is none
 * @param members the members that are worked on; all when there is none
 * @param from when it begins; null for work that is under way
 * @param until when all is to be well again; later than {@code from}
 * @param outage whether the clusters as a whole may fail meanwhile, and not only those members
 * @param reason what is done, for people
 * @param restart whether it is a reserved restart, which covers less: no sign of an outage, and no other member that falls behind
 * @hidden
 */
public record Maintenance(
        Set<String> clusters,
        Set<String> members,
        @Nullable Instant from,
        Instant until,
        boolean outage,
        @Nullable String reason,
        boolean restart) {

    public Maintenance(
            Set<String> clusters,
            Set<String> members,
            @Nullable Instant from,
            Instant until,
            boolean outage,
            @Nullable String reason) {
        this(clusters, members, from, until, outage, reason, false);
    }

    public Maintenance {
        clusters = Collections.unmodifiableSet(new LinkedHashSet<>(clusters));
        members = Collections.unmodifiableSet(new LinkedHashSet<>(members));
    }

    /** Whether the cluster of this name is worked on. */
    public boolean isOn(String cluster) {
        return clusters.isEmpty() || clusters.contains(cluster);
    }

    /** Whether it has begun by then, however long ago it was to be over. */
    public boolean hasBegun(Instant now) {
        return from == null || !now.isBefore(from);
    }

    /** Whether it is to be over by then. */
    public boolean isOver(Instant now) {
        return !now.isBefore(until);
    }
}
