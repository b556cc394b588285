package io.quorumwatch.runtime;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopLag;
import io.quorumwatch.internal.time.LoopLagProbe;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.metrics.MetricsBinder;
import io.quorumwatch.source.discovery.DiscoveryFailure;
import io.quorumwatch.source.logs.LogTally;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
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

/** Reports the agent's event loop lag, failing scrapes, internal errors and log statistics once a second, and discovery problems as they change. */
final class SelfMonitor extends VerticleBase implements ScrapeObserver {

    private static final Duration EVERY = Duration.ofSeconds(1);

    /** With more lag than this, conditions are detected late. */
    private static final Duration LAGGING = Duration.ofMillis(200);

    /** An agent that keeps up grants hundreds of handshakes in this time. */
    private static final Duration LONG_HANDSHAKE_WAIT = Duration.ofSeconds(2);

    private final AgentClock clock;
    private final Supplier<LogTally.Sum> logs;
    private final Supplier<Duration> handshakeWait;
    private final ErrorBarrier barrier;
    private final HealthAggregator health;
    private final MetricsBinder metrics;
    private final Map<String, LongAdder> bytes = new ConcurrentHashMap<>();
    private final EventLoopBacklog backlog;
    private final ScrapeOutcomes scrapes = new ScrapeOutcomes();
    private @Nullable PollLoop loop;
    private volatile boolean reportsDiscovery;
    private boolean reportsLogs;
    private String internalErrors = "";

    SelfMonitor(
            AgentClock clock,
            Supplier<LogTally.Sum> logs,
            Supplier<Duration> handshakeWait,
            ErrorBarrier barrier,
            HealthAggregator health,
            MetricsBinder metrics) {
        this.barrier = barrier;
        this.clock = clock;
        this.logs = logs;
        this.handshakeWait = handshakeWait;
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
        scrapes.note(look.watched(), look.member().name(), look.failure() != null);
        bytes.computeIfAbsent(look.watched(), name -> new LongAdder()).add(read);
    }

    /** Forgets the members that are no longer monitored. Thread-safe. */
    void keepOnly(List<ClusterConfig> clusters) {
        scrapes.keepOnly(clusters);
        bytes.keySet().retainAll(clusters.stream().map(ClusterConfig::name).collect(Collectors.toSet()));
    }

    @Override
    public Future<?> start() {
        int loops = LoopLagProbe.loopsOf(vertx);
        LoopLag lag = new LoopLag(loops);
        loop = new PollLoop(Timers.of(vertx), clock, EVERY, () -> beat(lag));
        loop.start(Duration.ZERO, LoopMonitor.REST_PERIOD);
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
        boolean lagging = snapshot.isBeyond(LAGGING) || handshakeWait.get().compareTo(LONG_HANDSHAKE_WAIT) > 0;
        health.note(
                "lag",
                lagging ? HealthStatus.AFFECTED : HealthStatus.READY,
                lagging ? "lagging" : null,
                Map.of("lag_p99_ms", snapshot.p99().toMillis()));
        noteScrapes();
        noteLogs();
        noteInternalErrors();
        long[] lags = lag.news();
        metrics.feed(ledger -> {
            for (long nanos : lags) {
                ledger.loopLag(nanos / 1e9);
            }
            bytes.forEach((cluster, read) -> ledger.bytesRead(cluster, read.sumThenReset()));
        });
    }

    private void noteScrapes() {
        ScrapeOutcomes.Sum sum = scrapes.sum();
        health.note(
                "scrape",
                sum.mostFail() ? HealthStatus.AFFECTED : HealthStatus.READY,
                sum.mostFail() ? "most-looks-fail" : null,
                Map.of("members", sum.members(), "failing", sum.failing()));
    }

    /** Whether health has a discovery component, which must then be kept current. */
    boolean reportsDiscovery() {
        return reportsDiscovery;
    }

    /** Reports the number of current problems and the totals by reason. Thread-safe. */
    void noteDiscovery(int standing, Map<DiscoveryFailure, Long> counted) {
        reportsDiscovery = true;
        Map<String, Object> details = new TreeMap<>();
        details.put("problems", standing);
        counted.forEach((reason, count) -> details.put(reason.word(), count));
        health.note(
                "discovery",
                standing == 0 ? HealthStatus.READY : HealthStatus.AFFECTED,
                standing == 0 ? null : "members-not-found",
                details);
    }

    /** Health has this component from the first error on. */
    private void noteInternalErrors() {
        String errors = String.join("; ", barrier.errors().values());
        if (errors.equals(internalErrors)) {
            return;
        }
        internalErrors = errors;
        if (errors.isEmpty()) {
            health.note("internal", HealthStatus.READY, null, Map.of());
        } else {
            health.note("internal", HealthStatus.AFFECTED, "internal-error", Map.of("error", errors));
        }
    }

    /** Only an agent that has logs gets this component. */
    private void noteLogs() {
        LogTally.Sum sum = logs.get();
        boolean lost = !sum.lost().isEmpty();
        if (reportsLogs || sum.followed() > 0 || sum.lines() > 0 || lost) {
            reportsLogs = true;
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
