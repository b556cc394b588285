package io.quorumwatch.bus;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map with fixed keys. A version with another value shares the keys and all chunks of values but one.
 *
 * @hidden
 */
public final class ChunkedMap<S> {
    private static final int CHUNK_SIZE = 64;

    private final String[] keys;
    private final Object[][] chunks;

    private ChunkedMap(String[] keys, Object[][] chunks) {
        this.keys = keys;
        this.chunks = chunks;
    }

    public static <S> ChunkedMap<S> copyOf(Map<String, S> entries) {
        String[] keys = entries.keySet().stream().sorted().toArray(String[]::new);
        Object[][] chunks = new Object[(keys.length + CHUNK_SIZE - 1) / CHUNK_SIZE][CHUNK_SIZE];
        for (int i = 0; i < keys.length; i++) {
            chunks[i / CHUNK_SIZE][i % CHUNK_SIZE] = entries.get(keys[i]);
        }
        return new ChunkedMap<>(keys, chunks);
    }

    /** Replaces the value of a key that the map has. */
    public ChunkedMap<S> with(String key, S value) {
        int index = Arrays.binarySearch(keys, key);
        if (index < 0) {
            throw new NoSuchElementException(key);
        }
        Object[][] next = chunks.clone();
        next[index / CHUNK_SIZE] = chunks[index / CHUNK_SIZE].clone();
        next[index / CHUNK_SIZE][index % CHUNK_SIZE] = value;
        return new ChunkedMap<>(keys, next);
    }

    /** A read-only view that applies a pure function to each value when it is read. */
    public <V> SortedMap<String, V> view(Function<S, V> function) {
        return new View<>(this, function, 0, keys.length);
    }

    /** Whether the map is a whole {@link #view}, which needs no defensive copy. A part of one would keep all the rest in memory. */
    public static boolean isView(Map<String, ?> map) {
        return map instanceof View<?, ?> view && view.size() == view.source.keys.length;
    }

    /** The keys whose values {@link #with} has replaced between two views; null unless they are versions of one map. */
    @SuppressWarnings("ReferenceEquality") // Shared parts are the same objects.
    public static @Nullable List<String> replacedKeys(Map<String, ?> one, Map<String, ?> other) {
        if (!isView(one) || !isView(other)) {
            return null;
        }
        ChunkedMap<?> first = ((View<?, ?>) one).source;
        ChunkedMap<?> second = ((View<?, ?>) other).source;
        if (first.keys != second.keys) {
            return null;
        }
        List<String> replaced = new ArrayList<>();
        for (int chunk = 0; chunk < first.chunks.length; chunk++) {
            for (int i = 0; i < CHUNK_SIZE && first.chunks[chunk] != second.chunks[chunk]; i++) {
                if (first.chunks[chunk][i] != second.chunks[chunk][i]) {
                    replaced.add(first.keys[chunk * CHUNK_SIZE + i]);
                }
            }
        }
        return replaced;
    }

    @SuppressWarnings("unchecked") // Only values of S are stored.
    private S valueAt(int index) {
        return (S) chunks[index / CHUNK_SIZE][index % CHUNK_SIZE];
    }

    @SuppressWarnings("JdkObsolete") // The released health report has this type.
    private static final class View<S, V> extends AbstractMap<String, V> implements SortedMap<String, V> {
        private final ChunkedMap<S> source;
        private final Function<S, V> function;
        private final int from;
        private final int to;

        View(ChunkedMap<S> source, Function<S, V> function, int from, int to) {
            this.source = source;
            this.function = function;
            this.from = from;
            this.to = to;
        }

        @Override
        public @Nullable V get(Object key) {
            int index = key instanceof String name ? Arrays.binarySearch(source.keys, from, to, name) : -1;
            return index < 0 ? null : function.apply(source.valueAt(index));
        }

        @Override
        public boolean containsKey(Object key) {
            return get(key) != null;
        }

        @Override
        public Set<Entry<String, V>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public int size() {
                    return to - from;
                }

                @Override
                public Iterator<Entry<String, V>> iterator() {
                    return IntStream.range(from, to)
                            .mapToObj(index -> Map.entry(source.keys[index], function.apply(source.valueAt(index))))
                            .iterator();
                }
            };
        }

        @Override
        public @Nullable Comparator<? super String> comparator() {
            return null;
        }

        @Override
        public SortedMap<String, V> subMap(String fromKey, String toKey) {
            if (fromKey.compareTo(toKey) > 0) {
                throw new IllegalArgumentException(fromKey + " comes after " + toKey);
            }
            return new View<>(source, function, ceiling(fromKey), ceiling(toKey));
        }

        @Override
        public SortedMap<String, V> headMap(String toKey) {
            return new View<>(source, function, from, ceiling(toKey));
        }

        @Override
        public SortedMap<String, V> tailMap(String fromKey) {
            return new View<>(source, function, ceiling(fromKey), to);
        }

        @Override
        public String firstKey() {
            return keyAt(from);
        }

        @Override
        public String lastKey() {
            return keyAt(to - 1);
        }

        private String keyAt(int index) {
            if (from == to) {
                throw new NoSuchElementException("the map is empty");
            }
            return source.keys[index];
        }

        private int ceiling(String key) {
            int index = Arrays.binarySearch(source.keys, from, to, key);
            return index < 0 ? -index - 1 : index;
        }
    }
}
