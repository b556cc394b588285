package io.quorumwatch.source.discovery;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the members of all clusters that say {@code discover} up to date. It hands out whole configurations, in which the members
 * that were found stand beside those that are configured, so that they go the way of any reload.
 *
 * <p>Its methods may be called from any thread once it is deployed.
 */
public final class MemberDiscovery extends VerticleBase {

    /** More lines about one change would only hide the others. */
    private static final int MOST_LINES = 20;

    /** A network file system that hangs must not take the workers of others along. */
    private static final int DISK_THREADS = 2;

    /** Changes within this window are reported together. */
    static final Duration BATCH_WINDOW = Duration.ofMillis(100);

    private static final Logger logger = LoggerFactory.getLogger(MemberDiscovery.class);

    private final Function<ClusterConfig, MemberTerms> terms;
    private final DiscoveryListener listener;
    private final DiscoverySettings settings;
    private final AgentClock clock;
    private final Map<String, Watched> clusters = new ConcurrentHashMap<>();
    private final RosterStore rosters;
    private final ProblemLedger problems = new ProblemLedger();
    private @Nullable WorkerExecutor disk;
    private @Nullable Alarm patience;
    private @Nullable Promise<AgentConfig> first;
    private @Nullable AgentConfig configured;
    private @Nullable Alarm batch;
    private volatile Consumer<Buffer> peers = message -> {};
    private volatile FormerLeaders formerLeaders = FormerLeaders.UNREPORTED;
    private final DirectoryListings listings;

    /** The configured clusters with their discovered members, in the configured order. */
    private final Map<String, ClusterConfig> merged = new LinkedHashMap<>();

    private final Set<String> changed = new HashSet<>();
    private final Set<String> unanswered = new HashSet<>();

    /** Sources outlive a reload that leaves what they depend on as it was, and so does what they have found. */
    private record Watched(
            ClusterConfig cluster, MemberTerms terms, ClusterSources sources, String key, String stableKey) {}

    /**
     * @param terms what the profile of a cluster says about its members
     * @param journal the directory that keeps rosters across restarts; null for none
     */
    public MemberDiscovery(
            Function<ClusterConfig, MemberTerms> terms,
            DiscoveryListener listener,
            DiscoverySettings settings,
            AgentClock clock,
            @Nullable StateDirectory journal) {
        rosters = new RosterStore(journal);
        this.terms = terms;
        this.listener = listener;
        this.settings = settings;
        this.clock = clock;
        listings = new DirectoryListings(settings.filesEvery().dividedBy(2), clock);
    }

    @Override
    public Future<?> start() {
        disk = vertx.createSharedWorkerExecutor("quorumwatch-discovery", DISK_THREADS);
        patience = new Alarm(Timers.of(vertx), clock, this::settle);
        batch = new Alarm(Timers.of(vertx), clock, this::report);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        Objects.requireNonNull(patience).cancel();
        Objects.requireNonNull(batch).cancel();
        clusters.values().forEach(watched -> watched.sources().stop());
        clusters.clear();
        Promise<AgentConfig> waiting = first;
        if (waiting != null) {
            first = null;
            waiting.fail("stopped before the members were found");
        }
        return Objects.requireNonNull(disk).close();
    }

    /**
     * Looks for the members of these clusters from now on, and of no others.
     *
     * @return the configuration with all members that are known when every source has been asked once, or when the patience of the
     *     settings has run out; every later change is told to the listener
     */
    public Future<AgentConfig> watch(AgentConfig config) {
        return OnContext.run(context, () -> {
            settle();
            configured = config;
            listings.clear();
            Map<String, ClusterConfig> previous = new HashMap<>(merged);
            merged.clear();
            Set<String> gone = new HashSet<>(clusters.keySet());
            Map<String, Long> sharing = config.clusters().stream()
                    .filter(cluster -> cluster.discover() != null)
                    .collect(Collectors.groupingBy(RosterStore::stableKey, Collectors.counting()));
            for (ClusterConfig cluster : config.clusters()) {
                merged.put(cluster.name(), cluster);
                if (cluster.discover() != null) {
                    gone.remove(cluster.name());
                    if (watch(cluster, cluster.discover(), sharing)) {
                        changed.add(cluster.name());
                    } else {
                        merged.put(cluster.name(), previous.getOrDefault(cluster.name(), cluster));
                    }
                }
            }
            gone.forEach(this::forget);
            problems.keepOnly(clusters.keySet());
            // A source can answer inside the loop above, which must not complete the result without the later clusters.
            Promise<AgentConfig> promise = Promise.promise();
            first = promise;
            Objects.requireNonNull(patience).setIn(settings.firstWithin());
            if (unanswered.isEmpty()) {
                settle();
            }
            return promise.future();
        });
    }

