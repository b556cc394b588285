package io.quorumwatch.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ChunkedMapTest {
    @Test
    void readsLikeATreeMapAndLeavesEarlierVersionsAlone() {
        Seeds.first(50).mapToObj(Random::new).forEach(random -> {
            SortedMap<String, Integer> expected = new TreeMap<>();
            random.ints(1 + random.nextInt(300), 0, 1000).forEach(key -> expected.put("k" + key, -1));
            SortedMap<String, Integer> original = new TreeMap<>(expected);
            List<String> keys = List.copyOf(expected.keySet());
            ChunkedMap<Integer> map = ChunkedMap.copyOf(expected);
            SortedMap<String, Integer> first = map.view(Function.identity());
            TreeSet<String> replaced = new TreeSet<>();
            for (int change = 0; change < 5; change++) {
                String key = keys.get(random.nextInt(keys.size()));
                map = map.with(key, change);
                expected.put(key, change);
                replaced.add(key);
            }
            SortedMap<String, Integer> last = map.view(Function.identity());
            String bound = "k" + random.nextInt(1000);

            assertSame(first, original);
            assertSame(last, expected);
            assertSame(last.headMap(bound), expected.headMap(bound));
            assertSame(last.tailMap(bound), expected.tailMap(bound));
            assertSame(last.subMap(bound, bound + "5"), expected.subMap(bound, bound + "5"));
            assertThat(last.headMap(bound).get(bound)).isNull();
            assertThat(ChunkedMap.replacedKeys(first, last)).containsExactlyElementsOf(replaced);
        });
    }

    @Test
    void comparesOnlyWholeVersionsOfOneMap() {
        Map<String, Integer> entries = Map.of("a", 1, "b", 2);
        SortedMap<String, Integer> view = ChunkedMap.copyOf(entries).view(Function.identity());

        assertThat(ChunkedMap.replacedKeys(view, entries)).isNull();
        assertThat(ChunkedMap.replacedKeys(view, view.headMap("b"))).isNull();
        assertThat(ChunkedMap.replacedKeys(view, ChunkedMap.copyOf(entries).view(Function.identity())))
                .isNull();
    }

    @Test
    void cannotBeChangedThroughAViewOrGainAKey() {
        ChunkedMap<Integer> map = ChunkedMap.copyOf(Map.of("a", 1));
        Map<String, Integer> view = map.view(Function.identity());

        assertThatThrownBy(() -> view.put("a", 2)).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(view::clear).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> map.with("b", 2)).isInstanceOf(NoSuchElementException.class);
    }

    private static void assertSame(SortedMap<String, Integer> actual, SortedMap<String, Integer> expected) {
        assertThat(List.copyOf(actual.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
        assertThat(expected).isEqualTo(actual);
        if (!expected.isEmpty()) {
            assertThat(actual.firstKey()).isEqualTo(expected.firstKey());
            assertThat(actual.lastKey()).isEqualTo(expected.lastKey());
        }
    }
}
