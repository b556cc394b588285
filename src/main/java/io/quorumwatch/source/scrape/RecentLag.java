package io.quorumwatch.source.scrape;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.check.Runner;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Whether the agent is behind, or was during a probe or check that may still be running. A starved agent runs in bursts, so it may have
 * caught up at the moment of a deadline. Used from one event loop only.
 */
final class RecentLag {

    static final Duration MEMORY = Checker.TIMEOUT;

    private final AgentClock clock;
    private final Supplier<Duration> backlog;
    private long rememberedUntilNanos;

    RecentLag(AgentClock clock, Supplier<Duration> backlog) {
        this.clock = clock;
        this.backlog = backlog;
        rememberedUntilNanos = clock.nanos();
    }

    /** Records by how much a scheduled scrape started late. */
    void onTick(Duration late) {
        if (isExcessive(late) || isExcessive(backlog.get())) {
            rememberedUntilNanos = clock.nanos() + MEMORY.toNanos();
        }
    }

    boolean isOverloaded() {
        return clock.nanos() - rememberedUntilNanos < 0 || isExcessive(backlog.get());
    }

    private static boolean isExcessive(Duration lag) {
        return lag.compareTo(Runner.MAX_LAG) > 0;
    }
}
