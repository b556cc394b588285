package io.quorumwatch.source.scrape;

import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/**
 * Looks at every member of some clusters exactly once, the way {@link MemberScraper} would: the same connections, caps and words for
 * what goes wrong. Members are looked at side by side, at most {@link #MOST_AT_ONCE} at a time; a look ends by its cluster's scrape
 * timeout.
 */
public final class SingleLooks extends VerticleBase {

    /** Looks that are under way at the same time. */
    public static final int MOST_AT_ONCE = 64;

    private final List<ClusterConfig> clusters;
    private final Function<ClusterConfig, LookReader> readers;
    private final ScrapeObserver observer;
    private final ScrapeSettings settings;
    private final AgentClock clock;
    private final Deque<Single> waiting = new ArrayDeque<>();
    private final List<Shared> shared = new ArrayList<>();
    private int running;

    /**
     * @param readers tells what is wanted of a cluster's pages, and is asked for nothing else
     * @param observer told of each look when it has ended, on one event loop
     */
    public SingleLooks(
            List<ClusterConfig> clusters,
            Function<ClusterConfig, LookReader> readers,
            ScrapeObserver observer,
            ScrapeSettings settings,
            AgentClock clock) {
        this.clusters = List.copyOf(clusters);
        this.readers = readers;
        this.observer = observer;
        this.settings = settings;
        this.clock = clock;
    }

    /** The longest that looking at all of them can take, connections to dead hosts included. */
    public static Duration longest(List<ClusterConfig> clusters) {
        Duration longest = Duration.ZERO;
        int members = 0;
        for (ClusterConfig cluster : clusters) {
            longest = cluster.scrapeTimeout().compareTo(longest) > 0 ? cluster.scrapeTimeout() : longest;
            members += cluster.members().size();
        }
        return longest.multipliedBy(members / MOST_AT_ONCE + 1L);
    }

    /** Begins to look. */
    @Override
    public Future<?> start() {
        for (ClusterConfig cluster : clusters) {
            Shared parts = new Shared(cluster);
            shared.add(parts);
            for (MemberConfig member : cluster.members()) {
                if (member.metrics() != null) {
                    waiting.add(new Single(parts, member, Endpoint.of(member)));
                }
            }
        }
        goOn();
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        waiting.clear();
        return Future.join(shared.stream().map(Shared::close).toList());
    }

    private void goOn() {
        while (running < MOST_AT_ONCE && !waiting.isEmpty()) {
            running++;
            waiting.remove().begin();
        }
    }

    /** What the looks at one cluster have in common. */
    private final class Shared {

        private final ClusterConfig cluster;
        private final Connector connector;
        private final IntakePool intakes;
        private final ScrapeClient.Factory clients;
        private final LookReader reader;

        Shared(ClusterConfig cluster) {
            this.cluster = cluster;
            connector = new Connector(vertx, cluster.scrapeTimeout(), settings);
            reader = readers.apply(cluster);
            intakes = new IntakePool(reader.format(), reader.parsers(settings.limits()), settings);
            clients = new ScrapeClient.Factory(cluster.name(), reader, connector, intakes, settings, clock);
        }

        Future<Void> close() {
            intakes.close();
            clients.close();
            return connector.close();
        }
    }

    /** One member, looked at once. */
    private final class Single implements ScrapeClient.Listener {

        private final Shared parts;
        private final ScrapeClient client;
        private final Alarm deadline;

        Single(Shared parts, MemberConfig member, Endpoint target) {
            this.parts = parts;
            client = parts.clients.client(member, target, parts.reader.inquiry(member), this);
            deadline = new Alarm(Timers.of(vertx), clock, this::expire);
        }

        /** A look whose end was noticed late has a moment more. */
        private void expire() {
            client.expire();
            Duration left = client.timeLeft();
            if (left != null) {
                deadline.setIn(left);
            }
        }

        void begin() {
            deadline.setIn(parts.cluster.scrapeTimeout());
            client.scrape(parts.cluster.scrapeTimeout(), false);
        }

        @Override
        public void scraped(Look scrape, long bytes, Duration took) {
            deadline.cancel();
            client.stop();
            running--;
            observer.looked(scrape, bytes, took);
            goOn();
        }

        @Override
        public void closedUnexpectedly() {
            // Nothing is looked at twice.
        }
    }
}