    /** Has the rosters of removed clusters deleted. In a fleet, the configured clusters include those that other agents watch. */
    public void pruneRosters(Supplier<List<ClusterConfig>> all) {
        PollLoop.Attempt prune =
                tick -> context.executeBlocking(Executors.callable(() -> rosters.prune(all.get(), tick.at())));
        context.runOnContext(unused ->
                new PollLoop(Timers.of(vertx), clock, RosterExpiry.INTERVAL, prune).start(RosterExpiry.INTERVAL));
    }

    /** Lets the rosters release a former leader that needs no more watching. */
    public void useFormerLeaders(FormerLeaders risks) {
        formerLeaders = risks;
    }

    /** Returns an observer that also passes every scrape to its cluster's roster. */
    public ScrapeObserver observing(ScrapeObserver next) {
        return new ScrapeObserver() {
            @Override
            public void looked(Look scrape, long bytes, Duration took) {
                next.looked(scrape, bytes, took);
            }

            @Override
            public Duration backlog() {
                return next.backlog();
            }

            @Override
            public void read(Look scrape, MemberReading reading) {
                String name = scrape.watched();
                Watched watched = clusters.get(name);
                if (watched == null) {
                    return;
                }
                Roster roster = watched.sources().roster();
                Roster.News news = roster.observe(watched.terms(), scrape, reading);
                boolean failing = news == Roster.News.FAILURE;
                boolean released = !reading.seen()
                        && roster.review(scrape.member(), () -> formerLeaders.riskOf(name, reading.member()));
                if (news != Roster.News.NONE || released) {
                    context.runOnContext(unused -> {
                        sourcesChanged(name);
                        if ((failing || !reading.seen()) && roster.isListed(scrape.member())) {
                            // A removed member exits, and the next probe would be too late to prevent an alert.
                            vertx.eventBus().send(Addresses.refresh(name), null);
                        }
                    });
                }
            }
        };
    }

    /** Sends the rosters to the fleet, now and after every change, so that any agent can take a cluster over. */
    public void share(Consumer<Buffer> fleet) {
        peers = fleet;
        context.runOnContext(unused -> send(clusters.values()));
    }

    private void send(Collection<Watched> sent) {
        Map<String, Roster.State> states = new HashMap<>();
        sent.stream()
                .filter(each -> each.sources().roster().isCurrent())
                .forEach(each -> states.put(each.key(), each.sources().roster().state()));
        if (!states.isEmpty()) {
            peers.accept(RosterStore.encode(states));
        }
    }

    /** Takes in what another agent has {@linkplain #share shared}. */
    public void receive(Buffer message, boolean authenticated) {
        Set<String> watched = clusters.values().stream().map(Watched::key).collect(Collectors.toSet());
        context.executeBlocking(() -> rosters.receive(message, authenticated, watched))
                .onSuccess(states -> clusters.values()
                        .forEach(each ->
                                Optional.ofNullable(states.get(each.key())).ifPresent(each.sources()::restore)));
    }

    /** What stands in the way at present, by cluster. */
    public Future<Map<String, List<DiscoveryProblem>>> problems() {
        return OnContext.run(context, () -> Future.succeededFuture(problems.standingByCluster()));
    }

