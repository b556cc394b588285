package io.quorumwatch.internal.time;

import java.time.Duration;

/** Tries again after pauses that double from the first to the longest, and begin anew after a success. Used from one context. */
public final class Retry {

    private final Duration first;
    private final Duration longest;
    private final Alarm alarm;
    private Duration next;

    public Retry(Timers timers, AgentClock clock, Duration first, Duration longest, Runnable attempt) {
        this.first = first;
        this.longest = longest;
        next = first;
        alarm = new Alarm(timers, clock, attempt);
    }

    /** Tries again after the pause that is due. */
    public void later() {
        alarm.setIn(next);
        Duration doubled = next.multipliedBy(2);
        next = doubled.compareTo(longest) > 0 ? longest : doubled;
    }

    /** It has worked. */
    public void succeeded() {
        next = first;
    }

    public void cancel() {
        alarm.cancel();
    }
}
