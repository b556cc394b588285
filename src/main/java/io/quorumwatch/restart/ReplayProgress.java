package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ObservedMember;

/** Whether a follower replays the log that it has received. It must replay all of it before it can take over. */
enum ReplayProgress {
    /** Replay advances, nothing is left to replay, or the profile has no such signals. */
    READY,
    /** Something is left to replay, and there is no earlier scrape of this process to compare with. */
    UNPROVEN,
    /** Replay is paused, or has not advanced since the previous scrape although something is left. */
    STALLED;

    private static final String POSITION = "replayed-position";
    private static final String PAUSED = "replay-paused";

    static ReplayProgress of(ObservedMember member) {
        MemberReading latest = member.lastSuccess();
        if (latest == null) {
            return READY;
        }
        if (latest.signals().isTrue(PAUSED)) {
            return STALLED;
        }
        double position = latest.signals().get(POSITION);
        boolean hasBacklog = position < latest.signals().get(Signal.COMMIT_INDEX);
        if (!hasBacklog) {
            return READY;
        }
        MemberReading previous = member.previousSuccess();
        if (previous == null || latest.restarted() || !previous.signals().has(POSITION)) {
            return UNPROVEN;
        }
        return position > previous.signals().get(POSITION) ? READY : STALLED;
    }
}