    /** Starts or keeps the cluster's sources, and returns whether its members must be merged again. */
    private boolean watch(ClusterConfig cluster, DiscoverConfig config, Map<String, Long> sharing) {
        String name = cluster.name();
        MemberTerms memberTerms = terms.apply(cluster);
        String key = RosterStore.key(cluster);
        String stableKey =
                sharing.getOrDefault(RosterStore.stableKey(cluster), 0L) > 1 ? key : RosterStore.stableKey(cluster);
        Watched before = clusters.get(name);
        if (before != null
                && config.equals(before.cluster().discover())
                && before.terms().readsTargetsAs(memberTerms)
                && key.equals(before.key())) {
            clusters.put(name, new Watched(cluster, memberTerms, before.sources(), key, stableKey));
            return !cluster.equals(before.cluster());
        }
        forget(name);
        ClusterSources sources = new ClusterSources(
                config,
                memberTerms,
                settings,
                vertx,
                Objects.requireNonNull(disk),
                listings,
                clock,
                () -> sourcesChanged(name));
        clusters.put(name, new Watched(cluster, memberTerms, sources, key, stableKey));
        sources.start();
        unanswered.add(name);
        context.executeBlocking(() -> rosters.load(key, stableKey)).onSuccess(sources::restore);
        return true;
    }

    private void forget(String cluster) {
        changed.remove(cluster);
        unanswered.remove(cluster);
        Watched gone = clusters.remove(cluster);
        if (gone != null) {
            gone.sources().stop();
        }
    }

    /** Whoever waits for the first answers gets what there is. */
    private void settle() {
        Promise<AgentConfig> waiting = first;
        AgentConfig present = configured;
        if (waiting == null || present == null) {
            return;
        }
        first = null;
        Objects.requireNonNull(patience).cancel();
        var unused = mergeChanged();
        waiting.complete(present.withClusters(List.copyOf(merged.values())));
    }

    private void sourcesChanged(String cluster) {
        Watched watched = clusters.get(cluster);
        if (watched == null) {
            return;
        }
        if (watched.sources().asked() && unanswered.remove(cluster) && first != null) {
            // A large fleet takes a while to read, so the timeout applies to a lack of progress.
            Objects.requireNonNull(patience).setIn(settings.firstWithin());
        }
        if (changed.isEmpty()) {
            Objects.requireNonNull(batch).setIn(BATCH_WINDOW);
        }
        changed.add(cluster);
        if (unanswered.isEmpty()) {
            settle();
        }
    }

    private void report() {
        AgentConfig present = configured;
        if (first == null && present != null && mergeChanged()) {
            listener.found(present, present.withClusters(List.copyOf(merged.values())));
        }
    }

    /** Merges the members of the changed clusters only, and returns whether any membership differs. */
    private boolean mergeChanged() {
        boolean differs = false;
        for (String name : changed) {
            Watched watched = Objects.requireNonNull(clusters.get(name));
            Found all = watched.sources().resolve(watched.cluster(), watched.terms());
            Roster.State state = watched.sources().roster().state();
            context.executeBlocking(() -> {
                        boolean saved = rosters.save(watched.key(), state);
                        var unused = rosters.save(watched.stableKey(), state);
                        return saved;
                    })
                    .onSuccess(saved -> send(saved ? List.of(watched) : List.of()));
            tell(name, problems.now(name, all.problems()));
            ClusterConfig next = watched.cluster().withMembers(all.members());
            listener.resolved(next, watched.sources().inputs(watched.cluster()));
            differs |= !next.equals(merged.put(name, next));
        }
        changed.clear();
        listener.noted(problems.standing(), problems.counted());
        return differs;
    }

    private static void tell(String cluster, List<DiscoveryProblem> fresh) {
        fresh.stream()
                .limit(MOST_LINES)
                .forEach(problem -> logger.atWarn()
                        .addKeyValue("cluster_id", cluster)
                        .addKeyValue("source", problem.source())
                        .addKeyValue("reason", problem.reason().word())
                        .addKeyValue("error", problem.detail())
                        .log("discovery_failed"));
        if (fresh.size() > MOST_LINES) {
            logger.atWarn()
                    .addKeyValue("cluster_id", cluster)
                    .addKeyValue("problems", fresh.size())
                    .log("discovery_failed_often");
        }
    }
}
