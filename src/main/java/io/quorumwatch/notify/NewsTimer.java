package io.quorumwatch.notify;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Times how long each of one alert's differences from its latest message has lasted. */
final class NewsTimer {

    /** A difference that is news once it has lasted for its wait. */
    record Timed(NewsRule.Wait rule, long sinceNanos) {

        long dueNanos() {
            return sinceNanos + rule.duration().toNanos();
        }
    }

    private Map<String, Timed> byKey = Map.of();

    /** Takes the present differences. One that continues keeps its start, even if its wait has changed. */
    void track(Map<String, NewsRule.Wait> waits, long nanos) {
        Map<String, Timed> next = new HashMap<>();
        waits.forEach((key, wait) -> {
            Timed known = byKey.get(key);
            next.put(key, new Timed(wait, known == null ? nanos : known.sinceNanos()));
        });
        byKey = next;
    }

    void clear() {
        byKey = Map.of();
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** Returns the keys of the differences that have lasted long enough. */
    List<String> due(long nanos) {
        return byKey.entrySet().stream()
                .filter(each -> each.getValue().dueNanos() <= nanos)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the wait of the earliest row that is due. */
    Optional<NewsRule.Wait> leading(long nanos) {
        return byKey.values().stream()
                .filter(each -> each.dueNanos() <= nanos)
                .map(Timed::rule)
                .min(Comparator.comparing(NewsRule.Wait::row).thenComparing(NewsRule.Wait::duration));
    }

    /** Returns the difference that is due first. */
    Optional<Timed> next() {
        return byKey.values().stream()
                .min(Comparator.comparingLong(Timed::dueNanos)
                        .thenComparing(each -> each.rule().row()));
    }
}
