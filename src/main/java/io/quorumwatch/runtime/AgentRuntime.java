package io.quorumwatch.runtime;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.backup.BackupTracker;
import io.quorumwatch.backup.BackupWatchers;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.WebConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.FleetTransports;
import io.quorumwatch.fleet.transport.SubscriberEndpoint;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PauseWatch;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.metrics.DetailCollector;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.raft.RaftReplyHandler;
import io.quorumwatch.source.discovery.DiscoveryFailure;
import io.quorumwatch.source.discovery.DiscoveryListener;
import io.quorumwatch.source.discovery.DiscoverySettings;
import io.quorumwatch.source.discovery.MemberDiscovery;
import io.quorumwatch.source.logs.LogTally;
import io.quorumwatch.subscriber.ClusterEndpoint;
import io.quorumwatch.watcher.Watchers;
import io.quorumwatch.watcher.registered.RegisteredRules;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.quorumwatch.watcher.registered.WatcherScheduler;
import io.quorumwatch.watcher.rule.ConcernWatcher;
import io.quorumwatch.web.AcknowledgeRoute;
import io.quorumwatch.web.BackupRoute;
import io.quorumwatch.web.HealthPort;
import io.quorumwatch.web.RouteSet;
import io.quorumwatch.web.WebFace;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of one agent, and the order in which they start and stop.
 *
 * <p>The HTTP server is first, so that probes see a live agent that is not ready yet. Then consumers start before producers, so that no
 * message is lost: the outputs, the watchers and the sources. They stop in reverse. Public methods may be called from any thread.
 */
public final class AgentRuntime {

    /** How long {@code /health} returns {@code shutting_down} before the port closes, so that load balancers notice. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Logger logger = LoggerFactory.getLogger("io.quorumwatch.Agent");

    private final AgentClock clock;
    private final Outputs outputs;
    private final Profiles profiles;
    private final Watchers watchers;
    private final WatcherRegistry registered;
    private final StateKeeper stateKeeper;
    private final BackupTracker backupTracker;
    private final BackupWatchers backups;
    private final AtomicBoolean replanQueued = new AtomicBoolean();
    private final SelfMonitor selfMonitor;
    private final HttpAssembly http;
    private final WebFace face;
    private final Sources sources;
    private final MemberDiscovery discovery;
    private final WebConfig web;
    private final String host;
    private final AgentConfig atStart;
    private final ActiveConfig active;
    private final ClusterChanges changes;
    private final OwnRaftMembers raftMembers = new OwnRaftMembers();
    private final VertxClaim claim = new VertxClaim();
    private final @Nullable FleetAssembly fleet;
    private final Deployments parts = new Deployments(this::vertx);
    private volatile @Nullable Context context;
    private Future<Void> started = Future.succeededFuture();
    private @Nullable Future<Void> stopped;
    private volatile boolean stopping;

    public AgentRuntime(
            AgentConfig config,
            PrometheusMeterRegistry registry,
            Profiles profiles,
            AgentClock clock,
            WebConfig web,
            List<RouteSet> routes) {
        this(config, registry, profiles, clock, web, routes, new WatcherRegistry());
    }

    /** Throws {@link IllegalArgumentException} if a watcher that is already {@code registered} does not fit the configuration. */
    public AgentRuntime(
            AgentConfig config,
            PrometheusMeterRegistry registry,
            Profiles profiles,
            AgentClock clock,
            WebConfig web,
            List<RouteSet> routes,
            WatcherRegistry registered) {
        this(
                config,
                registry,
                profiles,
                clock,
                web,
                routes,
                registered,
                config.fleet() == null ? null : FleetTransports.create(config.fleet(), clock));
    }

