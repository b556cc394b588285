package io.quorumwatch.watcher.rule;

import io.quorumwatch.internal.time.PollLoop;
import java.time.Duration;

/** When a concern repeats its verdicts in a replay. Clusters and concerns are staggered. */
public final class HeartbeatSchedule {

    private static final long PERIOD_NANOS = ConcernJudge.HEARTBEAT.toNanos();
    private static final long FIRST_WITHIN_NANOS = Duration.ofSeconds(1).toNanos();

    private final ConcernJudge judge;
    private final long originNanos;
    private long nextNanos;

    /** Starts the schedule at the given monotonic time. */
    public HeartbeatSchedule(String cluster, ConcernJudge judge, long nanos) {
        this.judge = judge;
        long phase = PollLoop.phaseOf(cluster + judge.concern(), ConcernJudge.HEARTBEAT)
                .toNanos();
        originNanos = nanos + phase;
        nextNanos = nanos + phase % FIRST_WITHIN_NANOS;
    }

    /** Returns whether new figures call for an early heartbeat, and if so postpones the next one. */
    public boolean takeEarly(long nanos) {
        if (!judge.owesFigures()) {
            return false;
        }
        nextNanos = nanos + PERIOD_NANOS;
        return true;
    }

    /** Returns whether a heartbeat is due, and if so schedules the next one. */
    public boolean takeDue(long nanos) {
        if (nanos - nextNanos < 0) {
            return false;
        }
        nextNanos = originNanos + (Math.floorDiv(nanos - originNanos, PERIOD_NANOS) + 1) * PERIOD_NANOS;
        return true;
    }
}
