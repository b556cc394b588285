package io.quorumwatch;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.Version;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.OwnInstance;
import io.quorumwatch.source.logs.LogFollowers;
import io.quorumwatch.source.logs.LogSettings;
import io.quorumwatch.source.logs.LogTally;
import io.quorumwatch.source.logs.PushDoor;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.source.scrape.LookReader;
import io.quorumwatch.source.scrape.MemberScraper;
import io.quorumwatch.source.scrape.ReaderContext;
import io.quorumwatch.source.scrape.ScrapeObserver;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.time.AgentClock;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Where readings and events come from: the members' pages and their logs. */
final class Sources {

    private final Profiles profiles;
    private final ReaderContext readerContext;
    private final LogFollowers followers;
    private final MemberScraper scraper;

    private volatile List<ClusterConfig> present = List.of();

    /** What is known of those that are read of anew by the present change. */
    private volatile @Nullable Left left;

    private record Left(Instant until, Map<String, List<Verdict>> standing) {}

    /**
     * @param journal where it is kept how far logs have been read; null for nowhere
     * @param bus where readings and events are published; asked for only while they are
     * @param looks told of every look
     */
    public Sources(
            Profiles profiles, @Nullable Path journal, Supplier<EventBus> bus, ScrapeObserver looks, AgentClock clock) {
        this.profiles = profiles;
        readerContext = new ReaderContext(journal, new DetailBoard());
        followers = new LogFollowers(
                cluster -> profiles.logReaderFor(cluster, anothersInstance(cluster)),
                event -> bus.get().publish(Addresses.event(event.watched()), event),
                LogSettings.in(journal),
                clock);
        scraper = new MemberScraper(
                this::readerFor,
                reading -> bus.get().publish(Addresses.reading(reading.watched()), reading),
                looks,
                ScrapeSettings.forVersion(Version.TEXT),
                clock);
    }

    private Predicate<String> anothersInstance(ClusterConfig cluster) {
        return OwnInstance.ofOthers(cluster, () -> present);
    }

    /** In the order in which they start. */
    public List<Deployable> verticles() {
        return List.of(followers, scraper);
    }

    private LookReader readerFor(ClusterConfig cluster) {
        details().remove(cluster.name());
        LookReader reader = profiles.readerFor(cluster, anothersInstance(cluster));
        reader.attach(readerContext);
        Left before = left;
        if (before != null) {
            reader.resume(before.until(), before.standing().getOrDefault(cluster.name(), List.of()));
        }
        return reader;
    }

    /**
     * Reads of these clusters from now on. Of those that are read of anew it goes on from here: after an agent that has stopped, or by
     * other rules.
     *
     * @param standing what was true then, by cluster
     * @param until when they were looked at last; {@link Instant#MIN} when they never were
     */
    Future<Void> apply(List<ClusterConfig> clusters, Map<String, List<Verdict>> standing, Instant until) {
        present = clusters;
        details().retain(clusters.stream().map(ClusterConfig::name));
        left = until.equals(Instant.MIN) ? null : new Left(until, standing);
        return Future.join(followers.apply(clusters), scraper.apply(clusters))
                .<Void>mapEmpty()
                .andThen(applied -> left = null);
    }

    /** The member details that profiles report beside their readings. */
    public DetailBoard details() {
        return readerContext.details();
    }

    CheckpointExchange checkpoints() {
        return scraper.checkpoints();
    }

    /** What has come of the logs. */
    public LogTally.Sum logs() {
        return followers.sum();
    }

    /** Where lines of this member's log may be pushed; null when they may not. */
    public @Nullable PushDoor door(String cluster, String member) {
        return followers.door(cluster, member);
    }
}
