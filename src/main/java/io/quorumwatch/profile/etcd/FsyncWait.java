package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.state.member.DiskSync;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long one member has been waiting for a write to its WAL. etcd counts an fsync only when it returns, and until then its Raft
 * loop sends nothing and updates no gauge. So the member still claims a leader and has work, but its fsync count and indexes stand still
 * and only link heartbeats leave it. A member that is cut off differs: it keeps trying to send, and soon reports that it has no leader.
 */
final class FsyncWait {

    private static final String FSYNCS = "fsyncs";
    private static final String FSYNC_SECONDS = "fsync-seconds-total";
    private static final String SENT = "peer-sent-bytes";
    private static final String SEND_FAILURES = "peer-send-failures";
    private static final String HEARTBEATS = "link-heartbeat-bytes";

    /** One heartbeat on each of the two streams to a peer. */
    private static final int HEARTBEAT_ROUND_BYTES = 60;

    /** Link heartbeats flow equally in both directions, give or take a broken link. */
    private static final double HEARTBEAT_TOLERANCE = 1.5;

    /** The signals when the Raft loop was last seen running. */
    private Signals baseline = Signals.NONE;

    private @Nullable Instant waitingSince;

    /** The mean duration of the fsyncs that ended between two scrapes; {@code NaN} if none did. */
    static double meanSeconds(Signals before, Signals after) {
        double count = after.get(FSYNCS) - before.get(FSYNCS);
        return count > 0 ? (after.get(FSYNC_SECONDS) - before.get(FSYNC_SECONDS)) / count : Double.NaN;
    }

    /** Returns the seconds waited, or {@code NaN} if the metrics cannot tell. */
    double update(MemberReading reading, double highestCommit) {
        Signals signals = reading.signals();
        boolean hasPeers = signals.has(Signal.BONDS);
        if (!signals.has(FSYNCS) || (hasPeers && !signals.has(SENT))) {
            return Double.NaN;
        }
        // A broken link to a peer also moves the counters of messages, slowly. So only progress ends a stall.
        boolean stalled = waited(reading) >= DiskSync.STALL_SECONDS;
        if (reading.restarted()
                || !signals.isTrue(Signal.HEARS_LEADER)
                || hasProgressed(signals)
                || (!stalled && hasSent(signals))) {
            baseline = signals;
            waitingSince = null;
            return 0;
        }
        double commit = signals.get(Signal.COMMIT_INDEX);
        // Without peers, silence proves nothing, and proposals also wait for a blocked apply loop.
        boolean explained = !hasPeers && signals.get(Signal.APPLIED_INDEX) < commit;
        boolean hasWork = signals.get(Signal.PROPOSALS_PENDING) > 0 || (hasPeers && highestCommit > commit);
        if (waitingSince == null && hasWork && !explained) {
            waitingSince = reading.answeredAt();
        }
        return waited(reading);
    }

    private double waited(MemberReading reading) {
        return waitingSince == null
                ? 0
                : Duration.between(waitingSince, reading.answeredAt()).toMillis() / 1e3;
    }

    private boolean hasProgressed(Signals signals) {
        return !baseline.has(FSYNCS)
                || increase(signals, FSYNCS) != 0
                || increase(signals, Signal.COMMIT_INDEX.word()) != 0
                || increase(signals, Signal.APPLIED_INDEX.word()) != 0;
    }

    private boolean hasSent(Signals signals) {
        double links = signals.has(Signal.BONDS) ? Math.max(1, signals.get(Signal.BONDS)) : 0;
        return increase(signals, SEND_FAILURES) > 2 * links
                || increase(signals, SENT)
                        > HEARTBEAT_TOLERANCE * increase(signals, HEARTBEATS) + HEARTBEAT_ROUND_BYTES * links;
    }

    /** etcd exports a labelled counter only after its first increment. */
    private double increase(Signals signals, String counter) {
        return (signals.has(counter) ? signals.get(counter) : 0) - (baseline.has(counter) ? baseline.get(counter) : 0);
    }
}
