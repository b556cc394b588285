package io.quorumwatch;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.custom.Watcher;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.internal.HostFutures;
import io.quorumwatch.internal.VertxSupport;
import io.quorumwatch.internal.WorkerPools;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.raft.RaftReplyHandler;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.runtime.HealthProcedures;
import io.quorumwatch.runtime.OwnRaftMembers;
import io.quorumwatch.watcher.registered.Registration;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.quorumwatch.web.DeferredRouter;
import io.quorumwatch.web.HealthRouter;
import io.quorumwatch.web.ProbeSource;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertx.ext.web.Router;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The whole agent as one verticle. It monitors its clusters from deployment on, and undeploying it stops its parts in order.
 *
 * <pre>{@code
 * Agent agent = new Agent(new AgentOptions().addCluster("kv", "etcd", "etcd-1:2379", "etcd-2:2379", "etcd-3:2379"));
 * vertx.deployVerticle(agent);
 * }</pre>
 *
 * <p>Only one agent can run on a Vert.x instance, because bus addresses do not name the agent. The deployment of a second one fails. Its
 * methods may be called from any thread.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden is valid on methods.
public final class Agent extends VerticleBase {

    private volatile @Nullable AgentOptions options;
    private volatile @Nullable AgentRuntime runtime;
    private final WatcherRegistry watchers;

    /** Creates an agent whose {@link AgentOptions} are the configuration of its deployment, as for deployment by class name. */
    public Agent() {
        watchers = new WatcherRegistry();
    }

    /** Creates an agent with a copy of the options. If they are invalid, its deployment fails with an {@link InvalidConfigException}. */
    public Agent(AgentOptions options) {
        this();
        this.options = new AgentOptions(options);
    }

    /**
     * Creates an agent from its parts.
     *
     * @hidden
     */
    public Agent(AgentRuntime runtime) {
        this.runtime = runtime;
        watchers = runtime.registeredWatchers();
    }

    @Override
    public Future<?> start() {
        if (context.getInstanceCount() > 1) {
            return Future.failedFuture(new IllegalArgumentException("deploy only one instance of the agent"));
        }
        VertxSupport.check();
        Context own = WorkerPools.agentContext(context);
        return OnContext.run(own, () -> startOn(own));
    }

    private Future<Void> startOn(Context own) {
        if (runtime != null) {
            return runtime.start(own);
        }
        AgentOptions given = Objects.requireNonNullElseGet(options, () -> new AgentOptions(config()));
        options = given;
        return own.executeBlocking(() -> build(given)).compose(built -> {
            Future<Void> started = built.start(own);
            runtime = built;
            return started;
        });
    }

    private AgentRuntime build(AgentOptions options) throws InvalidConfigException {
        AgentConfig config = options.load();
        AgentRuntime built = new AgentRuntime(
                        config,
                        Objects.requireNonNullElseGet(options.registry(), VertxMetrics::newRegistry),
                        Profiles.load(),
                        new SystemClock(),
                        Agents.loadWebConfig(config),
                        List.of(),
                        watchers)
                .withRaftHandlers(options.raftHandlers());
        return options.interceptsEventBus() ? built.interceptBus() : built;
    }

    @Override
    public Future<?> stop() {
        return isDeployed() ? deployed().stop() : Future.succeededFuture();
    }

    /**
     * Adds a watcher of your own to a cluster, before or after deployment. Its condition gets a health component, metrics, incidents,
     * notifications and a runbook entry. It stays registered across reloads.
     *
     * <p>A watcher that a verticle registers runs on that verticle's context, and becomes unknown when the verticle is undeployed. Any other
     * runs on a worker thread, and may block. Each instance of one deployment may register the same watcher, and the condition then fires
     * if any of them says so. A {@link ClusterWatcher} needs no agent to register with.
     *
     * @throws IllegalArgumentException if the options are invalid, the condition's name is taken or there is no such cluster. While the
     *     agent has not loaded its configuration, what depends on that fails the deployment instead.
     */
    public void register(String cluster, WatcherOptions options, Watcher watcher) {
        watchers.add(Registration.ofCaller(cluster, options, watcher));
    }

    /** Removes a watcher, if it is registered. Its condition resolves. */
    public void unregister(String cluster, String condition) {
        watchers.remove(cluster, condition);
    }

    /** Like {@link #addCluster(JsonObject)}, with the address of each member. */
    public Future<Void> addCluster(String name, String profile, String... members) {
        return addCluster(AgentOptions.cluster(name, profile, members));
    }

    /**
     * Starts to watch a cluster, with any of the keys that it can have in the configuration file. It stays across reloads, unless a new
     * configuration has a cluster of the same name, which then replaces it. Additions and removals take effect in the order of the calls.
     *
     * <p>While another cluster serves, the new one makes the overall health at most {@code affected}, until it first serves or for 15 s.
     *
     * <p>A cluster that a reload adds gets the same allowance. One whose outage was still open when the agent restarted gets none.
     *
     * @return completes when the cluster is watched. It fails with an {@link InvalidConfigException} if the cluster is invalid, with an
     *     {@link IllegalArgumentException} if its name is taken, and with an {@link IllegalStateException} if the agent is not running
     */
    public Future<Void> addCluster(JsonObject cluster) {
        return add(AgentOptions.copyOf(cluster), null);
    }

    private Future<Void> add(JsonObject cluster, @Nullable RaftReplyHandler handler) {
        AgentOptions defaults = Objects.requireNonNullElseGet(options, AgentOptions::new);
        return whenDeployed(
                running -> running.reconfiguration().addCluster(() -> defaults.loadCluster(cluster), handler));
    }

