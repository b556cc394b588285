package io.quorumwatch.maintenance;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.ClockSteps;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.maintenance.MaintenanceException.Kind;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.LocalChannel;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Combines configured windows with those added through the API, and applies them. Public methods may be called from any thread. */
public final class MaintenanceManager extends VerticleBase {

    private static final String NAME = "maintenance";
    private static final Duration SYNC_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_QUEUED_UPDATES = 64;
    private static final Logger logger = LoggerFactory.getLogger(MaintenanceManager.class);

    /** A persisted window, and the number of other agents that have not confirmed it. */
    public record Added(Window window, int unconfirmedAgents) {}

    private record Settings(List<Window> windows, Map<String, Set<String>> members, HttpSettings http) {}

    private final ClockSteps steps = new ClockSteps();
    private final ForeignWindows foreign = new ForeignWindows();
    private final WindowStore store;
    private final Reservations reservations;
    private final @Nullable FleetTransport transport;
    private final Function<MaintenanceSchedule, Future<Void>> listener;
    private final AgentClock clock;
    private volatile Settings settings = new Settings(List.of(), Map.of(), HttpSettings.DISABLED);
    private volatile boolean configured;
    private volatile MaintenanceSchedule schedule = new MaintenanceSchedule(List.of(), Map.of(), List.of());
    private volatile List<ClusterConfig> fleetClusters = List.of();
    private @Nullable WindowReplicator replicator;
    private @Nullable PollLoop sync;
    private int queuedUpdates;

    /**
     * Creates a manager without windows.
     *
     * @param directory where windows are persisted; without one, they cannot be added on this agent
     * @param transport null without a fleet
     * @param states the state of each cluster that this agent watches, which shows when a reserved restart is complete
     * @param listener applies the schedule; a change succeeds only after it has
     */
    public MaintenanceManager(
            @Nullable StateDirectory directory,
            @Nullable FleetTransport transport,
            Function<String, @Nullable ClusterState> states,
            Function<MaintenanceSchedule, Future<Void>> listener,
            AgentClock clock) {
        store = new WindowStore(directory, NAME, steps);
        reservations = new Reservations(directory, transport, states, this::update, clock, steps);
        this.transport = transport;
        this.listener = listener;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        return update(() -> store.merge(WindowSet.EMPTY, now()))
                .compose(loaded -> reservations.start(context))
                .onSuccess(loaded -> {
                    if (transport != null) {
                        replicator = new WindowReplicator(vertx, transport, NAME, store::set, clock);
                        replicator.start(this::receive);
                    }
                    sync = new PollLoop(
                            Timers.of(vertx), clock, SYNC_INTERVAL, tick -> Future.join(sync(), reservations.sync()));
                    sync.start(Duration.ZERO, LoopMonitor.REST_PERIOD);
                });
    }

    @Override
    public Future<?> stop() {
        if (sync != null) {
            sync.stop();
        }
        return Future.succeededFuture();
    }

    /** Makes the next {@link #configure} include clusters that only other agents watch. */
    public void useFleetClusters(List<ClusterConfig> clusters) {
        fleetClusters = clusters;
    }

    /** Sets the test of whether another agent watches other servers under a cluster's name. Call before deployment. */
    public void useDisputes(Predicate<String> isDisputed) {
        foreign.useDisputes(isDisputed);
    }

    /** Applies a configuration with its discovered members. */
    public Future<Void> configure(AgentConfig config) {
        return OnContext.run(context, () -> {
            List<Window> windows = new ArrayList<>();
            config.maintenance().forEach(scope -> windows.add(Window.configured(windows.size() + 1, scope)));
            Map<String, Set<String>> members = new HashMap<>();
            // Only the agents that watch a cluster discover its members.
            fleetClusters.forEach(cluster ->
                    members.put(cluster.name(), cluster.discover() == null ? memberNames(cluster) : Set.of()));
            config.clusters().forEach(cluster -> members.put(cluster.name(), memberNames(cluster)));
            Map<String, Set<String>> addresses = new HashMap<>();
            Stream.concat(fleetClusters.stream(), config.clusters().stream())
                    .forEach(cluster -> addresses.put(cluster.name(), addresses(cluster)));
            foreign.configure(addresses);
            reservations.observe(config.clusters());
            reservations.configure(
                    addresses, config.fleet() == null ? 0 : config.fleet().size());
            settings = new Settings(windows, Map.copyOf(members), config.http());
            configured = true;
            return apply();
        });
    }

    private static Set<String> memberNames(ClusterConfig cluster) {
        return cluster.members().stream().map(MemberConfig::name).collect(Collectors.toUnmodifiableSet());
    }

