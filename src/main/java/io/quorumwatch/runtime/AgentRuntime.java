package io.quorumwatch.runtime;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.FleetTransports;
import io.quorumwatch.fleet.transport.SubscriberEndpoint;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PauseWatch;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.raft.RaftReplyHandler;
import io.quorumwatch.subscriber.ClusterEndpoint;
import io.quorumwatch.watcher.registered.DeployedWatchers;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.quorumwatch.watcher.registered.WatcherScheduler;
import io.quorumwatch.web.HealthPort;
import io.quorumwatch.web.ProbeSource;
import io.quorumwatch.web.RouteSet;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the parts of one agent, in order.
 *
 * <p>The HTTP server is first, so that probes see a live agent that is not ready yet. Then consumers start before producers, so that no
 * message is lost: the outputs, the watchers and the sources. They stop in reverse. Public methods may be called from any thread.
 */
public final class AgentRuntime {

    /** How long {@code /health} returns {@code shutting_down} before the port closes, so that load balancers notice. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Logger logger = LoggerFactory.getLogger("io.quorumwatch.Agent");

    private final Lifecycle lifecycle = new Lifecycle();
    private final AgentParts parts;
    private final Reconfiguration reconfiguration;
    private final VertxClaim claim = new VertxClaim();
    private final Deployments deployments = new Deployments(lifecycle::vertx);
    private @Nullable Future<Void> stopped;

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
        parts = new AgentParts(config, registry, profiles, clock, web, routes, registered, transport, lifecycle);
        reconfiguration = new Reconfiguration(config, web, parts, lifecycle);
    }

    /** Call before the start; see {@link io.quorumwatch.health.HealthAggregator#interceptBus}. */
    public AgentRuntime interceptBus() {
        parts.outputs.health().interceptBus();
        return this;
    }

    /** Call before the start, with the handler of each of the configuration's own Raft groups. */
    public AgentRuntime withRaftHandlers(Map<String, RaftReplyHandler> handlers) {
        parts.raftMembers.keep(handlers);
        return this;
    }

    /** Returns the options with which to deploy an agent that has no host, so that it awaits no {@linkplain Reconfiguration#addCluster added} cluster. */
    public static DeploymentOptions standalone() {
        return AwaitedClusters.withoutHost();
    }

    /** Call on the context of the verticle that owns the parts. */
    public Future<Void> start(Context owner) {
        return lifecycle.start(owner, () -> startInOrder(owner));
    }

