package io.quorumwatch.fleet;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.Membership;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Deadlines;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this agent's part of the fleet. Each tick visits only the clusters that have changed, here or on another agent, or that wait for time
 * to pass. Public methods may be called from any thread.
 */
public final class FleetCoordinator extends VerticleBase {

    static final Duration INTERVAL = Duration.ofMillis(250);
    static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(15);

    private static final Logger logger = LoggerFactory.getLogger(FleetCoordinator.class);

    private final FleetTransport transport;
    private final int replicas;
    private final String version;
    private final LocalMonitor monitor;
    private final AgentClock clock;
    private final Replicator replicator;
    private final CheckpointTransfer checkpoints;
    private final WatchScheduler scheduler;
    private final JoinState join = new JoinState();
    private final ReportAge reportAge = new ReportAge();
    private final Map<String, SharedCluster> clusters = new ConcurrentHashMap<>();
    private final Set<String> toVisit = ConcurrentHashMap.newKeySet();
    private final SharedMap<ClusterStatus> statuses = new SharedMap<>();
    private final SortedMap<String, ClusterStatus> disputed = new TreeMap<>();
    private final Set<String> failing = new HashSet<>();
    private final Promise<Void> handedOver = Promise.promise();
    private Map<String, String> settings = Map.of();
    private Map<String, AgentStatus> agents = Map.of();

    /** The agents that have gone since the fleet was last complete. */
    private final Set<String> missing = new TreeSet<>();

    private @Nullable Long leavingSinceNanos;
    private volatile FleetSnapshot snapshot;

    public FleetCoordinator(
            FleetTransport transport,
            int replicas,
            String version,
            LocalMonitor monitor,
            CheckpointExchange exchange,
            AgentClock clock) {
        this.transport = transport;
        this.replicas = replicas;
        this.version = version;
        this.monitor = monitor;
        this.clock = clock;
        replicator = new Replicator(transport, clock, name -> cluster(name).markChanged());
        checkpoints = new CheckpointTransfer(transport, exchange, clock);
        scheduler = new WatchScheduler(monitor, checkpoints, clock);
        snapshot = new FleetSnapshot(
                FleetView.initial(transport.self(), replicas),
                Collections.emptySortedMap(),
                List.of(),
                clock.nanos(),
                false);
    }

    /** Call once before deployment, when the agent watches all configured clusters and has restored the journal. */
    public void resume(SharedConfig config, Collection<ClusterMemory> journal) {
        apply(config);
        journal.forEach(memory -> cluster(memory.watched()).restore(memory));
        config.clusters().keySet().forEach(name -> cluster(name).resumeWatch(clock.nanos()));
        scheduler.resume(config.clusters().keySet());
    }

    /** Sets {@code fleet.size}, or 0 if it is not configured. Call before deployment. */
    public void expect(int agents) {
        join.expect(agents);
    }

    @Override
    public Future<?> start() {
        return vertx.executeBlocking(Executors.callable(() -> WireFormat.prepare(Replicator.Update.class)))
                .onSuccess(prepared -> {
                    listen();
                    new PollLoop(Timers.of(vertx), clock, INTERVAL, this::tick).start(Duration.ZERO);
                });
    }

    @Override
    public Future<?> stop() {

        handedOver.tryComplete();
        return Future.succeededFuture();
    }

    /**
     * Must complete before a removed cluster is stopped locally, which would otherwise look like its recovery.
     *
     * @param renames the new name of each renamed cluster, by its old one
     */
    public Future<Void> configure(SharedConfig config, Map<String, String> renames) {
        return OnContext.run(context, () -> {
            renames.forEach(this::rename);
            apply(config);
            return Future.succeededFuture();
        });
    }

    /** Completes when other agents have taken over all that they can, or after a timeout. */
    public Future<Void> handOver() {
        return context == null || handedOver.future().isComplete()
                ? Future.succeededFuture()
                : OnContext.run(context, this::leave);
    }

    /** Must follow every change of a cluster's {@link Observation}, except one of scrape times and figures. */
    public void onLocalChange(String cluster) {
        SharedCluster shared = clusters.get(cluster);
        if (shared != null) {
            shared.markChanged();
        }
    }

    /** Follows a change of scrape times or figures, which is shared only when the last figures are old. */
    public void onLocalFigures(String cluster) {
        toVisit.add(cluster);
    }

    public FleetView view() {
        return snapshot.view();
    }

    /** Whether the incidents published on this agent are up to date. */
    public boolean mayNotify() {
        FleetSnapshot current = snapshot;
        return current.mayNotify() && !current.isExpired(clock.nanos());
    }

    /** Returns null if this agent does not notify for the cluster. */
    public @Nullable Deliveries deliveries(String cluster) {
        SharedCluster shared = clusters.get(cluster);
        return shared == null ? null : shared.deliveries();
    }

    /** Whether a live agent watches other servers under this cluster's name. May be called from any thread. */
    public boolean hasNamesakes(String cluster) {
        SharedCluster shared = clusters.get(cluster);
        return shared != null && shared.hasNamesakes();
    }

    FleetSnapshot snapshot() {
        return snapshot;
    }

    void listen() {
        replicator.listen();
        checkpoints.listen();
    }

    void apply(SharedConfig config) {
        settings = config.settings();
        Set<String> names = new HashSet<>(clusters.keySet());
        names.addAll(config.clusters().keySet());
        names.forEach(name -> cluster(name).configure(config.clusters().get(name)));
    }

    void rename(String from, String to) {
        cluster(to).inherit(cluster(from));
    }

    Future<Void> leave() {
        if (leavingSinceNanos == null) {
            leavingSinceNanos = clock.nanos();
        }
        return handedOver.future();
    }

