package io.quorumwatch.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import java.util.Arrays;

/** A distribution over hand-picked bounds. Not for use by several threads. */
final class Histogram {

    private final double[] bounds;
    private final long[] counts;
    private double sum;

    /** @param bounds upper bounds of the buckets, inclusive, rising; the last bucket has none */
    Histogram(double... bounds) {
        this.bounds = bounds;
        this.counts = new long[bounds.length + 1];
    }

    void observe(double value) {
        observe(value, 1);
    }

    void observe(double value, long times) {
        int bucket = 0;
        while (bucket < bounds.length && value > bounds[bucket]) {
            bucket++;
        }
        counts[bucket] += times;
        sum += value * times;
    }

    ClassicHistogramBuckets buckets() {
        double[] upperBounds = Arrays.copyOf(bounds, counts.length);
        upperBounds[bounds.length] = Double.POSITIVE_INFINITY;
        return ClassicHistogramBuckets.of(upperBounds, counts);
    }

    double sum() {
        return sum;
    }
}
