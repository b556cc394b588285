package io.quorumwatch;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.metrics.MetricsBinder;
import io.quorumwatch.source.discovery.DiscoveryFailure;
import io.quorumwatch.source.logs.LogTally;
import io.quorumwatch.source.scrape.Look;
import io.quorumwatch.source.scrape.ScrapeObserver;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.LoopLag;
import io.quorumwatch.time.LoopLagProbe;
import io.quorumwatch.time.PollLoop;
import io.quorumwatch.time.Timers;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Takes the agent's own pulse once a second: the lag of its event loops, at how many members looks fail, and what has come of logs, for
 * health and metrics; and of discovery whenever that has news. Looks are noted from any thread.
 */
final class AgentPulse extends VerticleBase implements ScrapeObserver {

    private static final Duration EVERY = Duration.ofSeconds(1);

    /** Beyond this the agent's own loops are too busy for its promises (facts/vertx-and-style.md 3.1). */
    private static final Duration LAGGING = Duration.ofMillis(200);

    private final AgentClock clock;
    private final Supplier<LogTally.Sum> logs;
    private final HealthAggregator health;
    private final MetricsBinder metrics;
    private final Map<String, LongAdder> bytes = new ConcurrentHashMap<>();
    private final EventLoopBacklog backlog;
    private final LastLooks looks = new LastLooks();
    private @Nullable PollLoop loop;
    private volatile boolean toldOfDiscovery;
    private boolean toldOfLogs;

    public AgentPulse(AgentClock clock, Supplier<LogTally.Sum> logs, HealthAggregator health, MetricsBinder metrics) {
        this.clock = clock;
        this.logs = logs;
        this.health = health;
        this.metrics = metrics;
        backlog = new EventLoopBacklog(() -> VertxInternals.eventLoopsDrained(vertx), clock);
    }

    @Override
    public Duration backlog() {
        return backlog.sample();
    }

    @Override
    public void looked(Look look, long read, Duration took) {
        looks.note(look.watched(), look.member().name(), look.failure() != null);
        bytes.computeIfAbsent(look.watched(), name -> new LongAdder()).add(read);
    }

    /** Forgets how it went with whoever is not watched any more. May be called from any thread. */
    void keepOnly(List<ClusterConfig> clusters) {
        looks.keepOnly(clusters);
        bytes.keySet().retainAll(clusters.stream().map(ClusterConfig::name).collect(Collectors.toSet()));
    }

    @Override
    public Future<?> start() {
        int loops = LoopLagProbe.loopsOf(vertx);
        LoopLag lag = new LoopLag(loops);
        loop = new PollLoop(Timers.of(vertx), clock, EVERY, () -> beat(lag));
        loop.start(Duration.ZERO);
        return vertx.deployVerticle(() -> new LoopLagProbe(clock, lag), new DeploymentOptions().setInstances(loops));
    }

    @Override
    public Future<?> stop() {
        if (loop != null) {
            loop.stop();
        }
        return Future.succeededFuture();
    }

    private void beat(LoopLag lag) {
        LoopLag.Snapshot snapshot = lag.snapshot();
        boolean lagging = snapshot.isBeyond(LAGGING);
        health.note(
                "lag",
                lagging ? HealthStatus.AFFECTED : HealthStatus.READY,
                lagging ? "lagging" : null,
                Map.of("lag_p99_ms", snapshot.p99().toMillis()));
        noteScrapes();
        noteLogs();
        long[] lags = lag.news();
        metrics.feed(ledger -> {
            for (long nanos : lags) {
                ledger.loopLag(nanos / 1e9);
            }
            bytes.forEach((cluster, read) -> ledger.bytesRead(cluster, read.sumThenReset()));
        });
    }

    private void noteScrapes() {
        LastLooks.Sum sum = looks.sum();
        health.note(
                "scrape",
                sum.mostFail() ? HealthStatus.AFFECTED : HealthStatus.READY,
                sum.mostFail() ? "most-looks-fail" : null,
                Map.of("members", sum.members(), "failing", sum.failing()));
    }

    /** Whether anything was ever said of discovery, so that its end has to be said, too. */
    public boolean toldOfDiscovery() {
        return toldOfDiscovery;
    }

    /** What stands between discovery and the members, and how often anything did. Called on any context. */
    public void noteDiscovery(int standing, Map<DiscoveryFailure, Long> counted) {
        toldOfDiscovery = true;
        Map<String, Object> details = new TreeMap<>();
        details.put("problems", standing);
        counted.forEach((reason, count) -> details.put(reason.word(), count));
        health.note(
                "discovery",
                standing == 0 ? HealthStatus.READY : HealthStatus.AFFECTED,
                standing == 0 ? null : "members-not-found",
                details);
    }

    /** Said only of an agent that was told of logs. A log that cannot be read leaves judges without a witness. */
    private void noteLogs() {
        LogTally.Sum sum = logs.get();
        boolean lost = !sum.lost().isEmpty();
        if (toldOfLogs || sum.followed() > 0 || sum.lines() > 0 || lost) {
            toldOfLogs = true;
            health.note(
                    "logs",
                    lost ? HealthStatus.AFFECTED : HealthStatus.READY,
                    lost ? "log-lost" : null,
                    Map.of(
                            "lines", sum.lines(),
                            "events", sum.events(),
                            "dropped", sum.dropped(),
                            "unparseable", sum.unparseable(),
                            "followed", sum.followed(),
                            "lost", sum.lost()));
        }
    }
}
