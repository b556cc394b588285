package io.quorumwatch.state.member;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;

/**
 * What a slow disk can do to the indexes of a system whose commits need a majority. Such a member acts on a commit before its own disk has
 * it, and updates its gauges afterwards, so they can be out of date for as long as an fsync takes.
 *
 * <p>The promise of the data-loss rules: no fsync, however slow, makes one of them fire.
 */
public final class DiskSync {

    /** The signal that says for how many seconds a member has been waiting for one fsync. */
    public static final String WAIT_SIGNAL = "fsync-wait-seconds";

    /** The signal for the mean duration of the fsyncs since the previous scrape. A percentile hides the first slow ones. */
    public static final String MEAN_SIGNAL = "fsync-mean-seconds";

    /**
     * A leader whose index has advanced this often commits now, and has caught up with what it announced before. Two advances prove
     * nothing: one may be the fsync that was running, and one the acknowledgements that queued up behind it.
     */
    public static final int PROVING_ADVANCES = 3;

    /** A wait of this many seconds for one fsync is a stall. */
    public static final int STALL_SECONDS = 5;

    private DiskSync() {}

    /** Whether the member's recent WAL fsyncs were slower than the limit of {@code fsync-slow}. */
    public static boolean isSlow(Signals signals, WatchPlan plan) {
        return signals.get(Signal.FSYNC_P99) > plan.limit(Limit.FSYNC_SECONDS);
    }

    /** Whether the member's gauges may be out of date because of its disk. */
    public static boolean mayDelayGauges(Signals signals, WatchPlan plan) {
        return isSlow(signals, plan)
                || signals.isTrue(WAIT_SIGNAL)
                || signals.get(MEAN_SIGNAL) > plan.limit(Limit.FSYNC_SECONDS);
    }
}
