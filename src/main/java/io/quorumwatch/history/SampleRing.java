package io.quorumwatch.history;

import java.time.Instant;
import java.util.Arrays;

/** The most recent samples of one series, by step number. A step without a sample reads as NaN. Not thread-safe. */
final class SampleRing {

    private final float[] samples;
    private long newestStep;
    private double counter = Double.NaN;
    private long counterMillis;

    SampleRing(int capacity) {
        samples = new float[capacity];
        Arrays.fill(samples, Float.NaN);
    }

    /** Stores the sample of a step that is later than all previous ones. */
    void put(long step, double value) {
        for (long skipped = Math.max(newestStep + 1, step - samples.length); skipped < step; skipped++) {
            samples[Math.floorMod(skipped, samples.length)] = Float.NaN;
        }
        samples[Math.floorMod(step, samples.length)] = (float) value;
        newestStep = step;
    }

    /** Stores a counter's increase per second. There is no rate across a gap or a counter reset. */
    void putRate(long step, double value, Instant scrapedAt) {
        long elapsedMillis = scrapedAt.toEpochMilli() - counterMillis;
        if (step != newestStep + 1 || value < counter) {
            put(step, Double.NaN);
        } else {
            // The scrape interval may be longer than a step.
            put(step, elapsedMillis == 0 ? get(newestStep) : (value - counter) * 1e3 / elapsedMillis);
        }
        counter = value;
        counterMillis = scrapedAt.toEpochMilli();
    }

    float get(long step) {
        return step > newestStep || step <= newestStep - samples.length
                ? Float.NaN
                : samples[Math.floorMod(step, samples.length)];
    }

    float peak() {
        float peak = Float.NEGATIVE_INFINITY;
        for (float sample : samples) {
            if (sample > peak) {
                peak = sample;
            }
        }
        return peak;
    }
}
