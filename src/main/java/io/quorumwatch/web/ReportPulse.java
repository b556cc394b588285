package io.quorumwatch.web;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import java.time.Duration;

/**
 * Feels the pulse of whoever makes the health reports. When its event loop stands still, the last report would be shown for ever, and
 * everything in it be as healthy as it was. Used from one event loop; where that is the same one, nobody gets an answer anyway.
 */
final class ReportPulse {

    /** There is a new report twice a second. */
    static final Duration OLDEST = Duration.ofSeconds(10);

    /** After a pause, or when the clock was moved, the last report looks old until the next one is there. */
    static final int LOOKS = 3;

    static final Duration EVERY = Duration.ofSeconds(1);

    private final AgentClock clock;
    private final HealthSnapshot health;
    private final PollLoop loop;
    private int foundOld;

    ReportPulse(Timers timers, AgentClock clock, HealthSnapshot health) {
        this.clock = clock;
        this.health = health;
        loop = new PollLoop(timers, clock, EVERY, this::look);
    }

    void start() {
        loop.start(Duration.ZERO, LoopMonitor.REST_PERIOD);
    }

    void stop() {
        loop.stop();
    }

    private void look() {
        HealthReport report = health.report();
        boolean isOld = report.generatedAt().plus(OLDEST).isBefore(clock.wall());
        foundOld = isOld ? foundOld + 1 : 0;
        if (foundOld == LOOKS) {
            health.outdate(report);
        }
    }
}
