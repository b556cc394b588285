package io.quorumwatch.metrics;

import io.quorumwatch.state.ServiceTimeline;
import java.time.Duration;
import java.util.Map;

/**
 * The totals of a cluster's {@link ServiceTimeline} as counters. The timeline can turn past serving time into downtime, but a counter cannot
 * decrease. So each new second goes to a counter that is behind its total, and downtime catches up just after the outage.
 */
final class ServiceTime {

    private long servingMs;
    private long downMs;
    private long unseenMs;

    /**
     * Returns the seconds by {@link Service#state}.
     *
     * @param silence for how long there have been no readings, if they are overdue. The timeline will have that time as unseen
     */
    Map<String, Double> seconds(ServiceTimeline.Totals totals, Duration silence) {
        long unseen = totals.unseenMs() + silence.toMillis();
        long elapsed = Math.max(0, totals.servingMs() + totals.downMs() + unseen - servingMs - downMs - unseenMs);
        long moreDown = Math.min(elapsed, Math.max(0, totals.downMs() - downMs));
        long moreUnseen = Math.min(elapsed - moreDown, Math.max(0, unseen - unseenMs));
        downMs += moreDown;
        unseenMs += moreUnseen;
        servingMs += elapsed - moreDown - moreUnseen;
        return Map.of("serving", servingMs / 1e3, "not-serving", downMs / 1e3, "unknown", unseenMs / 1e3);
    }
}