    /** The transport is null unless the configuration has a fleet. */
    public AgentRuntime(
            AgentConfig config,
            PrometheusMeterRegistry registry,
            Profiles profiles,
            AgentClock clock,
            WebConfig web,
            List<RouteSet> routes,
            WatcherRegistry registered,
            @Nullable FleetTransport transport) {
        Prerequisites.check(config, profiles, transport != null);
        this.clock = clock;
        this.profiles = profiles;
        this.registered = registered;
        Path statePath = config.agent().journalDirectory();
        StateDirectory state = statePath == null ? null : new StateDirectory(statePath);
        stateKeeper = new StateKeeper(state, clock);
        backupTracker = new BackupTracker(config, state, transport, clock);
        backups = new BackupWatchers(registered, backupTracker);
        configureWatchers(config);
        this.web = web;
        host = config.http().host();
        atStart = config.withClusters(List.of());
        // In a fleet, another agent may have a server.
        WatchPlans plans = new WatchPlans(profiles, registered, config.http().enabled() || transport != null);
        watchers = new Watchers(clock, ConcernRules.ALL, ConcernRules.universes(List.of()));
        outputs = new Outputs(config, state, plans, registry, watchers.self(), transport, clock);
        for (Deployable verticle : watchers.verticles()) {
            if (verticle instanceof ConcernWatcher watcher) {
                watcher.useBarrier(outputs.barrier());
                watcher.include(new RegisteredRules(registered));
            }
        }
        selfMonitor = new SelfMonitor(
                clock, this::logs, this::longestHandshakeWait, outputs.barrier(), outputs.health(), outputs.metrics());
        discovery = new MemberDiscovery(
                cluster -> MemberLists.terms(profiles, cluster),
                new DiscoveryResults(),
                DiscoverySettings.usual(),
                clock,
                state);
        sources = new Sources(profiles, state, () -> vertx().eventBus(), discovery.observing(selfMonitor), clock);
        outputs.metrics().include(new DetailCollector(sources.details()));
        active = new ActiveConfig(config, plans, outputs, watchers, sources, selfMonitor);
        changes = new ClusterChanges(config, this::changeClusters);
        outputs.health().configure(ClusterChanges.names(config), Set.of());
        fleet = transport == null
                ? null
                : new FleetAssembly(
                        transport, new WatchPlans(profiles, registered), outputs, sources, active, discovery, clock);
        List<RouteSet> more = new ArrayList<>(routes);
        more.add(new BackupRoute(outputs.maintenance(), backupTracker::report, clock));
        more.add(new AcknowledgeRoute(outputs.maintenance(), outputs.board(), outputs.activity()::flush, clock));
        http = new HttpAssembly(
                config, web, more, registered, outputs, sources, fleet == null ? null : fleet.sources(), clock);
        face = http.face();
    }

    private Duration longestHandshakeWait() {
        return sources.longestHandshakeWait();
    }

    /** Call before the start; see {@link io.quorumwatch.health.HealthAggregator#interceptBus}. */
    public AgentRuntime interceptBus() {
        outputs.health().interceptBus();
        return this;
    }

    /** Call before the start, with the handler of each of the configuration's own Raft groups. */
    public AgentRuntime withRaftHandlers(Map<String, RaftReplyHandler> handlers) {
        raftMembers.keep(handlers);
        return this;
    }

    /** Returns the options with which to deploy an agent that has no host, so that it awaits no {@linkplain #addCluster added} cluster. */
    public static DeploymentOptions standalone() {
        return AwaitedClusters.withoutHost();
    }

    /** Call on the context of the verticle that owns the parts. */
    public Future<Void> start(Context owner) {
        if (stopping || (context != null && !started.failed())) {
            return Future.failedFuture(
                    new IllegalStateException("an agent can be deployed only once; create a new one"));
        }
        context = owner;
        BusCodec.registerAll(vertx().eventBus());
        registered.onChange(this::requestReplan);
        outputs.awaited().begin(owner);
        Future<Void> steps = Future.succeededFuture();
        for (StartStep step : startSteps()) {
            steps = steps.compose(done -> run(step));
        }
        started = steps.onSuccess(done -> parts.detachFrom(owner))
                .onSuccess(done -> outputs.awaited().scheduleEnd(Timers.of(vertx()), clock, this::requestReplan))
                .onSuccess(done -> logger.atInfo()
                        .addKeyValue("listen", listen())
                        .addKeyValue("clusters", active.clusters())
                        .log("agent_started"))
                .recover(this::notStarted);
        return started;
    }

