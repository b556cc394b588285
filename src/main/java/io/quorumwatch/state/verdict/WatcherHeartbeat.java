package io.quorumwatch.state.verdict;

import io.quorumwatch.bus.Concern;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * A watcher's proof that it is alive, for all its quiet clusters at once.
 *
 * @param clusters those that it has just checked, and whose reported verdicts all still hold
 */
public record WatcherHeartbeat(Concern concern, Instant at, Set<String> clusters) {
    public WatcherHeartbeat {
        clusters = Set.copyOf(clusters);
    }

    /** What it stands for in one of its clusters. */
    public VerdictUpdate updateOf(String cluster) {
        return new VerdictUpdate(cluster, concern, VerdictUpdate.Kind.HEARTBEAT, at, List.of());
    }
}