    private Future<Void> startInOrder(Context owner) {
        BusCodec.registerAll(lifecycle.vertx().eventBus());
        parts.registered.onChange(reconfiguration::requestReplan);
        parts.outputs.awaited().begin(owner);
        Future<Void> steps = Future.succeededFuture();
        for (StartStep step : startSteps()) {
            steps = steps.compose(done -> run(step));
        }
        return steps.onSuccess(done -> deployments.detachFrom(owner))
                .onSuccess(done -> parts.outputs
                        .awaited()
                        .scheduleEnd(Timers.of(lifecycle.vertx()), parts.clock, reconfiguration::requestReplan))
                .onSuccess(done -> logger.atInfo()
                        .addKeyValue("listen", listen())
                        .addKeyValue("clusters", parts.active.clusters())
                        .log("agent_started"))
                .recover(this::notStarted);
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
                new StartStep("api", () -> deployments.startTogether(parts.http.services())),
                new StartStep(
                        "fleet",
                        () -> parts.fleet == null
                                ? Future.succeededFuture()
                                : parts.fleet.start(lifecycle.context(), deployments)),
                new StartStep("endpoints", this::openEndpoints));
    }

    private Future<Void> run(StartStep step) {
        return Future.succeededFuture().compose(now -> step.action().get()).onFailure(failure -> {
            if (!lifecycle.isStopping()) {
                logger.atError()
                        .addKeyValue("step", step.name())
                        .addKeyValue("error", failure.toString())
                        .log("agent_start_failed");
            }
        });
    }

    private Future<Void> claimEventBus() {
        return claim.acquire(lifecycle.vertx())
                .onSuccess(claimed -> DeployedWatchers.of(lifecycle.vertx()).attach(parts.registered))
                .compose(claimed -> parts.raftMembers.start(lifecycle.vertx().eventBus(), parts.active.requested()));
    }

    private Future<Void> startHttp() {
        return deployments
                .start(parts.atStart.http().enabled() ? parts.http.face() : parts.http.hosted())
                .compose(done -> deployments.startTogether(parts.http.healthPort()));
    }

    private Future<Void> startState() {
        return deployments.startInOrder(List.of(parts.stateKeeper, parts.http.recorder(), parts.backupTracker));
    }

    /** The outputs resume from the stored state before any new verdict can reach them. */
    private Future<Void> startOutputs() {
        return deployments
                .start(new SubscriberEndpoint(parts.atStart, this::health))
                .compose(done -> deployments.startInOrder(parts.outputs.verticles()))
                .compose(done -> parts.outputs.resume(parts.active.requested()));
    }

    private Future<Void> startDiscovery() {
        return deployments
                .start(parts.discovery)
                .compose(done -> parts.discovery.watch(parts.active.requested()))
                .compose(parts.active::expect);
    }

    /** The watchers of the clusters, and those of the agent itself. */
    private Future<Void> startWatchers() {
        return deployments
                .startTogether(parts.watchers.verticles())
                .compose(done -> deployments.start(parts.selfMonitor))
                .compose(done -> parts.stateKeeper.reportTo(parts.outputs.selfReport()))
                .compose(done -> deployments.start(new PauseWatch(
                        parts.clock, doubt -> lifecycle.vertx().eventBus().publish(Addresses.DOUBT, doubt))));
    }

    /** The host's own watchers come last, because they read what the scrapes have found. */
    private Future<Void> startScrapes() {
        return deployments
                .startInOrder(parts.sources.verticles())
                .andThen(done -> reconfiguration.forgetUnconfigured())
                .compose(done -> parts.active.begin(parts.outputs.remembered()))
                .compose(done -> deployments.start(new WatcherScheduler(
                        parts.registered, parts.outputs.clusterSnapshots(), parts.outputs.barrier(), parts.clock)));
    }

    /** Subscribers and the guard get answers only when every part runs. */
    private Future<Void> openEndpoints() {
        return deployments
                .start(new ClusterEndpoint(this::health, this::openIncidents, parts.http.hosted()::members))
                .compose(done -> deployments.startTogether(parts.http.guard()))
                .compose(done -> ifServing(parts.http.face()::prepare));
    }

    /** Vert.x undeploys all children of a verticle that fails to start at once, so a stop in progress must finish first. */
    private Future<Void> notStarted(Throwable failure) {
        return deployments.stopped().andThen(done -> releaseVertx()).compose(done -> Future.failedFuture(failure));
    }

    private void releaseVertx() {
        DeployedWatchers.of(lifecycle.vertx()).detach(parts.registered);
        claim.release(lifecycle.vertx());
    }

    /** Whether the start has begun. */
    public boolean isStarted() {
        return lifecycle.hasBegun();
    }

    public Reconfiguration reconfiguration() {
        return reconfiguration;
    }

    public WatcherRegistry registeredWatchers() {
        return parts.registered;
    }

    public String listen() {
        if (!parts.atStart.http().enabled()) {
            return "none";
        }
        String host = parts.atStart.http().host();
        return (host.contains(":") ? "[" + host + "]" : host) + ":"
                + parts.http.face().actualPort();
    }

    public String healthListen() {
        return parts.http.healthPort().stream()
                .map(port -> port.actualAddress().toString())
                .findAny()
                .orElse("none");
    }

    public HealthReport health() {
        return parts.outputs.snapshot().report();
    }

    public List<Incident> openIncidents() {
        return parts.outputs.board().picture().open();
    }

    /** Forgets resolved incidents, outages and log positions, for the demo's reset. Call on a worker, while no cluster is configured. */
    public void clearHistory() {
        parts.outputs.board().clearResolved();
        parts.http.recorder().clear();
        parts.sources.clearLogCursors();
    }

    /** Returns a member's serving state, or null if there is no such member. */
    @Nullable
    Map<String, Object> serving(String cluster, String member) {
        return parts.http.hosted().serving(cluster, member);
    }

    public Router router() {
        return parts.http.hosted().router(lifecycle.vertx(), this::isStopping);
    }

    public ProbeSource probes() {
        return isStopping() ? ProbeSource.STOPPED : parts.http.hosted().probes();
    }

    boolean isStopping() {
        return lifecycle.isStopping();
    }

    /** Reports {@code shutting_down} and hands clusters over, then stops the parts. A start in progress fails. Idempotent. */
    public Future<Void> stop() {
        if (!lifecycle.hasBegun()) {
            return Future.succeededFuture();
        }
        return OnContext.run(lifecycle.context(), () -> {
            if (stopped == null) {
                stopped = stopInOrder();
            }
            return stopped;
        });
    }

    private Future<Void> stopInOrder() {
        lifecycle.beginStop();
        logger.atInfo().log("agent_stopping");
        parts.http.healthPort().forEach(HealthPort::beginShutdown);
        return parts.http
                .face()
                .beginShutdown()
                .compose(announced ->
                        Future.join(grace(), parts.fleet == null ? Future.succeededFuture() : parts.fleet.handOver()))
                .transform(handedOver -> deployments.stop())
                .eventually(lifecycle::started)
                .andThen(done -> {
                    parts.outputs.snapshot().outdate(health());
                    releaseVertx();
                    logger.atInfo().log("agent_stopped");
                });
    }

    private Future<Void> ifServing(Supplier<Future<Void>> step) {
        return parts.atStart.http().enabled() ? step.get() : Future.succeededFuture();
    }

    private Future<Void> grace() {
        boolean isProbed =
                parts.atStart.http().enabled() || !parts.http.healthPort().isEmpty();
        return isProbed ? Alarm.after(Timers.of(lifecycle.vertx()), parts.clock, GRACE) : Future.succeededFuture();
    }
}