    private List<StartStep> startSteps() {
        return List.of(
                new StartStep("event-bus", this::claimEventBus),
                new StartStep("http", this::startHttp),
                new StartStep("state", this::startState),
                new StartStep("outputs", this::startOutputs),
                new StartStep("discovery", this::startDiscovery),
                new StartStep("watchers", this::startWatchers),
                new StartStep("scrapes", this::startScrapes),
                new StartStep("api", () -> parts.startTogether(http.services())),
                new StartStep("fleet", () -> fleet == null ? Future.succeededFuture() : fleet.start(context(), parts)),
                new StartStep("endpoints", this::openEndpoints));
    }

    private Future<Void> run(StartStep step) {
        return Future.succeededFuture().compose(now -> step.action().get()).onFailure(failure -> {
            if (!stopping) {
                logger.atError()
                        .addKeyValue("step", step.name())
                        .addKeyValue("error", failure.toString())
                        .log("agent_start_failed");
            }
        });
    }

    private Future<Void> claimEventBus() {
        return claim.acquire(vertx()).compose(claimed -> raftMembers.start(vertx().eventBus(), active.requested()));
    }

    private Future<Void> startHttp() {
        return parts.start(atStart.http().enabled() ? face : http.hosted())
                .compose(done -> parts.startTogether(http.healthPort()));
    }

    private Future<Void> startState() {
        return parts.startInOrder(List.of(stateKeeper, http.recorder(), backupTracker));
    }

    /** The outputs resume from the stored state before any new verdict can reach them. */
    private Future<Void> startOutputs() {
        return parts.start(new SubscriberEndpoint(atStart, this::health))
                .compose(done -> parts.startInOrder(outputs.verticles()))
                .compose(done -> outputs.resume(active.requested()));
    }

    private Future<Void> startDiscovery() {
        return parts.start(discovery)
                .compose(done -> discovery.watch(active.requested()))
                .compose(active::expect);
    }

    /** The watchers of the clusters, and those of the agent itself. */
    private Future<Void> startWatchers() {
        return parts.startTogether(watchers.verticles())
                .compose(done -> parts.start(selfMonitor))
                .compose(done -> stateKeeper.reportTo(outputs.selfReport()))
                .compose(done -> parts.start(
                        new PauseWatch(clock, doubt -> vertx().eventBus().publish(Addresses.DOUBT, doubt))));
    }

    /** The host's own watchers come last, because they read what the scrapes have found. */
    private Future<Void> startScrapes() {
        return parts.startInOrder(sources.verticles())
                .compose(done -> active.begin(outputs.remembered()))
                .compose(done -> parts.start(
                        new WatcherScheduler(registered, outputs.clusterSnapshots(), outputs.barrier(), clock)));
    }

    /** Subscribers and the guard get answers only when every part runs. */
    private Future<Void> openEndpoints() {
        return parts.start(new ClusterEndpoint(this::health, this::openIncidents, http.hosted()::members))
                .compose(done -> parts.startTogether(http.guard()))
                .compose(done -> ifServing(face::prepare));
    }

    /** Vert.x undeploys all children of a verticle that fails to start at once, so a stop in progress must finish first. */
    private Future<Void> notStarted(Throwable failure) {
        return parts.stopped().andThen(done -> claim.release(vertx())).compose(done -> Future.failedFuture(failure));
    }

    /** Whether the start has begun. */
    public boolean isStarted() {
        return context != null;
    }

    public WatcherRegistry registeredWatchers() {
        return registered;
    }

    private void configureWatchers(AgentConfig config) {
        backups.retain(config);
        registered.configure(config.clusters().stream()
                .collect(Collectors.toMap(
                        ClusterConfig::name,
                        cluster -> profiles.profile(cluster).catalogue())));
        backups.register(config);
    }

    /** Changes that come together are applied as one. */
    private void requestReplan() {
        if (!stopping && !replanQueued.getAndSet(true)) {
            context().runOnContext(now -> started.onComplete(begun -> replan(), notStarted -> {}));
        }
    }

