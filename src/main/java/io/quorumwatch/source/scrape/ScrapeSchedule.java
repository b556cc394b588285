package io.quorumwatch.source.scrape;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.check.HandshakeTurns;
import io.quorumwatch.source.check.Runner;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Decides when one cluster is scraped: at each interval, unless the agent is behind or still starting. Used from one event loop only. */
final class ScrapeSchedule {

    /** Clusters whose phases lie in the same step share a wake-up, which saves a fifth of the cost of a scrape. */
    private static final Duration STEP = Duration.ofMillis(10);

    /** A shorter backlog never skips a scrape, however short the interval. */
    private static final long MIN_BACKLOG_MILLIS = 500;

    /** Stays below the lag that counts as a pause, because a pause makes every cluster re-evaluate. */
    private static final long MAX_BACKLOG_MILLIS = 1000;

    private final Timers timers;
    private final AgentClock clock;
    private final Supplier<Duration> backlog;
    private final BooleanSupplier othersWait;
    private final HandshakeTurns handshakes;
    private final RecentLag lag;
    private boolean scrapedAtLastTick;
    private boolean admitted;

    /** {@code othersWait} is true while clusters that were added together with this one have not started. */
    ScrapeSchedule(
            Timers timers,
            AgentClock clock,
            Supplier<Duration> backlog,
            BooleanSupplier othersWait,
            HandshakeTurns handshakes) {
        this.handshakes = handshakes;
        this.timers = timers;
        this.clock = clock;
        this.backlog = backlog;
        this.othersWait = othersWait;
        lag = new RecentLag(clock, backlog);
    }

    /** The settings of the cluster's requests. A paced start keeps the agent busy, so it counts as overload. */
    Runner.Settings requests(Context context) {
        return new Runner.Settings(
                timers, clock, Checker.TIMEOUT, this::isOverloaded, LoopMonitor.lagOf(context, clock), handshakes);
    }

    boolean isOverloaded() {
        return othersWait.getAsBoolean() || lag.isOverloaded();
    }

    /**
     * Starts the schedule. While others wait, a cluster whose members respond skips every second scrape, which keeps its state fresh.
     *
     * @param scrape only begins the scrapes, so that a slow member does not delay the next tick
     */
    PollLoop start(ClusterConfig cluster, BooleanSupplier allRespond, Runnable scrape) {
        Duration interval = cluster.pollEvery();
        long maxBacklog = Math.max(MIN_BACKLOG_MILLIS, Math.min(MAX_BACKLOG_MILLIS, interval.toMillis() / 2));
        PollLoop loop = new PollLoop(timers, clock, interval, tick -> {
            lag.onTick(tick.late());
            boolean yields = scrapedAtLastTick && othersWait.getAsBoolean() && allRespond.getAsBoolean();
            scrapedAtLastTick = !yields && (admitted || backlog.get().toMillis() <= maxBacklog);
            admitted = false;
            if (scrapedAtLastTick) {
                scrape.run();
            }
            return Future.succeededFuture();
        });
        Duration phase = PollLoop.phaseOf(cluster.name(), interval);
        if (othersWait.getAsBoolean()) {
            // The queue has found room for this scrape. To skip it would leave the cluster unseen for an interval.
            admitted = true;
            loop.startNow(phase, STEP);
        } else {
            loop.start(phase, STEP);
        }
        return loop;
    }
}
