package io.quorumwatch.source.scrape;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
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
    private final Deque<MemberFetcher> waiting = new ArrayDeque<>();
    private final List<MemberFetcher.Shared> shared = new ArrayList<>();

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
            LookReader reader = readers.apply(cluster);
            IntakePool intakes = new IntakePool(reader.format(), reader.parsers(settings.limits()), settings);
            MemberFetcher.Shared fetching = MemberFetcher.Shared.create(
                    vertx,
                    cluster,
                    reader,
                    intakes,
                    settings,
                    new Runner.Settings(Timers.of(vertx), clock, cluster.scrapeTimeout(), () -> false));
            shared.add(fetching);
            for (MemberConfig member : cluster.members()) {
                if (member.metrics() != null) {
                    waiting.add(new MemberFetcher(fetching, member, reader.inquiry(member)));
                }
            }
        }
        for (int i = 0; i < MOST_AT_ONCE; i++) {
            scrapeNext();
        }
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        waiting.clear();
        shared.forEach(fetching -> fetching.metrics().close());
        return Future.join(shared.stream().map(MemberFetcher.Shared::close).toList());
    }

    private void scrapeNext() {
        MemberFetcher fetcher = waiting.poll();
        if (fetcher != null) {
            var unused = fetcher.fetch(false).onSuccess(fetched -> {
                fetcher.close();
                observer.looked(fetched.scrape(), fetched.bytes(), fetched.took());
                context.runOnContext(next -> scrapeNext());
            });
        }
    }
}