    private void replan() {
        replanQueued.set(false);
        if (!stopping) {
            Future.join(active.replan(), fleet == null ? Future.succeededFuture() : fleet.replan())
                    .onFailure(failure -> logger.error("watchers_change_failed", failure));
        }
    }

    public String listen() {
        if (!atStart.http().enabled()) {
            return "none";
        }
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + face.actualPort();
    }

    public String healthListen() {
        return http.healthPort().stream()
                .map(port -> port.actualAddress().toString())
                .findAny()
                .orElse("none");
    }

    public HealthReport health() {
        return outputs.snapshot().report();
    }

    private LogTally.Sum logs() {
        return sources.logs();
    }

    public List<Incident> openIncidents() {
        return outputs.board().picture().open();
    }

    /** Forgets resolved incidents, outages and log positions, for the demo's reset. Call on a worker, while no cluster is configured. */
    public void clearHistory() {
        outputs.board().clearResolved();
        http.recorder().clear();
        sources.clearLogCursors();
    }

    /** Returns a member's serving state, or null if there is no such member. */
    @Nullable
    Map<String, Object> serving(String cluster, String member) {
        return http.hosted().serving(cluster, member);
    }

    public Router router() {
        return http.hosted().router(vertx(), this::isStopping);
    }

    boolean isStopping() {
        return stopping;
    }

    /** Waits for the start. Without {@code nextWeb}, the users and the certificate stay as they are. */
    public Future<Void> reload(AgentConfig next, @Nullable WebConfig nextWeb) {
        return OnContext.run(
                context(),
                () -> started.andThen(begun -> Prerequisites.check(next, profiles, fleet != null))
                        .compose(begun -> changes.reload(() -> applyReload(next, nextWeb)))
                        .onSuccess(scraped -> {
                            outputs.selfReport().reloaded(null);
                            logger.atInfo()
                                    .addKeyValue("clusters", next.clusters().size())
                                    .log("config_reloaded");
                        }));
    }

    private Future<Void> applyReload(AgentConfig next, @Nullable WebConfig nextWeb) {
        raftMembers.checkReload(next);
        return ifServing(() -> nextWeb == null ? Future.succeededFuture() : face.change(nextWeb))
                .compose(changed -> {
                    logRestartKeys(next, nextWeb);
                    AgentConfig all = changes.addTo(next);
                    return prepare(all).compose(prepared -> {
                        changes.configure(raftMembers.withoutRemoved(next));
                        return apply(all, () -> outputs.useReceivers(next.notification()));
                    });
                });
    }

    /** Watches one more cluster. {@code loader} runs on a worker thread. Only a Raft group of the host has a handler. */
    public Future<Void> addCluster(Callable<ClusterConfig> loader, @Nullable RaftReplyHandler handler) {
        return inCallOrder(
                () -> {
                    ClusterConfig cluster = loader.call();
                    Prerequisites.check(atStart.withClusters(List.of(cluster)), profiles, fleet != null);
                    return cluster;
                },
                cluster -> {
                    changes.checkAddition(cluster.name());
                    if (handler != null) {
                        raftMembers.serve(vertx().eventBus(), cluster.name(), handler);
                    }
                    return changes.add(cluster);
                });
    }

    /** Stops watching an added cluster or a Raft group of the host, and removes its watchers. */
    public Future<Void> removeCluster(String name) {
        return inCallOrder(() -> name, cluster -> {
            changes.checkRemoval(cluster);
            if (changes.has(cluster)) {
                registered.removeAll(cluster);
            }
            return raftMembers.remove(cluster, changes.remove(cluster));
        });
    }

    /** Every change passes through the context's ordered worker queue, so that a removal cannot overtake the validation of an addition. */
    private <T> Future<Void> inCallOrder(Callable<T> validation, Function<T, Future<Void>> change) {
        if (stopping) {
            return Future.failedFuture(hasStopped());
        }
        return OnContext.run(
                context(),
                () -> context()
                        .executeBlocking(validation, true)
                        .compose(valid -> started.compose(
                                begun -> stopping ? Future.failedFuture(hasStopped()) : change.apply(valid))));
    }