    void tick() {
        long nanos = clock.nanos();
        Membership membership = transport.membership();
        // After a pause, all copies are outdated, however recently their messages were read.
        SortedMap<String, AgentStatus> live =
                replicator.retainLive(snapshot.isExpired(nanos) ? Set.of() : membership.agents());
        join.update(
                nanos - snapshot.nanos(),
                membership,
                live.values(),
                join.joining() && clusters.values().stream().anyMatch(SharedCluster::hasOpenIncident));
        if (snapshot.view().joining() && !join.joining()) {
            logJoined(live);
        }
        AgentStatus own = new AgentStatus(
                version, join.joining(), leavingSinceNanos != null, Set.copyOf(live.keySet()), settings);
        live.put(transport.self(), own);
        if (!live.keySet().equals(agents.keySet())) {
            logger.atInfo()
                    .addKeyValue("agents", String.join(",", live.keySet()))
                    .log("fleet_agents_changed");
        }
        missing.addAll(agents.keySet());
        missing.removeIf(name -> live.containsKey(name) || live.size() >= membership.expected());
        if (!live.equals(agents)) {
            agents = live;
            clusters.values().forEach(SharedCluster::markChanged);
        }
        checkReport(nanos);
        Instant now = clock.wall();
        for (String name : List.copyOf(toVisit)) {
            toVisit.remove(name);
            SharedCluster cluster = clusters.get(name);
            if (cluster != null) {
                update(name, cluster, now, nanos);
                scheduler.onUpdate(name, cluster.watch());
            }
        }
        snapshot = snapshot(membership, nanos);
        scheduler.apply(clusters);
        if (leavingSinceNanos != null) {
            completeHandover(nanos - leavingSinceNanos);
        }
        replicator.publish(own);
        checkpoints.copy(clusters);
    }

    private void completeHandover(long elapsedNanos) {
        if (join.joining() || clusters.values().stream().noneMatch(SharedCluster::awaitsHandover)) {
            handedOver.tryComplete();
        } else if (elapsedNanos >= HANDOVER_TIMEOUT.toNanos() && handedOver.tryComplete()) {
            Deadlines.logExpiry(HANDOVER_TIMEOUT, "hand over the clusters");
        }
    }

    /** Peers that are joining too share no incidents yet. */
    private static void logJoined(SortedMap<String, AgentStatus> peers) {
        List<String> sources = peers.entrySet().stream()
                .filter(peer -> !peer.getValue().joining())
                .map(Map.Entry::getKey)
                .toList();
        logger.atInfo().addKeyValue("state_from", String.join(",", sources)).log("fleet_joined");
    }

    private void checkReport(long nanos) {
        if (reportAge.update(monitor.reportedAt(), nanos - snapshot.nanos())) {
            clusters.values().forEach(SharedCluster::markChanged);
            if (reportAge.isStale()) {
                logger.atWarn()
                        .addKeyValue("reason", "the health aggregator has stalled")
                        .log("fleet_opinions_withdrawn");
            } else {
                logger.atInfo().log("fleet_opinions_restored");
            }
        }
    }

    /** A fault in one cluster must not stop the notifications of the others. */
    private void update(String name, SharedCluster cluster, Instant now, long nanos) {
        try {
            if (cluster.needsUpdate(nanos)) {
                replicator
                        .log()
                        .put(name, cluster.update(agents, replicator.entries(name), reportAge.isStale(), now, nanos));
                show(name, cluster.isRemoved() ? null : cluster.status());
                failing.remove(name);
            } else if (cluster.isExpired(nanos)) {
                clusters.remove(name);
                show(name, null);
                replicator.forget(name);
                cluster.close(now);
            }
            if (cluster.isWaiting()) {
                toVisit.add(name);
            }
        } catch (RuntimeException e) {
            // Withdrawing the entry makes the other agents take over.
            replicator.log().put(name, ClusterEntry.EMPTY);
            ClusterStatus old = statuses.entries().get(name);
            if (old != null) {
                show(name, new ClusterStatus(old.view(), null, old.critical(), old.differing()));
            }
            cluster.markChanged();
            if (failing.add(name)) {
                logger.atError().addKeyValue("cluster_id", name).setCause(e).log("fleet_update_failed");
            }
        }
    }

    private void show(String name, @Nullable ClusterStatus status) {
        if (status == null) {
            statuses.remove(name);
        } else {
            statuses.put(name, status);
        }
        disputed.compute(name, (key, before) -> status != null && status.isDisputed() ? status : null);
    }

    private FleetSnapshot snapshot(Membership membership, long nanos) {
        FleetView view = new FleetView(
                transport.self(),
                replicas,
                join.joining(),
                problem(membership),
                FleetSnapshot.agents(agents, settings, disputed.values(), replicator::age),
                statuses.snapshot().view(ClusterStatus::view));
        return new FleetSnapshot(
                view,
                statuses.snapshot().view(status -> status),
                List.copyOf(disputed.values()),
                nanos,
                !join.joining() && !snapshot.view().joining());
    }

    private @Nullable String problem(Membership membership) {
        String cause = membership.problem() == null ? replicator.error() : membership.problem();
        if (agents.size() >= membership.expected()) {
            return cause;
        }
        return (agents.size() == 1 ? "watching alone: " : "") + agents.size() + " of " + membership.expected()
                + " agents connected" + (missing.isEmpty() ? "" : "; missing: " + String.join(", ", missing))
                + (cause == null ? "" : "; " + cause);
    }

    private SharedCluster cluster(String name) {
        return clusters.computeIfAbsent(
                name,
                key -> new SharedCluster(
                        key, transport.self(), replicas, monitor, this::isContinued, () -> toVisit.add(key), clock));
    }

    private boolean isContinued(String incidentId) {
        return clusters.values().stream().anyMatch(cluster -> cluster.continues(incidentId));
    }
}
