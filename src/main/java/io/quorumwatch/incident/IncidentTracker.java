package io.quorumwatch.incident;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.Maintenance;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.state.LocalChannel;
import io.quorumwatch.state.TableChange;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.OnContext;
import io.quorumwatch.time.PollLoop;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs an {@link IncidentLifecycle} for each cluster, publishes its changes and shows them on the {@link IncidentBoard}. A changed verdict
 * is evaluated within {@link #BATCH_DELAY}, and other evidence within {@link #INTERVAL}. Public methods may be called from any thread once
 * it is deployed.
 */
public final class IncidentTracker extends VerticleBase {

    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** One fault changes many verdicts at once, and they are evaluated together. */
    static final Duration BATCH_DELAY = Duration.ofMillis(20);

    /** An evaluation takes about 0.3 ms. Small batches keep the event loop responsive when many clusters fail together. */
    static final int BATCH_SIZE = 20;

    /** A longer time between two runs means that the agent was paused or its clock jumped. */
    private static final Duration MAX_GAP = Duration.ofSeconds(5);

    private final IncidentBoard board;
    private final Supplier<HealthReport> health;
    private final AgentClock clock;
    private final TrackedClusters clusters;
    private final Set<String> queue = new LinkedHashSet<>();
    private Consumer<Incident> publisher = incident -> vertx.eventBus().publish(Addresses.INCIDENT, incident);
    private @Nullable PollLoop loop;
    private @Nullable Alarm batch;
    private boolean scheduled;
    private @Nullable Instant lastRun;
    private volatile Instant workedAt = Instant.MIN;

    /**
     * Creates the verticle.
     *
     * @param health supplies this agent's own latest report, without the results of its fleet
     * @param journal receives what must survive a restart, whenever that changes
     */
    public IncidentTracker(
            IncidentBoard board, Supplier<HealthReport> health, Consumer<ClusterMemory> journal, AgentClock clock) {
        this.board = board;
        this.health = health;
        this.clock = clock;
        clusters = new TrackedClusters(board, journal, this::enqueue, this::publish);
    }

    /** Sends incident changes to the consumer instead of the board and the bus. Call before deployment. */
    public void redirect(Consumer<Incident> consumer) {
        publisher = consumer;
        board.ignoreLocalIncidents();
    }

    @Override
    public Future<?> start() {
        BusCodec.registerAll(vertx.eventBus());
        batch = new Alarm(Timers.of(vertx), clock, this::evaluateBatch);
        loop = new PollLoop(Timers.of(vertx), clock, INTERVAL, this::tick);
        loop.start(Duration.ZERO);
        return LocalChannel.TABLES.subscribe(vertx.eventBus(), this::accept).completion();
    }

    @Override
    public Future<?> stop() {
        Optional.ofNullable(loop).ifPresent(PollLoop::stop);
        Optional.ofNullable(batch).ifPresent(Alarm::cancel);
        return Future.succeededFuture();
    }

    /** Makes the clusters that the next {@link #watch} adds continue from this state. */
    public Future<Void> restore(Remembered state) {
        return OnContext.run(context, () -> {
            board.restore(state.resolved());
            clusters.restore(state.clusters());
            return Future.succeededFuture();
        });
    }

    /** Returns the state from which new rules can continue, for those of the named clusters that are watched. */
    public Future<List<ClusterMemory>> snapshots(Set<String> names) {
        return OnContext.run(
                context,
                () -> Future.succeededFuture(names.stream()
                        .flatMap(name -> Stream.ofNullable(clusters.all().get(name)))
                        .map(cluster -> cluster.lifecycle().snapshot(clock.wall()))
                        .toList()));
    }

    /**
     * Tracks exactly these clusters. The incident of a renamed cluster continues, and that of a removed one closes. Call it before the
     * watchers drop a cluster, because their last verdicts look like a recovery.
     */
    public Future<Void> watch(Collection<WatchPlan> plans) {
        return OnContext.run(context, () -> clusters.watch(plans, vertx.eventBus(), clock.wall()));
    }

    /** Replaces the maintenance windows. */
    public Future<Void> useWindows(List<Maintenance> windows) {
        return OnContext.run(context, () -> {
            clusters.useWindows(windows);
            return Future.succeededFuture();
        });
    }

    /** Returns when it last ran with no cluster whose evaluation fails. */
    public Instant workedAt() {
        return workedAt;
    }

    private void accept(TableChange change) {
        TrackedCluster cluster = clusters.all().get(change.update().watched());
        if (cluster != null) {
            cluster.accept(change);
        }
    }

    private void tick() {
        Instant now = now();
        if (clusters.all().values().stream().noneMatch(TrackedCluster::isFailing)) {
            workedAt = now;
        }
        HealthReport report = health.get();
        clusters.all().forEach((name, cluster) -> {
            cluster.accept(report);
            if (cluster.lifecycle().isDue(now)) {
                enqueue(name);
            }
        });
    }

    /** Returns the time, after reporting a pause of this agent or a jump of its clock to the clusters. */
    private Instant now() {
        Instant now = clock.wall();
        Duration gap = lastRun == null ? Duration.ZERO : Duration.between(lastRun, now);
        lastRun = now;
        if (gap.isNegative() || gap.compareTo(MAX_GAP) > 0) {
            clusters.all().values().forEach(cluster -> cluster.lifecycle().skip(gap));
        }
        return now;
    }

    private void enqueue(String cluster) {
        queue.add(cluster);
        schedule();
    }

    private void schedule() {
        if (!scheduled && batch != null && !queue.isEmpty()) {
            scheduled = true;
            batch.setIn(BATCH_DELAY);
        }
    }

    private void evaluateBatch() {
        Instant now = now();
        HealthReport report = health.get();
        for (String name : queue.stream().limit(BATCH_SIZE).toList()) {
            TrackedCluster cluster = clusters.all().get(name);
            if (cluster != null) {
                cluster.accept(report);
                Optional.ofNullable(cluster.evaluate(now)).ifPresent(this::publish);
            }
            queue.remove(name);
        }
        scheduled = false;
        schedule();
    }

    /** Updates the board first, so that subscribers find the incident there. */
    private void publish(Incident incident) {
        board.update(incident);
        publisher.accept(incident);
    }
}