    /** What a renamed cluster still has. The source of discovery comes first, because an agent may not know the members. */
    private static Set<String> addresses(ClusterConfig cluster) {
        DiscoverConfig discover = cluster.discover();
        return Stream.concat(
                        Stream.ofNullable(discover)
                                .filter(DiscoverConfig::hasSource)
                                .map(DiscoverConfig::sourceKey),
                        cluster.members().stream()
                                .flatMap(member -> Stream.ofNullable(member.metrics()))
                                .map(Object::toString))
                .map(Urls::fingerprint)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    public Reservations reservations() {
        return reservations;
    }

    public MaintenanceSchedule schedule() {
        return schedule;
    }

    /** Whether it has been configured. The HTTP server accepts requests before that. */
    public boolean isConfigured() {
        return configured;
    }

    /** The file with the token that authorizes changes; null if they are disabled. */
    public @Nullable Path tokenFile() {
        return settings.http().writeTokenFile();
    }

    /** The file with the token that authorizes only reservations; null if there is none. */
    public @Nullable Path reserveTokenFile() {
        return settings.http().reserveTokenFile();
    }

    /**
     * Validates, persists, applies and replicates a window. Fails with a {@link MaintenanceException}.
     *
     * @param idempotencyKey if not null, the same request with the same key adds no second window
     */
    public Future<Added> add(JsonObject request, @Nullable String idempotencyKey) {
        return OnContext.run(context, () -> {
            Window requested = new WindowRequest(request).toWindow(settings.members(), now());
            Window window = foreign.withAddresses(
                    idempotencyKey == null
                            ? requested
                            : requested.identifiedBy(idempotencyKey + PrivateJson.encode(request)));
            return change(() -> {
                        store.add(window, now());
                        logger.atInfo()
                                .addKeyValue("window", PrivateJson.encode(window.toJson()))
                                .log("maintenance_added");
                    })
                    .map(unconfirmed ->
                            new Added(store.set().windows().getOrDefault(window.id(), window), unconfirmed));
        });
    }

    /** Ends a window, and returns the number of other agents that have not confirmed it. Fails with a {@link MaintenanceException}. */
    public Future<Integer> end(String id) {
        if (settings.windows().stream().anyMatch(window -> window.id().equals(id))) {
            return Future.failedFuture(new MaintenanceException(
                    Kind.CONFLICT,
                    "the window is defined in the configuration file",
                    "remove it there and reload the agent"));
        }
        if (id.startsWith("restart-")) {
            return Future.failedFuture(new MaintenanceException(
                    Kind.CONFLICT, "the window belongs to a reservation", "use safe-to-restart --release"));
        }
        return OnContext.run(
                context,
                () -> change(() -> {
                    store.end(id, now());
                    logger.atInfo().addKeyValue("id", id).log("maintenance_ended");
                }));
    }

    private Future<Integer> change(Runnable change) {
        return update(Executors.callable(change))
                .compose(done -> replicator == null ? Future.succeededFuture(0) : replicator.push());
    }

    private Future<Buffer> receive(Buffer encoded) {
        return update(() -> store.merge(WindowCodec.decode(encoded).set(), now()))
                .expecting(persisted -> persisted)
                .map(Buffer.buffer());
    }

    /** Drops expired entries and retries failed writes. */
    private Future<?> sync() {
        var unused = now();
        if (replicator != null) {
            replicator.announce();
        }
        boolean idle = store.set().size() == 0 && store.problems().isEmpty();
        return idle ? Future.succeededFuture() : update(() -> store.merge(WindowSet.EMPTY, now()));
    }

    /** Runs store operations in order on a worker. A failed one may have changed the windows too. */
    private <T> Future<T> update(Callable<T> operation) {
        if (queuedUpdates >= MAX_QUEUED_UPDATES) {
            return Future.failedFuture(
                    new MaintenanceException(Kind.UNAVAILABLE, "too many concurrent changes", "try again in a second"));
        }
        queuedUpdates++;
        return context.executeBlocking(operation).eventually(() -> {
            queuedUpdates--;
            return apply();
        });
    }

    private Instant now() {
        return steps.observe(clock);
    }

    private Future<Void> apply() {
        List<String> problems = Stream.concat(store.problems().stream(), reservations.problems().stream())
                .toList();
        if (!problems.equals(schedule.problems())) {
            problems.forEach(
                    problem -> logger.atError().addKeyValue("error", problem).log("maintenance_storage_failed"));
        }
        List<Window> windows = Stream.concat(
                        settings.windows().stream(),
                        Stream.concat(
                                        store.set().prune(now()).windows().values().stream()
                                                .flatMap(window -> foreign.ownPart(window).stream()),
                                        reservations.silences(foreign).stream())
                                .sorted(Comparator.comparing(
                                        window -> window.scope().until())))
                .toList();
        foreign.retain(id -> store.set().windows().containsKey(id) || reservations.isStored(id));
        schedule = new MaintenanceSchedule(windows, settings.members(), problems);
        LocalChannel.APPROVALS.publisher(vertx.eventBus()).accept(reservations.approvals());
        return listener.apply(schedule);
    }
}
