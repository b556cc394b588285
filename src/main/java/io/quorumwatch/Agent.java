package io.quorumwatch;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.WebConfig;
import io.quorumwatch.face.web.Routes;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.FleetTransports;
import io.quorumwatch.fleet.transport.SubscriberEndpoint;
import io.quorumwatch.metrics.DetailCollector;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.discovery.DiscoveryFailure;
import io.quorumwatch.source.discovery.DiscoveryListener;
import io.quorumwatch.source.discovery.DiscoverySettings;
import io.quorumwatch.source.discovery.MemberDiscovery;
import io.quorumwatch.source.discovery.MemberTerms;
import io.quorumwatch.source.logs.LogTally;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.OnContext;
import io.quorumwatch.time.PauseWatch;
import io.quorumwatch.time.SystemClock;
import io.quorumwatch.time.Timers;
import io.quorumwatch.watcher.Watchers;
import io.quorumwatch.web.WebFace;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The whole agent as one verticle: deploy it, and it watches, judges and serves until it is undeployed.
 *
 * <p>This is the one place where the order of start and stop is written down. Consumers start before producers, so that nothing is
 * said to nobody: the outputs and the health aggregator first, then the watchers, then the log followers and the scraper. They stop in reverse. The HTTP
 * server is the very first, so that probes learn at once that the agent lives, and is not ready yet; the paths that no probe asks for are
 * made ready last.
 */
public final class Agent extends VerticleBase {

    /** How long {@code /health} says {@code shutting_down} before the port is closed, for probers and load balancers to see it. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Logger logger = LoggerFactory.getLogger(Agent.class);

    private final AgentClock clock;
    private final Subscribers subscribers;
    private final Watchers watchers;
    private final AgentPulse pulse;
    private final HttpAssembly http;
    private final WebFace face;
    private final Sources sources;
    private final MemberDiscovery discovery;
    private final WebConfig web;
    private final String host;
    private final AgentConfig atStart;
    private final ConfigInForce inForce;
    private final @Nullable FleetAssembly fleet;
    private final Deployments parts = new Deployments(() -> vertx);
    private Future<Void> started = Future.succeededFuture();
    private boolean stopping;

    /**
     * An agent whose HTTP server has neither TLS nor authentication; {@link Agents} also applies {@code http.web-config-file}.
     * It registers its message codecs with the event bus it is deployed on.
     *
     * @param config what to watch
     * @param registry receives the agent's metrics and is served on {@code /metrics}, see {@link io.quorumwatch.face.metrics.VertxMetrics}
     */
    public Agent(AgentConfig config, PrometheusMeterRegistry registry) {
        this(config, registry, Profiles.load(), new SystemClock(), WebConfig.OPEN, List.of());
    }

    /**
     * An agent with parts of somebody else's.
     *
     * @param profiles the kinds of systems it knows
     * @param clock its time
     * @param web TLS and users of its HTTP server
     * @param routes mount further routes beside its own
     */
    public Agent(
            AgentConfig config,
            PrometheusMeterRegistry registry,
            Profiles profiles,
            AgentClock clock,
            WebConfig web,
            List<Routes> routes) {
        this(
                config,
                registry,
                profiles,
                clock,
                web,
                routes,
                config.fleet() == null ? null : FleetTransports.create(config.fleet(), clock));
    }

