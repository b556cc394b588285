package io.quorumwatch.cli.replay;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Counts the cases to which each promise applied, because a promise about outages holds trivially where none lasts long enough. */
final class CheckedCases {

    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();

    void add(String promise) {
        counts.merge(promise, 1, Integer::sum);
    }

    @Override
    public String toString() {
        return "Cases checked: " + counts;
    }
}
