package io.quorumwatch.notify;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.internal.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;

/** The clock and timers of a {@link SlackPreview}. It moves only when its owner advances it. Not thread-safe. */
public final class SteppedClock implements Timers, AgentClock {

    /** Timers run only this far into one step, so that a step of months takes no time. */
    private static final Duration MAX_IDLE = Duration.ofHours(1);

    private record Timer(Instant due, long order, Runnable task) {}

    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparing(Timer::due).thenComparingLong(Timer::order));
    private final Instant start;
    private Instant now;
    private long order;

    public SteppedClock(Instant start) {
        this.start = start;
        now = start;
    }

    /** Runs the timers that are due on the way. */
    public void advanceTo(Instant time) {
        Instant until = Instants.earlier(time, now.plus(MAX_IDLE));
        for (Timer next = timers.peek(); next != null && !next.due().isAfter(until); next = timers.peek()) {
            timers.remove(next);
            now = Instants.later(now, next.due());
            next.task().run();
        }
        now = Instants.later(now, time);
    }

    @Override
    public Pending after(long delayMillis, Runnable task) {
        Timer timer = new Timer(now.plusMillis(delayMillis), order++, task);
        timers.add(timer);
        return () -> timers.remove(timer);
    }

    @Override
    public Instant wall() {
        return now;
    }

    @Override
    public long nanos() {
        return Duration.between(start, now).toMillis() * 1_000_000;
    }
}