    /** Like {@link #addCluster(JsonObject)}, for a group with the profile {@code raft} of which the agent sees only this JVM's own member. */
    public Future<Void> addRaftGroup(String name, String member, RaftReplyHandler handler) {
        return addRaftGroup(JsonObject.of("name", name), member, handler);
    }

    /** Like {@link #addRaftGroup(String, String, RaftReplyHandler)}, with {@code name} and any other keys of a cluster except its members. */
    public Future<Void> addRaftGroup(JsonObject group, String member, RaftReplyHandler handler) {
        Objects.requireNonNull(handler, "handler");
        return add(OwnRaftMembers.cluster(AgentOptions.copyOf(group), member), handler);
    }

    /**
     * Stops watching a cluster that was added to the running agent or with {@link AgentOptions#addRaftGroup}, and removes the watchers
     * that were {@linkplain #register registered} for it. Its open incident ends as no longer monitored.
     *
     * @return completes when the cluster is not watched, also if it never was. It fails with an {@link IllegalArgumentException} for any
     *     other cluster of the configuration, which only a reload removes
     */
    public Future<Void> removeCluster(String name) {
        return whenDeployed(running -> running.reconfiguration().removeCluster(name));
    }

    private Future<Void> whenDeployed(Function<AgentRuntime, Future<Void>> change) {
        return isDeployed()
                ? forHost(change.apply(deployed()))
                : Future.failedFuture(new IllegalStateException("the agent has not been deployed yet"));
    }

    private boolean isDeployed() {
        AgentRuntime running = runtime;
        return running != null && running.isStarted();
    }

    /** Returns what {@code /health} shows. It is {@code not_ready} before the agent has started and after it has stopped. */
    public HealthReport health() {
        return runtime == null ? new HealthSnapshot(Instant.now()).report() : runtime.health();
    }

    /** Returns the open incidents, most severe first. */
    public List<Incident> openIncidents() {
        return runtime == null ? List.of() : runtime.openIncidents();
    }

    /** Returns a procedure for {@code HealthChecks.register} that is up while {@code /health/CLUSTER} returns 200. */
    public Handler<Promise<Status>> clusterCheck(String cluster) {
        return HealthProcedures.cluster(() -> runtime, cluster);
    }

    /** Returns a procedure for {@code HealthChecks.register} that is up while {@code /health/CLUSTER/members/MEMBER} returns 200. */
    public Handler<Promise<Status>> memberCheck(String cluster, String member) {
        return HealthProcedures.member(() -> runtime, cluster, member);
    }

    /**
     * Creates a router with the HTTP API and the web UI, without the WebSocket bridge. Create one in each verticle
     * that has a server, and mount it ahead of any {@code BodyHandler}. The host authenticates readers; writes still need their tokens.
     * It returns 503 before the agent is deployed and after it has stopped.
     */
    public Router router() {
        return isDeployed() ? deployed().router() : DeferredRouter.create(this::isDeployed, this::router);
    }

    /**
     * Creates a router with only the health routes, as on {@code http.health-listen}. Each body is only a status, so it needs no login.
     * Unless the agent runs, all but {@code /livez} return 503. In a test, it follows the
     * {@link io.quorumwatch.subscriber.FakeCluster}s of its Vert.x instance instead.
     */
    public Router healthRouter() {
        return HealthRouter.forHost(() -> isDeployed() ? deployed().probes() : ProbeSource.STARTING);
    }

    /** Returns the {@code HOST:PORT} that the deployed agent is bound to, or {@code none} if it has no HTTP server. */
    public String listen() {
        return deployed().listen();
    }

    /** Like {@link #listen}, for the port of {@code http.health-listen}. */
    public String healthListen() {
        return deployed().healthListen();
    }

    /** Like {@link #reload(AgentConfig, WebConfig)}, and keeps the current users and certificate. */
    public Future<Void> reload(AgentConfig next) {
        return forHost(deployed().reconfiguration().reload(next, null));
    }

    /**
     * Applies a configuration. Unchanged clusters and members keep their state. Settings that need a restart are logged and left as they are.
     * A configuration carries no {@link RaftReplyHandler}, so each Raft group keeps the one that it has.
     *
     * @return fails if the certificate cannot be read, or if the agent has no handler for one of the Raft groups. Nothing has changed then
     * @hidden
     */
    public Future<Void> reload(AgentConfig next, WebConfig nextWeb) {
        return forHost(deployed().reconfiguration().reload(next, nextWeb));
    }

    /**
     * Reports that a new configuration was rejected, as {@code config-reload-failed}. The current one stays active.
     *
     * @hidden
     */
    public void refuseReload(String why, String location) {
        deployed().reconfiguration().refuseReload(why, location);
    }

    /** Stops the agent as undeploying does, but leaves this verticle deployed. It also interrupts a start, which then fails. */
    public Future<Void> shutDown() {
        return isDeployed() ? forHost(deployed().stop()) : Future.succeededFuture();
    }

    /** A call that is refused at once needs no context, and Vert.x may have closed by then. */
    private Future<Void> forHost(Future<Void> result) {
        return result.failed() ? result : HostFutures.onCallerContext(vertx, result);
    }

    private AgentRuntime deployed() {
        if (runtime == null) {
            throw new IllegalStateException("the agent has not been deployed yet");
        }
        return runtime;
    }
}
