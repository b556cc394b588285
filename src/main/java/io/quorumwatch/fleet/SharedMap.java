package io.quorumwatch.fleet;

import io.quorumwatch.bus.ChunkedMap;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A sorted map whose immutable snapshots share their memory. Only a key that comes or goes causes a copy. */
final class SharedMap<V> {

    private final SortedMap<String, V> entries = new TreeMap<>();
    private @Nullable ChunkedMap<V> snapshot;

    /** A read-only, live view. */
    SortedMap<String, V> entries() {
        return Collections.unmodifiableSortedMap(entries);
    }

    void put(String key, V value) {
        boolean added = entries.put(key, value) == null;
        snapshot = added || snapshot == null ? null : snapshot.with(key, value);
    }

    void remove(String key) {
        if (entries.remove(key) != null) {
            snapshot = null;
        }
    }

    ChunkedMap<V> snapshot() {
        if (snapshot == null) {
            snapshot = ChunkedMap.copyOf(entries);
        }
        return snapshot;
    }
}
