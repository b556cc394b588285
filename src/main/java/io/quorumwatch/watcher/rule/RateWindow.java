package io.quorumwatch.watcher.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The per-second increase of a counter over a sliding window, in constant memory at any scrape interval. */
public final class RateWindow {

    private static final int CHECKPOINTS = 12;

    private record Checkpoint(long millis, double total) {}

    private final long lengthMillis;
    private final List<Checkpoint> checkpoints = new ArrayList<>();
    private long latestMillis;
    private double total;

    public RateWindow(Duration length) {
        this.lengthMillis = length.toMillis();
    }

    /** Adds the change since the previous scrape. A decrease counts as zero, and NaN starts a new window. */
    public void add(Instant at, double change) {
        latestMillis = at.toEpochMilli();
        if (Double.isNaN(change)) {
            checkpoints.clear();
        } else {
            total += Math.max(0, change);
        }
        if (checkpoints.isEmpty() || age(checkpoints.size() - 1) >= lengthMillis / CHECKPOINTS) {
            checkpoints.add(new Checkpoint(latestMillis, total));
        }
        while (checkpoints.size() > 1 && age(1) >= lengthMillis) {
            checkpoints.remove(0);
        }
    }

    public boolean isFull() {
        return !checkpoints.isEmpty() && age(0) >= lengthMillis;
    }

    /** The rate; a lower bound until the window is full. */
    public double perSecond() {
        return checkpoints.isEmpty() ? 0 : (total - checkpoints.get(0).total()) * 1000 / Math.max(lengthMillis, age(0));
    }

    private long age(int checkpoint) {
        return latestMillis - checkpoints.get(checkpoint).millis();
    }
}