    private static IllegalStateException hasStopped() {
        return new IllegalStateException("the agent has stopped");
    }

    private Future<Void> changeClusters(AgentConfig next) {
        return prepare(next).compose(prepared -> apply(next, Future::succeededFuture));
    }

    private Future<?> prepare(AgentConfig next) {
        return http.reload(next).compose(reloaded -> backupTracker.configure(next));
    }

    /** The receivers change before the clusters do. */
    private Future<Void> apply(AgentConfig next, Supplier<Future<Void>> changeReceivers) {
        configureWatchers(next);
        outputs.health().configure(ClusterChanges.names(next), outputs.awaited().inOutage());
        if (fleet != null) {
            return changeReceivers.get().compose(changed -> fleet.reload(next));
        }
        active.request(next);
        return changeReceivers
                .get()
                .compose(changed -> discovery.watch(next))
                .compose(found -> active.isRequested(next) ? active.apply(found) : active.applied());
    }

    private void logRestartKeys(AgentConfig next, @Nullable WebConfig nextWeb) {
        List<String> keys = new ArrayList<>(atStart.needingRestart(next));
        if (nextWeb != null && (web.tls() == null) != (nextWeb.tls() == null)) {
            keys.add("http.web-config-file");
        }
        keys.forEach(key -> logger.atWarn().addKeyValue("key", key).log("setting_needs_restart"));
    }

    private final class DiscoveryResults implements DiscoveryListener {

        @Override
        public void found(AgentConfig requested, AgentConfig found) {
            // A change during the start would begin without the restored state.
            context().runOnContext(now -> started.onComplete(begun -> applyFound(requested, found), notStarted -> {}));
        }

        private void applyFound(AgentConfig requested, AgentConfig found) {
            // Results for a replaced configuration are dropped: discovery reports them again for the new one.
            if (active.isRequested(requested) && !stopping) {
                active.apply(found)
                        .onSuccess(done -> logger.atInfo()
                                .addKeyValue("members", found.memberCount())
                                .log("members_changed"))
                        .onFailure(failure -> logger.error("members_change_failed", failure));
            }
        }

        @Override
        public void noted(int standing, Map<DiscoveryFailure, Long> counted) {
            if (selfMonitor.reportsDiscovery()
                    || active.requested().clusters().stream().anyMatch(cluster -> cluster.discover() != null)) {
                selfMonitor.noteDiscovery(standing, counted);
            }
        }
    }

    public void refuseReload(String why) {
        context().runOnContext(now -> outputs.selfReport().reloaded(why));
        logger.atError().addKeyValue("error", why).log("config_reload_failed");
    }

    /** Reports {@code shutting_down} and hands clusters over, then stops the parts. A start in progress fails. Idempotent. */
    public Future<Void> stop() {
        if (context == null) {
            return Future.succeededFuture();
        }
        return OnContext.run(context(), () -> {
            if (stopped == null) {
                stopped = stopInOrder();
            }
            return stopped;
        });
    }

    private Future<Void> stopInOrder() {
        stopping = true;
        logger.atInfo().log("agent_stopping");
        http.healthPort().forEach(HealthPort::beginShutdown);
        return face.beginShutdown()
                .compose(announced -> Future.join(grace(), fleet == null ? Future.succeededFuture() : fleet.handOver()))
                .transform(handedOver -> parts.stop())
                .eventually(() -> started)
                .andThen(done -> {
                    outputs.snapshot().outdate(health());
                    claim.release(vertx());
                    logger.atInfo().log("agent_stopped");
                });
    }

    private Context context() {
        return Objects.requireNonNull(context, "the agent has not been deployed yet");
    }

    private Vertx vertx() {
        return context().owner();
    }

    private Future<Void> ifServing(Supplier<Future<Void>> step) {
        return atStart.http().enabled() ? step.get() : Future.succeededFuture();
    }

    private Future<Void> grace() {
        boolean isProbed = atStart.http().enabled() || !http.healthPort().isEmpty();
        return isProbed ? Alarm.after(Timers.of(vertx()), clock, GRACE) : Future.succeededFuture();
    }
}