    /** The transport is null unless the configuration has a fleet. */
    Agent(
            AgentConfig config,
            PrometheusMeterRegistry registry,
            Profiles profiles,
            AgentClock clock,
            WebConfig web,
            List<Routes> routes,
            @Nullable FleetTransport transport) {
        this.clock = clock;
        this.web = web;
        host = config.http().host();
        atStart = config.withClusters(List.of());
        WatchPlans plans = new WatchPlans(profiles);
        watchers = new Watchers(clock);
        subscribers = new Subscribers(config, plans, registry, watchers.self(), transport, clock);
        pulse = new AgentPulse(clock, this::logs, subscribers.health(), subscribers.metrics());
        sources = new Sources(profiles, config.agent().journalDirectory(), () -> vertx.eventBus(), pulse, clock);
        subscribers.metrics().include(new DetailCollector(sources.details()));
        inForce = new ConfigInForce(config, plans, subscribers, watchers, sources, pulse);
        discovery = new MemberDiscovery(
                cluster -> MemberTerms.of(profiles.profile(cluster).terms()),
                new Finds(),
                DiscoverySettings.usual(),
                clock);
        fleet = transport == null
                ? null
                : new FleetAssembly(transport, profiles, subscribers, sources, inForce, discovery, clock);
        http = new HttpAssembly(
                config, web, List.copyOf(routes), subscribers, sources, fleet == null ? null : fleet.sources(), clock);
        face = http.face();
    }

    @Override
    public Future<?> start() {
        BusCodec.registerAll(vertx.eventBus());
        started = ifServing(() -> parts.start(face))
                .compose(done -> parts.start(new SubscriberEndpoint(atStart, this::health)))
                .compose(done -> parts.startInOrder(subscribers.verticles()))
                .compose(done -> subscribers.resume())
                .compose(done -> parts.start(discovery))
                .compose(done -> discovery.watch(inForce.asked()))
                .compose(inForce::expect)
                .compose(done -> parts.startTogether(watchers.verticles()))
                .compose(done -> parts.start(pulse))
                .compose(done -> parts.start(
                        new PauseWatch(clock, doubt -> vertx.eventBus().publish(Addresses.DOUBT, doubt))))
                .compose(done -> parts.startInOrder(sources.verticles()))
                .compose(done -> inForce.begin(subscribers.remembered()))
                .compose(done -> parts.startTogether(http.services()))
                .compose(done -> fleet == null ? Future.succeededFuture() : fleet.start(context, parts))
                .compose(done -> ifServing(face::prepare))
                .onSuccess(done -> logger.atInfo()
                        .addKeyValue("listen", listen())
                        .addKeyValue("clusters", inForce.clusters())
                        .log("agent_started"))
                .recover(this::notStarted);
        return started;
    }

    /** Vert.x takes everything away at once from a verticle that fails to start, and never stops it: one that is asked to end does. */
    private Future<Void> notStarted(Throwable failure) {
        Future<?> ended = stopping ? parts.stopped().compose(done -> stop()) : Future.succeededFuture();
        return ended.compose(done -> Future.failedFuture(failure));
    }

    /** Where it listens, {@code HOST:PORT} with the port that was really taken; known when it has been deployed. Without an HTTP server, {@code none}. */
    public String listen() {
        if (!atStart.http().enabled()) {
            return "none";
        }
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + face.actualPort();
    }

    /** What {@code /health} shows at present. May be called from any thread. */
    public HealthReport health() {
        return subscribers.snapshot().report();
    }

    private LogTally.Sum logs() {
        return sources.logs();
    }

    /** What is wrong at present, the loudest first. May be called from any thread. */
    public List<Incident> openIncidents() {
        return subscribers.board().picture().open();
    }

    /**
     * Takes another configuration over, and leaves users and certificate of its HTTP server as they are; see
     * {@link #reload(AgentConfig, WebConfig)}.
     */
    public Future<Void> reload(AgentConfig next) {
        return applyReload(next, null);
    }

    /**
     * Takes another configuration over: clusters are added, changed and removed, and those that are the same are not disturbed. When
     * only members of a cluster change, by hand or by discovery, all that is known of the others stays known. Users and certificate
     * are those of new requests and connections. What was said of {@code agent} and {@code http.listen}, and whether TLS is spoken at
     * all, stands until the next start, which the log says. While the agent starts, this waits for it. May be called from any thread.
     *
     * @return fails when the certificate cannot be read, and then nothing has changed
     */
    public Future<Void> reload(AgentConfig next, WebConfig nextWeb) {
        return applyReload(next, Objects.requireNonNull(nextWeb));
    }

