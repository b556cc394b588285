package io.quorumwatch;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.catalogue.Condition;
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
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.incident.IncidentTracker;
import io.quorumwatch.incident.journal.Journal;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.internal.Version;
import io.quorumwatch.log.EventLog;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.metrics.MetricsBinder;
import io.quorumwatch.metrics.MetricsLedger;
import io.quorumwatch.notify.Notifier;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.watcher.SelfWatcher;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The verticles behind the watchers: the health aggregator, incidents, the journal, notifications, maintenance, metrics and the log. */
final class Subscribers {

    private final WatchPlans plans;
    private final AgentClock clock;
    private final HealthSnapshot snapshot;

    /** This agent's own evaluation. In a fleet, {@link #snapshot} also has the results of the other agents. */
    private final HealthSnapshot localHealth;

    private final ClusterSnapshots clusterSnapshots = new ClusterSnapshots();
    private final IncidentBoard board = new IncidentBoard();
    private final HealthAggregator health;
    private final IncidentTracker incidents;
    private final JournalNews journalNews;
    private final ReloadNews reloads;
    private final OwnPart memberLimit;
    private final Journal journal;
    private final MetricsBinder metrics;
    private final Notifier notifier;
    private final EventLog log;
    private final MaintenanceManager maintenance;
    private final boolean inFleet;
    private final LocalIncidents localIncidents = new LocalIncidents();

    /** @param self the judge of the agent itself */
    public Subscribers(
            AgentConfig config,
            WatchPlans plans,
            PrometheusMeterRegistry registry,
            SelfWatcher self,
            @Nullable FleetTransport transport,
            AgentClock clock) {
        this.plans = plans;
        this.clock = clock;
        String id = config.agent().id();
        snapshot = new HealthSnapshot(clock.wall());
        health = new HealthAggregator(
                new AgentIdentity(id, Version.TEXT, clock.wall()), snapshot, clusterSnapshots, clock);
        metrics = new MetricsBinder(
                new MetricsLedger(Version.TEXT, id, clock.wall(), clusterSnapshots), List.of(), registry, clock);
        OwnPart storage = new OwnPart("journal", Condition.JOURNAL_UNWRITABLE, health, self);
        journalNews = new JournalNews(metrics, storage);
        journal = new Journal(config.agent().journalDirectory(), id, journalNews, clock);
        reloads = new ReloadNews(metrics, new OwnPart("config", Condition.CONFIG_RELOAD_FAILED, health, self));
        memberLimit = new OwnPart("members", Condition.MEMBER_LIMIT_EXCEEDED, health, self);
        inFleet = transport != null;
        localHealth = inFleet ? new HealthSnapshot(clock.wall()) : snapshot;
        incidents = new IncidentTracker(
                board, localHealth::report, inFleet ? localIncidents::update : journal::keep, clock);
        if (inFleet) {
            incidents.redirect(localIncidents::update);
        }
        notifier = new Notifier(
                config,
                new LocalHealth(snapshot, clusterSnapshots, incidents, storage, clock),
                new NotifierNews(metrics, new OwnPart("notify", Condition.NOTIFIER_FAILING, health, self), storage),
                clock);
        maintenance = new MaintenanceManager(
                config.agent().journalDirectory(),
                transport,
                this::stateOf,
                new MaintenanceListener(incidents, health),
                clock);
        log = new EventLog(names(config));
    }

    private @Nullable ClusterState stateOf(String cluster) {
        ClusterSnapshot known = clusterSnapshots.cluster(cluster);
        return known == null ? null : known.state();
    }

    /** In the order in which they start. */
    public List<Deployable> verticles() {
        return List.of(metrics, log, health, journal, notifier, incidents, maintenance);
    }

    /** Tells these of incidents from now on. */
    public Future<Void> tell(NotifySettings receivers) {
        return notifier.change(receivers);
    }

    /** Goes on where an agent before this one stopped, when clusters are watched. */
    public Future<Void> resume() {
        if (journal.isKept()) {
            journalNews.begin();
        }
        return notifier.resume(journal.remembered()).compose(resumed -> seed(journal.remembered()));
    }

    /** Makes the clusters that are watched next continue from this state. */
    Future<Void> seed(Remembered state) {
        if (inFleet) {
            state.clusters().forEach(localIncidents::update);
        }
        return incidents.restore(state);
    }

    /** What that agent has left. */
    public Remembered remembered() {
        return journal.remembered();
    }

    /** What is known of the present clusters, for those who judge them by other rules from now on. */
    Future<Remembered> present(Set<String> names) {
        return incidents
                .snapshots(names)
                .map(clusters -> new Remembered(clock.wall(), clusters, List.of(), Untold.NOTHING));
    }

    /** Listens to these clusters from now on. */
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

    HealthSnapshot localHealth() {
        return localHealth;
    }

    LocalIncidents localIncidents() {
        return localIncidents;
    }

    Notifier notifier() {
        return notifier;
    }

    MaintenanceManager maintenance() {
        return maintenance;
    }

    Journal journal() {
        return journal;
    }

    OwnPart memberLimit() {
        return memberLimit;
    }

    public HealthSnapshot snapshot() {
        return snapshot;
    }

    public ClusterSnapshots clusterSnapshots() {
        return clusterSnapshots;
    }

    public IncidentBoard board() {
        return board;
    }

    public HealthAggregator health() {
        return health;
    }

    /** Whom to tell how a reload went, on the agent's context. */
    public ReloadNews reloads() {
        return reloads;
    }

    public MetricsBinder metrics() {
        return metrics;
    }
}
