package io.quorumwatch.internal.time;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The timeout of a scrape, probe or check. If the agent itself is stalled when the time is up, the response may be waiting in the socket,
 * so the deadline is extended. That happens only a few times: to ignore a timeout would hide a hung server. Used from one context only.
 */
public final class Deadline {

    public static final int MAX_EXTENSIONS = 5;

    /**
     * When a deadline is extended, and by how much.
     *
     * @param maxLag a timer that fires later than this shows a stall, such as a garbage collection pause
     * @param overloaded whether the agent is known to be behind
     */
    public record Grace(Duration maxLag, Duration extension, BooleanSupplier overloaded) {}

    private final AgentClock clock;
    private final Grace grace;
    private final Runnable onExpiry;
    private final Alarm alarm;
    private long dueNanos;
    private int extensions;

    public Deadline(Timers timers, AgentClock clock, Grace grace, Runnable onExpiry) {
        this.clock = clock;
        this.grace = grace;
        this.onExpiry = onExpiry;
        alarm = new Alarm(timers, clock, this::onDue);
    }

    /** Replaces the previous deadline. */
    public void setIn(Duration timeout) {
        extensions = 0;
        arm(timeout);
    }

    public void cancel() {
        alarm.cancel();
    }

    private void arm(Duration delay) {
        dueNanos = clock.nanos() + delay.toNanos();
        alarm.setIn(delay);
    }

    private void onDue() {
        boolean stalled = grace.overloaded().getAsBoolean()
                || clock.nanos() - dueNanos > grace.maxLag().toNanos();
        if (stalled && extensions < MAX_EXTENSIONS) {
            extensions++;
            arm(grace.extension());
        } else {
            onExpiry.run();
        }
    }
}
