package io.quorumwatch.state;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * WAL that a former primary had written beyond the point at which its successor's timeline forked.
 *
 * @param timeline the timeline on which it was the primary
 * @param bytes a lower bound, because it may have written more after its last scrape
 * @param noticedAt when the agent first saw both positions
 * @param rejoined whether it has streamed on a later timeline since, and so no longer has that WAL
 */
public record DiscardedWal(long timeline, long bytes, Instant noticedAt, boolean rejoined) {

    /** The latest one of this member; null if it has had none. */
    public static @Nullable DiscardedWal of(ClusterState cluster, String member) {
        return cluster.wal().forks().discarded().get(member);
    }
}
