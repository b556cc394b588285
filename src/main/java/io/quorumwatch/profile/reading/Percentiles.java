package io.quorumwatch.profile.reading;

import io.quorumwatch.source.exposition.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * 99th percentiles of one member's histograms over the last {@link #WINDOW}. What it remembers is a state every {@link #STEP}, not
 * every look: a thousand watched members with a look a second would else cost tens of megabytes.
 */
final class Percentiles {

    static final Duration WINDOW = Duration.ofMinutes(2);
    static final Duration STEP = Duration.ofSeconds(30);

    private static final double QUANTILE = 0.99;

    /** Histograms of one family, one for each peer or method; more than that many are not followed. */
    private static final int MOST_SERIES = 64;

    private final Map<Object, Map<List<String>, Deque<State>>> families = new HashMap<>();

    /**
     * The greatest percentile of the family's histograms; {@code NaN} while there is no earlier look to compare with, or no histogram. Where
     * nothing was observed in the window nothing was slow either, and it is 0: an idle member that syncs nothing hides nothing.
     */
    double greatest(Object source, List<Sample> buckets, Instant at) {
        Map<List<String>, Deque<State>> series = families.computeIfAbsent(source, name -> new HashMap<>());
        double greatest = Double.NaN;
        Map<List<String>, HistogramSnapshot> present = HistogramSnapshot.of(buckets);
        // Who comes back begins anew: what was observed meanwhile is not its doing.
        series.keySet().retainAll(present.keySet());
        for (Map.Entry<List<String>, HistogramSnapshot> entry : present.entrySet()) {
            if (series.size() >= MOST_SERIES && !series.containsKey(entry.getKey())) {
                continue;
            }
            double percentile =
                    percentile(series.computeIfAbsent(entry.getKey(), key -> new ArrayDeque<>()), entry.getValue(), at);
            if (!Double.isNaN(percentile)) {
                greatest = Double.isNaN(greatest) ? percentile : Math.max(greatest, percentile);
            }
        }
        return greatest;
    }

    /** Begins anew: the process did. */
    void forget() {
        families.clear();
    }

    private static double percentile(Deque<State> states, HistogramSnapshot now, Instant at) {
        if (!states.isEmpty() && !now.continues(states.getLast().histogram())) {
            states.clear();
        }
        Instant from = at.minus(WINDOW);
        while (states.size() > 1 && second(states).at().isBefore(from)) {
            states.removeFirst();
        }
        double percentile =
                states.isEmpty() ? Double.NaN : percentile(states.getFirst().histogram(), now);
        if (states.isEmpty() || !at.isBefore(states.getLast().at().plus(STEP))) {
            states.addLast(new State(
                    at, states.isEmpty() ? now : now.sharing(states.getLast().histogram())));
        }
        return percentile;
    }

    private static double percentile(HistogramSnapshot earlier, HistogramSnapshot now) {
        return now.equals(earlier) ? 0 : now.quantileSince(earlier, QUANTILE);
    }

    private static State second(Deque<State> states) {
        var iterator = states.iterator();
        iterator.next();
        return iterator.next();
    }

    private record State(Instant at, HistogramSnapshot histogram) {}
}
