package io.quorumwatch.runtime;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.history.History;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.incident.IncidentTracker;
import io.quorumwatch.incident.journal.Journal;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.Version;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.log.EventLog;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.maintenance.MaintenanceSchedule;
import io.quorumwatch.metrics.AnswerCollector;
import io.quorumwatch.metrics.DeliveryCollector;
import io.quorumwatch.metrics.MetricsBinder;
import io.quorumwatch.metrics.MetricsLedger;
import io.quorumwatch.notify.Notifier;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.watcher.SelfWatcher;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The verticles behind the watchers: the health aggregator, incidents, the journal, notifications, maintenance, metrics and the log. */
final class Outputs {

    private final @Nullable StateDirectory stateDirectory;
    private final WatchPlans plans;
    private final AgentClock clock;
    private final ErrorBarrier barrier;
    private final HealthSnapshot snapshot;

    /** This agent's own evaluation. In a fleet, {@link #snapshot} also has the results of the other agents. */
    private final HealthSnapshot localHealth;

    private final ClusterSnapshots clusterSnapshots = new ClusterSnapshots();
    private final IncidentBoard board = new IncidentBoard();
    private final History history = new History();
    private final HealthAggregator health;
    private final IncidentTracker incidents;
    private final SelfReport selfReport;
    private final Journal journal;
    private final MetricsBinder metrics;
    private final Notifier notifier;
    private final ActivitySync activity;
    private final EventLog log;
    private final MaintenanceManager maintenance;
    private final boolean inFleet;
    private final LocalIncidents localIncidents = new LocalIncidents();
    private final AwaitedClusters awaited = new AwaitedClusters();

    Outputs(
            AgentConfig config,
            @Nullable StateDirectory stateDirectory,
            WatchPlans plans,
            PrometheusMeterRegistry registry,
            SelfWatcher self,
            @Nullable FleetTransport transport,
            AgentClock clock) {
        this.stateDirectory = stateDirectory;
        this.plans = plans;
        this.clock = clock;
        barrier = new ErrorBarrier(clock::nanos);
        String id = config.agent().id();
        snapshot = new HealthSnapshot(clock.wall());
        health = new HealthAggregator(
                new AgentIdentity(id, Version.TEXT, clock.wall()), snapshot, clusterSnapshots, clock);
        metrics = new MetricsBinder(
                new MetricsLedger(Version.TEXT, id, clock.wall(), clusterSnapshots), List.of(), registry, clock);
        metrics.include(new AnswerCollector(new AnswerMetrics(clusterSnapshots, clock)::read));
        selfReport = new SelfReport(health, self, metrics);
        journal = new Journal(stateDirectory, id, selfReport, clock);
        inFleet = transport != null;
        localHealth = inFleet ? new HealthSnapshot(clock.wall()) : snapshot;
        incidents = new IncidentTracker(
                board, localHealth::report, inFleet ? localIncidents::update : journal::keep, clock);
        incidents.useBarrier(barrier);
        incidents.useRecords(history.records());
        if (inFleet) {
            incidents.redirect(localIncidents::update);
        }
        notifier = new Notifier(
                config,
                stateDirectory,
                new LocalHealth(snapshot, clusterSnapshots, incidents, awaited, selfReport, barrier, clock),
                selfReport,
                clock);
        metrics.include(new DeliveryCollector(selfReport::routes));
        notifier.useActivity(board.activity());
        activity = new ActivitySync(board.activity(), stateDirectory, transport, clock);
        maintenance = new MaintenanceManager(stateDirectory, transport, this::stateOf, this::useSchedule, clock);
        log = new EventLog(names(config));
    }

    private Future<Void> useSchedule(MaintenanceSchedule schedule) {
        selfReport.maintenanceProblems(schedule.problems());
        return incidents.useWindows(
                schedule.windows().stream().map(window -> window.scope()).toList());
    }

    private @Nullable ClusterState stateOf(String cluster) {
        ClusterSnapshot known = clusterSnapshots.cluster(cluster);
        return known == null ? null : known.state();
    }

    /** In the order in which they start. */
    List<Deployable> verticles() {
        return List.of(
                metrics,
                log,
                health,
                journal,
                activity,
                notifier,
                incidents,
                maintenance,
                new FaultWarmUp(clusterSnapshots, clock));
    }

    Future<Void> useReceivers(NotifySettings receivers) {
        return notifier.change(receivers);
    }

    /** Restores deliveries and incidents from the journal. */
    Future<Void> resume(AgentConfig config) {
        if (journal.isKept()) {
            selfReport.journalOpened();
        }
        awaited.noteOutages(journal.remembered());
        // A fleet keeps the incidents of awaited clusters itself.
        Remembered restored =
                inFleet ? journal.remembered() : awaited.holdBack(journal.remembered(), plans.of(config.clusters()));
        return notifier.resume(journal.remembered()).compose(resumed -> seed(restored));
    }

    /** Makes the clusters that are watched next continue from this state. */
    Future<Void> seed(Remembered state) {
        if (inFleet) {
            state.clusters().forEach(localIncidents::update);
        }
        return incidents.restore(state);
    }

    /** The state that was read from the journal. */
    Remembered remembered() {
        return journal.remembered();
    }

    /** The current state of these clusters, from which they continue after a change of their rules. */
    Future<Remembered> present(Set<String> names) {
        return incidents
                .snapshots(names)
                .map(clusters -> new Remembered(clock.wall(), clusters, List.of(), Untold.NOTHING));
    }

    Future<Void> watch(AgentConfig config) {
        List<WatchPlan> watched = plans.of(config.clusters());
        if (!inFleet) {
            notifier.watch(watched);
        }
        // Incidents come last, because health and metrics ignore those of clusters that they do not know yet.
        return Future.join(
                        health.watch(watched),
                        maintenance.configure(config),
                        metrics.watch(plans.forMetrics(watched)),
                        log.watch(names(config)))
                .compose(known -> incidents.watch(watched));
    }

    private static List<String> names(AgentConfig config) {
        return Stream.concat(config.clusters().stream().map(ClusterConfig::name), Stream.of(ClusterConfig.AGENT))
                .toList();
    }

    AwaitedClusters awaited() {
        return awaited;
    }

    ErrorBarrier barrier() {
        return barrier;
    }

    HealthSnapshot localHealth() {
        return localHealth;
    }

    LocalIncidents localIncidents() {
        return localIncidents;
    }

    ActivitySync activity() {
        return activity;
    }

    Notifier notifier() {
        return notifier;
    }

    MaintenanceManager maintenance() {
        return maintenance;
    }

    @Nullable
    StateDirectory stateDirectory() {
        return stateDirectory;
    }

    Journal journal() {
        return journal;
    }

    HealthSnapshot snapshot() {
        return snapshot;
    }

    ClusterSnapshots clusterSnapshots() {
        return clusterSnapshots;
    }

    History history() {
        return history;
    }

    IncidentBoard board() {
        return board;
    }

    HealthAggregator health() {
        return health;
    }

    SelfReport selfReport() {
        return selfReport;
    }

    MetricsBinder metrics() {
        return metrics;
    }
}
