package io.quorumwatch.testing.etcd;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Compares the agent's health with what a client experiences, sample by sample. */
public final class Agreement {

    private final Duration allowedDelay;
    private final List<Duration> detections = new ArrayList<>();
    private final List<Duration> recoveries = new ArrayList<>();
    private final List<String> disagreements = new ArrayList<>();
    private boolean serving = true;
    private boolean caughtUp = true;
    private Duration changedAt;
    private int samples;
    private int agreed;

    Agreement(Duration allowedDelay) {
        this.allowedDelay = allowedDelay;
        this.changedAt = allowedDelay.negated();
    }

    void add(Duration at, boolean writeSucceeded, boolean ready, String context) {
        samples++;
        if (writeSucceeded != serving) {
            serving = writeSucceeded;
            changedAt = at;
            caughtUp = ready == serving;
        }
        Duration delay = at.minus(changedAt);
        if (ready == serving) {
            agreed++;
            if (!caughtUp) {
                (serving ? recoveries : detections).add(delay);
            }
            caughtUp = true;
        } else if (delay.compareTo(allowedDelay) > 0) {
            disagreements.add(
                    "writes " + (serving ? "succeed" : "fail") + " for " + delay.toSeconds() + " s: " + context);
        }
    }

    public int samples() {
        return samples;
    }

    public int agreed() {
        return agreed;
    }

    /** From the first failed write to the first 503. */
    public List<Duration> detections() {
        return List.copyOf(detections);
    }

    /** From the first successful write to the first 200. */
    public List<Duration> recoveries() {
        return List.copyOf(recoveries);
    }

    /** Samples that disagree although the client's result has not changed for longer than the allowed delay. */
    public List<String> disagreements() {
        return List.copyOf(disagreements);
    }
}
