package io.quorumwatch.health;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The latest heartbeat of each watcher. Readers look a cluster up here, so that a heartbeat need not be written into each cluster. */
record Heartbeats(Map<Concern, WatcherHeartbeat> latest) {
    static final Heartbeats NONE = new Heartbeats(Map.of());

    Heartbeats with(WatcherHeartbeat heartbeat) {
        Map<Concern, WatcherHeartbeat> next = new EnumMap<>(Concern.class);
        next.putAll(latest);
        next.put(heartbeat.concern(), heartbeat);
        return new Heartbeats(next);
    }

    /** The last confirmation of each cluster that the watcher's next heartbeat no longer names. */
    List<VerdictUpdate> droppedBy(WatcherHeartbeat next) {
        WatcherHeartbeat previous = latest.get(next.concern());
        return previous == null
                ? List.of()
                : previous.clusters().stream()
                        .filter(cluster -> !next.clusters().contains(cluster))
                        .map(previous::updateOf)
                        .toList();
    }

    /** {@link Instant#MIN} if the watcher's latest heartbeat does not name the cluster. */
    Instant confirmedAt(String cluster, Concern concern) {
        WatcherHeartbeat heartbeat = latest.get(concern);
        return heartbeat != null && heartbeat.clusters().contains(cluster) ? heartbeat.at() : Instant.MIN;
    }
}
