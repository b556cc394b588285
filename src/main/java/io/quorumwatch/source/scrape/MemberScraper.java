package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.WorkerPools;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.check.HandshakeTurns;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Scrapes all clusters. Each cluster is a verticle of its own under this one, so Vert.x deals the clusters out to all event loops,
 * while what belongs to one cluster stays on one loop and needs no lock. Many clusters are not begun all at once, see
 * {@link StartQueue}.
 */
public final class MemberScraper extends VerticleBase {

    /** A cluster that is being scraped. */
    private record Deployed(ClusterConfig cluster, ClusterScraper scraper, String deployment) {

        /** Whether at most the members differ. */
        boolean onlyMembersDiffer(ClusterConfig wanted) {
            return cluster.withMembers(wanted.members()).equals(wanted);
        }
    }

    private final Function<ClusterConfig, LookReader> readers;
    private final Consumer<MemberReading> publisher;
    private final ScrapeObserver observer;
    private final ScrapeSettings settings;
    private final IntakePools pools;
    private final CheckpointExchange checkpoints = new CheckpointExchange();
    private final AgentClock clock;
    private final HandshakeTurns handshakes;
    private final Map<String, Deployed> deployed = new HashMap<>();
    /** The changes that are under way; each waits for the one before. */
    private Future<Void> applied = Future.succeededFuture();

    private @Nullable StartQueue adding;
    private @Nullable StateDirectory state;

    /**
     * Scrapes nothing before {@link #apply}.
     *
     * @param readers makes the reader of a cluster; called once each time a cluster is added or replaced, on an event loop
     * @param publisher takes the reading of every look, on the event loop of its cluster, in the order of that cluster's looks
     * @param observer told of every look, likewise
     */
    public MemberScraper(
            Function<ClusterConfig, LookReader> readers,
            Consumer<MemberReading> publisher,
            ScrapeObserver observer,
            ScrapeSettings settings,
            AgentClock clock) {
        this.readers = readers;
        this.publisher = publisher;
        this.observer = observer;
        this.settings = settings;
        this.pools = new IntakePools(settings);
        this.clock = clock;
        handshakes = new HandshakeTurns(
                clock,
                observer::backlog,
                delay -> OnContext.run(context, () -> Alarm.after(Timers.of(vertx), clock, delay)));
    }

    /** Returns how long a request has been waiting for the turn of its TLS handshake. May be called from any thread. */
    public Duration longestHandshakeWait() {
        return handshakes.longestWait();
    }

    /**
     * Scrapes these clusters from now on. Clusters that are the same as before are not disturbed, and members that stay neither when
     * only the members of their cluster change; what was removed or changed has
     * closed its connections, and publishes nothing any more, when the future completes. May be called from any thread; calls take
     * effect in their order.
     *
     * @return fails when a cluster could not be started; the others are scraped all the same
     */
    public Future<Void> apply(List<ClusterConfig> clusters) {
        List<ClusterConfig> wanted = List.copyOf(clusters);
        return OnContext.run(context, () -> {
            applied = applied.transform(before -> change(wanted));
            return applied;
        });
    }

    /** Stores checkpoints there; null keeps them in memory only. Call before deployment. */
    public void useStateDirectory(@Nullable StateDirectory directory) {
        state = directory;
    }

    /** Gives access to the checkpoints of the scraped clusters. */
    public CheckpointExchange checkpoints() {
        return checkpoints;
    }

    private Future<Void> change(List<ClusterConfig> wanted) {
        Map<String, ClusterConfig> byName = new HashMap<>();
        wanted.forEach(cluster -> byName.put(cluster.name(), cluster));
        List<Future<Void>> leaving = new ArrayList<>();
        for (Deployed present : List.copyOf(deployed.values())) {
            ClusterConfig next = byName.get(present.cluster().name());
            if (present.cluster().equals(next)) {
                continue;
            }
            if (next == null || !present.onlyMembersDiffer(next)) {
                leaving.add(remove(present));
            } else {
                deployed.put(next.name(), new Deployed(next, present.scraper(), present.deployment()));
                leaving.add(present.scraper().change(next));
            }
        }
        return Future.join(leaving).transform(removed -> addMissing(wanted));
    }

    private Future<Void> addMissing(List<ClusterConfig> wanted) {
        StartQueue starting = new StartQueue(Timers.of(vertx), clock, observer::backlog);
        List<Supplier<Future<Void>>> missing = new ArrayList<>();
        for (ClusterConfig cluster : wanted) {
            if (!deployed.containsKey(cluster.name())) {
                missing.add(() -> add(cluster, starting));
            }
        }

        adding = starting;
        return starting.run(missing);
    }

    @Override
    public Future<?> stop() {
        if (adding != null) {
            adding.cancel();
        }
        return Future.succeededFuture();
    }

    private Future<Void> add(ClusterConfig cluster, StartQueue queue) {
        try {
            ClusterScraper scraper = new ClusterScraper(
                    cluster,
                    readers.apply(cluster),
                    publisher,
                    observer,
                    pools,
                    checkpoints,
                    state,
                    settings,
                    new ScrapeSchedule(Timers.of(vertx), clock, observer::backlog, queue::isPacing, handshakes));
            return vertx.deployVerticle(scraper, WorkerPools.deployment())
                    .onSuccess(id -> deployed.put(cluster.name(), new Deployed(cluster, scraper, id)))
                    .mapEmpty();
        } catch (RuntimeException fault) {
            return Future.failedFuture(fault);
        }
    }

    private Future<Void> remove(Deployed leaving) {
        deployed.remove(leaving.cluster().name());
        return vertx.undeploy(leaving.deployment());
    }
}
