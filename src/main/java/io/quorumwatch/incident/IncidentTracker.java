package io.quorumwatch.incident;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Successors;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.TableChange;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
    private final Consumer<ClusterMemory> journal;
    private final Map<String, TrackedCluster> clusters = new HashMap<>();
    private final Set<String> queue = new LinkedHashSet<>();
    private Consumer<Incident> publisher = incident -> vertx.eventBus().publish(Addresses.INCIDENT, incident);
    private ErrorBarrier barrier;
    private ClusterRecords records = new ClusterRecords();
    private @Nullable Alarm batch;
    private boolean scheduled;
    private List<Maintenance> windows = List.of();
    private List<ClusterMemory> restored = List.of();
    private @Nullable Instant lastRun;
    private @Nullable HealthReport lastReport;
    private volatile Instant workedAt = Instant.MIN;
    private volatile int withheldPages;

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
        this.journal = journal;
        barrier = new ErrorBarrier(clock::nanos);
    }

    /** Reports its internal errors to the agent's barrier, instead of only logging them. Call before deployment. */
    public void useBarrier(ErrorBarrier shared) {
        barrier = shared;
    }

    /** Makes a restored incident count the downtime that was recorded after its last change. Call before deployment. */
    public void useRecords(ClusterRecords shared) {
        records = shared;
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
        new PollLoop(Timers.of(vertx), clock, INTERVAL, this::tick).start(Duration.ZERO, LoopMonitor.REST_PERIOD);
        return LocalChannel.TABLES.subscribe(vertx.eventBus(), this::accept).completion();
    }

    /** Makes the clusters that the next {@link #watch} adds continue from this state. */
    public Future<Void> restore(Remembered state) {
        return OnContext.run(context, () -> {
            board.restore(state.resolved());
            restored = List.copyOf(state.clusters());
            return Future.succeededFuture();
        });
    }

    /** Returns the state from which new rules can continue, for those of the named clusters that are watched. */
    public Future<List<ClusterMemory>> snapshots(Set<String> names) {
        return OnContext.run(
                context,
                () -> Future.succeededFuture(names.stream()
                        .flatMap(name -> Stream.ofNullable(clusters.get(name)))
                        .map(cluster -> cluster.lifecycle().snapshot(clock.wall()))
                        .toList()));
    }

    /**
     * Tracks exactly these clusters. The incident of a renamed cluster continues, and that of a removed one closes. Call it before the
     * watchers drop a cluster, because their last verdicts look like a recovery.
     */
    public Future<Void> watch(Collection<WatchPlan> plans) {
        return OnContext.run(context, () -> track(plans, vertx.eventBus(), clock.wall()));
    }

    /** Replaces the maintenance windows. */
    public Future<Void> useWindows(List<Maintenance> next) {
        return OnContext.run(context, () -> {
            if (!windows.equals(next)) {
                windows = List.copyOf(next);
                clusters.values().forEach(cluster -> cluster.lifecycle().useWindows(windows));
            }
            LocalChannel.WINDOWS.publisher(vertx.eventBus()).accept(windows);
            return Future.succeededFuture();
        });
    }

    /** Returns when it last completed its work, or a batch of it, with no cluster whose evaluation fails. */
    public Instant workedAt() {
        return workedAt;
    }

    /** Returns for how many clusters this overloaded agent must page, because it has skipped their scrapes. */
    public int withheldPages() {
        return withheldPages;
    }

    private void accept(TableChange change) {
        TrackedCluster cluster = clusters.get(change.update().watched());
        if (cluster != null) {
            cluster.accept(change);
        }
    }

    private void tick() {
        Instant now = now();
        HealthReport report = readHealth();
        clusters.forEach((name, cluster) -> {
            if (cluster.lifecycle().isDue(now)) {
                cluster.accept(report);
                enqueue(name);
            }
        });
        withheldPages = (int) clusters.values().stream()
                .filter(cluster -> cluster.lifecycle().isPageWithheld(now))
                .count();
        if (queue.isEmpty()) {
            worked(now);
        }
        schedule();
    }

    /** Passes the report to the clusters whose health has changed. The others get it when they are due, as those that are not ready always are. */
    private HealthReport readHealth() {
        HealthReport report = health.get();
        if (lastReport != null) {
            for (String name : Aggregate.changedClusters(lastReport, report)) {
                Optional.ofNullable(clusters.get(name)).ifPresent(cluster -> cluster.accept(report));
            }
        }
        lastReport = report;
        return report;
    }

    private void worked(Instant now) {
        if (clusters.values().stream().noneMatch(TrackedCluster::isFailing)) {
            workedAt = now;
        }
    }

    /** Returns the time, after reporting a pause of this agent or a jump of its clock to the clusters. */
    private Instant now() {
        Instant now = clock.wall();
        Duration gap = lastRun == null ? Duration.ZERO : Duration.between(lastRun, now);
        lastRun = now;
        if (gap.isNegative() || gap.compareTo(MAX_GAP) > 0) {
            clusters.values().forEach(cluster -> cluster.lifecycle().skip(gap));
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
        scheduled = false;
        Instant now = now();
        HealthReport report = readHealth();
        for (String name : queue.stream().limit(BATCH_SIZE).toList()) {
            TrackedCluster cluster = clusters.get(name);
            if (cluster != null) {
                cluster.accept(report);
                barrier.forCluster(name)
                        .run(
                                TrackedCluster.TRACKING,
                                () -> Optional.ofNullable(cluster.evaluate(now)).ifPresent(this::publish));
            }
            queue.remove(name);
        }
        worked(now);
        schedule();
    }

    /** Updates the board first, so that subscribers find the incident there. */
    private void publish(Incident incident) {
        board.update(incident);
        publisher.accept(incident);
    }

    private Future<Void> track(Collection<WatchPlan> plans, EventBus bus, Instant now) {
        List<Future<?>> pending = new ArrayList<>();
        List<ClusterMemory> previous = new ArrayList<>(restored);
        restored = List.of();
        Map<String, TrackedCluster> removed = new HashMap<>(clusters);
        plans.forEach(plan -> removed.remove(plan.watched()));
        removed.forEach((name, cluster) -> {
            clusters.remove(name);
            previous.add(cluster.lifecycle().snapshot(now));
            pending.add(cluster.close());
        });
        List<WatchPlan> added = plans.stream()
                .filter(plan -> !clusters.containsKey(plan.watched()))
                .toList();
        added.forEach(plan -> pending.add(add(plan, bus).subscribed()));
        Map<String, String> successors = Successors.of(previous, added);
        for (ClusterMemory memory : previous) {
            String successor = successors.get(memory.watched());
            TrackedCluster old = removed.get(memory.watched());
            if (old == null && !memory.watched().equals(successor)) {
                journal.accept(memory.emptied());
            }
            Incident change;
            if (successor != null) {
                change = continueIn(Objects.requireNonNull(clusters.get(successor)), memory, now);
            } else if (old != null) {
                change = old.lifecycle().remove(now);
            } else {
                change = memory.open() == null
                        ? null
                        : new IncidentSummary(memory.open().closed(now), null).attached(barrier);
            }
            Optional.ofNullable(change).ifPresent(this::publish);
        }
        Set<String> sharing = WatchPlan.sharingUniverses(plans).stream()
                .map(WatchPlan::watched)
                .collect(Collectors.toSet());
        for (WatchPlan plan : plans) {
            Objects.requireNonNull(clusters.get(plan.watched())).configure(plan, sharing.contains(plan.watched()), now);
        }
        return Future.join(pending).mapEmpty();
    }

    private TrackedCluster add(WatchPlan plan, EventBus bus) {
        TrackedCluster cluster = new TrackedCluster(
                bus, plan, board, journal, barrier.forCluster(plan.watched()), () -> enqueue(plan.watched()));
        cluster.lifecycle().useWindows(windows);
        Optional.ofNullable(board.lastRecovery(plan.watched())).ifPresent(cluster.lifecycle()::restoreRecovery);
        clusters.put(plan.watched(), cluster);
        return cluster;
    }

    /** Returns the open incident, which the present subscribers do not know yet under this name. */
    private @Nullable Incident continueIn(TrackedCluster cluster, ClusterMemory memory, Instant now) {
        cluster.restore(memory, now);
        Incident open = cluster.lifecycle().open();
        if (open == null) {
            return null;
        }
        cluster.lifecycle().restoreDowntime(records.view(open, now), memory.at());
        return open.in(IncidentState.CHANGED);
    }
}
