package io.quorumwatch.desk.health;

import java.util.Collections;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The latest snapshot of each cluster, for one writer and any number of readers on any thread. */
public final class ClusterSnapshots {

    private final SortedMap<String, ClusterSnapshot> snapshots = new ConcurrentSkipListMap<>();
    private volatile boolean declared;

    /** A read-only, live view of all clusters by name. */
    public SortedMap<String, ClusterSnapshot> all() {
        return Collections.unmodifiableSortedMap(snapshots);
    }

    /** The cluster, or null when none of this name is watched. */
    public @Nullable ClusterSnapshot cluster(String name) {
        return snapshots.get(name);
    }

    /** Whether the set of watched clusters is known yet. */
    public boolean declared() {
        return declared;
    }

    /** Replaces all snapshots. */
    public void show(SortedMap<String, ClusterSnapshot> next) {
        snapshots.putAll(next);
        snapshots.keySet().retainAll(next.keySet());
        markDeclared();
    }

    void put(ClusterSnapshot snapshot) {
        snapshots.put(snapshot.name(), snapshot);
    }

    void remove(String name) {
        snapshots.remove(name);
    }

    void markDeclared() {
        declared = true;
    }
}
