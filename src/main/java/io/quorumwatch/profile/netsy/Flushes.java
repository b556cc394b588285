package io.quorumwatch.profile.netsy;

import io.quorumwatch.profile.reading.PageIndex;

/** Whether the chunk buffer of one process has reached object storage. Failures from before the first scrape are not counted. */
final class Flushes {

    private double errors = Double.NaN;
    private double successes = Double.NaN;
    private double syncWrites = Double.NaN;
    private boolean lastFailed;
    private boolean resigned;

    /** Whether a synchronous write has stored a later revision than those that could not be flushed. */
    private boolean overtaken;

    /** Whether the latest flush may be one that failed before the first scrape. Counters do not show the order. */
    private boolean mayHaveFailed;

    void update(PageIndex metrics) {
        double newErrors = StorageErrors.chunkWrites(metrics, "async", "error");
        double newSuccesses = StorageErrors.chunkWrites(metrics, "async", "success");
        double newSyncWrites = StorageErrors.chunkWrites(metrics, "sync", "success");
        lastFailed = newSuccesses == successes && (lastFailed || newErrors > errors);
        overtaken = lastFailed && (overtaken || newSyncWrites > syncWrites);
        mayHaveFailed = Double.isNaN(errors) ? newErrors > 0 : mayHaveFailed && newSuccesses == successes;
        resigned = StorageErrors.isReplicaWithoutBuffer(metrics);
        errors = newErrors;
        successes = newSuccesses;
        syncWrites = newSyncWrites;
    }

    /** Whether no failed flush awaits a retry: the latest one succeeded, or the node is a Replica. */
    boolean areSettled() {
        return resigned || (successes > 0 && !lastFailed);
    }

    /** Unless a late flush follows, the records stay missing: the next Primary uploads only what is newer than the latest stored revision. */
    boolean leftGap() {
        return overtaken && resigned;
    }

    /** Whether the writes from before the first scrape may have had the order that leaves a gap. */
    boolean mayHaveLeftGap() {
        return mayHaveFailed && syncWrites > 0 && resigned;
    }

    boolean lastFailed() {
        return lastFailed;
    }
}
