package io.quorumwatch.profile.interop;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts its oldest entry when it is full. */
final class RecentMap<K, V> extends LinkedHashMap<K, V> {

    private static final long serialVersionUID = 1;

    private final int capacity;

    RecentMap(int capacity) {
        this.capacity = capacity;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > capacity;
    }
}
