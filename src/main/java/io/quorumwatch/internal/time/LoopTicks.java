package io.quorumwatch.internal.time;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The timer of a {@link LoopMonitor}. It ticks every {@link LoopMonitor#REST_PERIOD}, and every {@link LoopMonitor#PERIOD} while a request is
 * open or the loop has recently lagged. A request that ends within that period causes no tick. Used from one event loop only.
 */
final class LoopTicks {

    /** An idle loop is this late only if something has stalled it. */
    private static final Duration LAGGED = Duration.ofMillis(50);

    /** As long as {@link LoopLag} remembers. */
    private static final Duration ALERT_FOR = Duration.ofMinutes(1);

    private static final long PERIOD = LoopMonitor.PERIOD.toNanos();
    private static final long REST_PERIOD = LoopMonitor.REST_PERIOD.toNanos();

    interface Listener {

        /** The loop sleeps until this time of the monotonic clock, at most. */
        void onScheduled(long dueNanos);

        void onTick(Duration late);

        /** There is one sample for each {@link LoopMonitor#PERIOD}, also at rest, so that quantiles weigh all time alike. */
        void onSample(Duration late);
    }

    private final Timers timers;
    private final AgentClock clock;
    private final Listener listener;
    private Timers.@Nullable Pending pending;
    private boolean running;
    private long dueNanos;
    private long firesNanos;
    private long tickedNanos;
    private long alertUntilNanos;
    private int openRequests;

    LoopTicks(Timers timers, AgentClock clock, Listener listener) {
        this.timers = timers;
        this.clock = clock;
        this.listener = listener;
    }

    void start() {
        running = true;
        tickedNanos = clock.nanos();
        alertUntilNanos = tickedNanos;
        arm(tickedNanos);
    }

    void stop() {
        running = false;
        cancel();
    }

    void requestOpened() {
        long soon = clock.nanos() + PERIOD;
        if (openRequests++ == 0 && pending != null && dueNanos - soon > 0) {
            arm(soon);
        }
    }

    /** A tick that is overdue stays, because it measures a stall. */
    void requestClosed() {
        long now = clock.nanos();
        if (--openRequests == 0 && pending != null && dueNanos - now > 0 && !isAlert(now)) {
            arm(nextAfter(now));
        }
    }

    private void tick() {
        pending = null;
        long now = clock.nanos();
        Duration late = Duration.ofNanos(Math.max(0, now - firesNanos));
        long periods = Math.max(1, (dueNanos - tickedNanos + PERIOD / 2) / PERIOD);
        boolean lagged = late.compareTo(LAGGED) >= 0;
        if (lagged) {
            alertUntilNanos = now + ALERT_FOR.toNanos();
        }
        tickedNanos = now;
        try {
            // A resting loop sleeps through about every second stall that is shorter than its period.
            long lateSamples = !lagged ? periods : late.toNanos() < REST_PERIOD ? 2 : 1;
            for (long left = periods; left > 0; left--) {
                listener.onSample(left <= lateSamples ? late : Duration.ZERO);
            }
            listener.onTick(late);
        } finally {
            if (running) {
                long ended = clock.nanos();
                arm(nextAfter(ended - dueNanos > 0 ? ended : dueNanos));
            }
        }
    }

    private boolean isAlert(long now) {
        return alertUntilNanos - now > 0;
    }

    private long nextAfter(long nanos) {
        long period = openRequests > 0 || isAlert(nanos) ? PERIOD : REST_PERIOD;
        return nanos - Math.floorMod(nanos, period) + period;
    }

    private void arm(long due) {
        cancel();
        long now = clock.nanos();
        long delayMillis = Math.max(1, -Math.floorDiv(now - due, 1_000_000L));
        dueNanos = due;
        firesNanos = now + delayMillis * 1_000_000L;
        pending = timers.after(delayMillis, this::tick);
        listener.onScheduled(due);
    }

    private void cancel() {
        if (pending != null) {
            pending.cancel();
            pending = null;
        }
    }
}
