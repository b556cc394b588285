package io.quorumwatch.maintenance;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The windows added through the API, as a two-phase set: merging is commutative and idempotent, and a tombstone always wins.
 *
 * @param windows by ID
 * @param tombstones the scheduled end of each window that was ended early, by ID
 */
record WindowSet(Map<String, Window> windows, Map<String, Instant> tombstones) {

    static final WindowSet EMPTY = new WindowSet(Map.of(), Map.of());

    /** Entries outlive their scheduled end, to allow for clock skew and so that incidents can name maintenance that overran. */
    static final Duration RETENTION = Duration.ofHours(1);

    WindowSet {
        Map<String, Window> live = new TreeMap<>(windows);
        live.keySet().removeAll(tombstones.keySet());
        windows = Collections.unmodifiableMap(live);
        tombstones = Collections.unmodifiableMap(new TreeMap<>(tombstones));
    }

    static WindowSet of(Collection<Window> added, Collection<Window> ended) {
        return new WindowSet(
                added.stream().collect(Collectors.toMap(Window::id, window -> window)),
                ended.stream()
                        .collect(Collectors.toMap(
                                Window::id, window -> window.scope().until())));
    }

    WindowSet add(Window window) {
        return merge(new WindowSet(Map.of(window.id(), window), Map.of()));
    }

    WindowSet end(Window window) {
        return merge(new WindowSet(Map.of(), Map.of(window.id(), window.scope().until())));
    }

    WindowSet merge(WindowSet other) {
        Map<String, Window> added = new HashMap<>(other.windows);
        added.putAll(windows);
        Map<String, Instant> ended = new HashMap<>(other.tombstones);
        ended.putAll(tombstones);
        return new WindowSet(added, ended);
    }

    /** Drops old entries. A tombstone is no longer needed then, because every copy of its window has expired. */
    WindowSet prune(Instant now) {
        Map<String, Window> added = new HashMap<>(windows);
        added.values().removeIf(window -> isOld(window.scope().until(), now));
        Map<String, Instant> ended = new HashMap<>(tombstones);
        ended.values().removeIf(until -> isOld(until, now));
        return new WindowSet(added, ended);
    }

    /** Drops only as many old entries as it takes to be below both limits, the oldest first, and windows before tombstones. */
    WindowSet makeRoom(Instant now, int maxWindows, int maxEntries) {
        Map<String, Window> added = new HashMap<>(windows);
        int excess = Math.max(windows.size() - maxWindows, size() - maxEntries) + 1;
        dropOldest(added, window -> window.scope().until(), excess, now);
        Map<String, Instant> ended = new HashMap<>(tombstones);
        dropOldest(ended, until -> until, added.size() + ended.size() - maxEntries + 1, now);
        return new WindowSet(added, ended);
    }

    private static <T> void dropOldest(Map<String, T> entries, Function<T, Instant> end, int count, Instant now) {
        entries.entrySet().stream()
                .filter(entry -> isOld(end.apply(entry.getValue()), now))
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(end)))
                .limit(Math.max(0, count))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(entries::remove);
    }

    static boolean isOld(Instant end, Instant now) {
        return !end.isAfter(now.minus(RETENTION));
    }

    int size() {
        return windows.size() + tombstones.size();
    }

    /** A short value that is equal for equal sets. */
    String digest() {
        return UUID.nameUUIDFromBytes((windows.keySet() + "/" + tombstones.keySet()).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
