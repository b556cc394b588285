package io.quorumwatch.runtime;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.DetailBoard;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.Version;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.OwnInstance;
import io.quorumwatch.source.logs.LogFollowers;
import io.quorumwatch.source.logs.LogSettings;
import io.quorumwatch.source.logs.LogTally;
import io.quorumwatch.source.logs.PushDoor;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.source.scrape.MemberScraper;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.ReaderContext;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The verticles that scrape the members and follow their logs. */
final class Sources {

    private final Profiles profiles;
    private final ReaderContext readerContext;
    private final LogFollowers followers;
    private final MemberScraper scraper;

    private volatile List<ClusterConfig> present = List.of();

    /** The state from which new readers continue, while a change is being applied. */
    private volatile @Nullable Restored restored;

    private record Restored(
            Instant until, Map<String, List<Verdict>> standing, Map<String, StoredPosition> positions) {}

    /** Log positions and checkpoints are kept in {@code journal}, unless it is null. {@code bus} is called only after the start. */
    Sources(
            Profiles profiles,
            @Nullable StateDirectory journal,
            Supplier<EventBus> bus,
            ScrapeObserver scrapes,
            AgentClock clock) {
        this.profiles = profiles;
        readerContext = new ReaderContext(journal == null ? null : journal.path(), new DetailBoard());
        followers = new LogFollowers(
                cluster -> profiles.logReaderFor(cluster, isOtherClustersInstance(cluster)),
                event -> bus.get().publish(Addresses.event(event.watched()), event),
                LogSettings.in(journal),
                clock);
        scraper = new MemberScraper(
                this::readerFor,
                reading -> bus.get().publish(Addresses.reading(reading.watched()), reading),
                scrapes,
                ScrapeSettings.forVersion(Version.TEXT),
                clock);
        scraper.useStateDirectory(journal);
    }

    private Predicate<String> isOtherClustersInstance(ClusterConfig cluster) {
        return OwnInstance.ofOthers(cluster, () -> present);
    }

    Duration longestHandshakeWait() {
        return scraper.longestHandshakeWait();
    }

    /** In the order in which they start. */
    List<Deployable> verticles() {
        return List.of(followers, scraper);
    }

    private LookReader readerFor(ClusterConfig cluster) {
        details().remove(cluster.name());
        LookReader reader = profiles.readerFor(cluster, isOtherClustersInstance(cluster));
        reader.attach(readerContext);
        Restored before = restored;
        if (before != null) {
            Optional.ofNullable(before.positions().get(cluster.name())).ifPresent(reader::restore);
            reader.resume(before.until(), before.standing().getOrDefault(cluster.name(), List.of()));
        }
        return reader;
    }

    /** Reads exactly these clusters. New readers continue from the verdicts that were active at {@code until}, unless that is {@link Instant#MIN}. */
    Future<Void> apply(
            List<ClusterConfig> clusters,
            Map<String, List<Verdict>> standing,
            Map<String, StoredPosition> positions,
            Instant until) {
        present = clusters;
        details().retain(clusters.stream().map(ClusterConfig::name));
        restored = until.equals(Instant.MIN) ? null : new Restored(until, standing, positions);
        List<ClusterConfig> faultyFirst = clusters.stream()
                .sorted(Comparator.comparing(cluster -> standing.getOrDefault(cluster.name(), List.of()).stream()
                        .noneMatch(Verdict::firing)))
                .toList();
        return Future.join(followers.apply(clusters), scraper.apply(faultyFirst))
                .<Void>mapEmpty()
                .andThen(applied -> restored = null);
    }

    /** The member details that profiles report beside their readings. */
    DetailBoard details() {
        return readerContext.details();
    }

    CheckpointExchange checkpoints() {
        return scraper.checkpoints();
    }

    LogTally.Sum logs() {
        return followers.sum();
    }

    void clearLogCursors() {
        followers.clearCursors();
    }

    /** Returns the endpoint for a member's pushed log, or null if it has none. */
    @Nullable
    PushDoor door(String cluster, String member) {
        return followers.door(cluster, member);
    }
}