    private Future<Void> applyReload(AgentConfig next, @Nullable WebConfig nextWeb) {
        return OnContext.run(
                context,
                () -> started.compose(begun ->
                                ifServing(() -> nextWeb == null ? Future.succeededFuture() : face.change(nextWeb)))
                        .compose(changed -> {
                            sayWhatNeedsRestart(next, nextWeb);
                            http.reload(next);
                            return apply(next);
                        })
                        .onSuccess(scraped -> {
                            subscribers.reloads().applied();
                            logger.atInfo()
                                    .addKeyValue("clusters", next.clusters().size())
                                    .log("config_reloaded");
                        }));
    }

    private Future<Void> apply(AgentConfig next) {
        if (fleet != null) {
            return subscribers.tell(next.notification()).compose(changed -> fleet.reload(next));
        }
        inForce.ask(next);
        return subscribers
                .tell(next.notification())
                .compose(changed -> discovery.watch(next))
                .compose(found -> inForce.isAsked(next) ? inForce.apply(found) : inForce.applied());
    }

    private void sayWhatNeedsRestart(AgentConfig next, @Nullable WebConfig nextWeb) {
        List<String> keys = new ArrayList<>(atStart.needingRestart(next));
        if (nextWeb != null && (web.tls() == null) != (nextWeb.tls() == null)) {
            keys.add("http.web-config-file");
        }
        keys.forEach(key -> logger.atWarn().addKeyValue("key", key).log("setting_needs_restart"));
    }

    /** Takes up what discovery finds. */
    private final class Finds implements DiscoveryListener {

        @Override
        public void found(AgentConfig asked, AgentConfig found) {
            // A change before the agent has started would begin without what is remembered.
            context.runOnContext(now -> started.onSuccess(begun -> takeUp(asked, found)));
        }

        private void takeUp(AgentConfig asked, AgentConfig found) {
            // What was found for a configuration that is not in force any more comes again with the next one.
            if (inForce.isAsked(asked) && !stopping) {
                inForce.apply(found)
                        .onSuccess(done -> logger.atInfo()
                                .addKeyValue("members", found.memberCount())
                                .log("members_changed"))
                        .onFailure(failure -> logger.error("members_change_failed", failure));
            }
        }

        @Override
        public void noted(int standing, Map<DiscoveryFailure, Long> counted) {
            if (pulse.toldOfDiscovery()
                    || inForce.asked().clusters().stream().anyMatch(cluster -> cluster.discover() != null)) {
                pulse.noteDiscovery(standing, counted);
            }
        }
    }

    /** Says that a new configuration was refused; everything goes on as it was. May be called from any thread. */
    public void refuseReload(String why) {
        context.runOnContext(now -> subscribers.reloads().refused(why));
        logger.atError().addKeyValue("error", why).log("config_reload_failed");
    }

    /**
     * Stops gracefully: says {@code shutting_down} for a grace, then stops what was started, the last first. To be called before
     * the agent is undeployed, because Vert.x undeploys the children of a verticle before it asks the verticle itself. One that is
     * still starting stops likewise, and its start fails. May be called from any thread.
     */
    public Future<Void> shutDown() {
        if (context == null) {
            return Future.succeededFuture();
        }
        return OnContext.run(context, () -> {
            stopping = true;
            logger.atInfo().log("agent_stopping");
            return face.beginShutdown()
                    .compose(said -> Future.join(
                            ifServing(this::grace), fleet == null ? Future.succeededFuture() : fleet.handOver()))
                    .compose(over -> parts.stop())
                    .eventually(() -> started);
        });
    }

    @Override
    public Future<?> stop() {
        logger.atInfo().log("agent_stopped");
        return Future.succeededFuture();
    }

    private Future<Void> ifServing(Supplier<Future<Void>> step) {
        return atStart.http().enabled() ? step.get() : Future.succeededFuture();
    }

    private Future<Void> grace() {
        return Alarm.after(Timers.of(vertx), clock, GRACE);
    }
}
