package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.JsonSources;
import io.quorumwatch.source.discovery.DiscoveryListener;
import io.quorumwatch.source.discovery.DiscoverySettings;
import io.quorumwatch.source.discovery.MemberDiscovery;
import io.quorumwatch.source.discovery.RosterInputs;
import io.quorumwatch.source.logs.EventReader;
import io.quorumwatch.source.logs.LogFollowers;
import io.quorumwatch.source.logs.LogSettings;
import io.quorumwatch.source.scrape.MemberScraper;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.source.scrape.reader.Look;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Looks at members and follows their logs by the same parts as an agent, at the same times, and hands to a recording what an agent would
 * have judged.
 */
public final class Recorder extends VerticleBase {

    /** Thirty times the page of a real etcd member; a larger one is left out. */
    public static final int LARGEST_PAGE = 4 << 20;

    private final List<ClusterConfig> clusters;
    private final Profiles profiles;
    private final Map<String, JsonSources> json = new HashMap<>();
    private final RecordingQueue recording;
    private final ScrapeSettings settings;
    private final AgentClock clock;
    private final LogFollowers followers;
    private final Map<Target, String> unscraped = new ConcurrentHashMap<>();
    private boolean hasMembers;
    private @Nullable MemberScraper scraper;

    /** Identifies a member by its address, because discovery can rename it after its first scrape. */
    private record Target(String cluster, @Nullable String address) {}

    /** @param recording where it goes; closed by whoever made it, when this has been undeployed */
    public Recorder(
            List<ClusterConfig> clusters,
            Profiles profiles,
            RecordingQueue recording,
            ScrapeSettings settings,
            AgentClock clock) {
        this.clusters = List.copyOf(clusters);
        this.profiles = profiles;
        clusters.forEach(
                cluster -> json.put(cluster.name(), profiles.profile(cluster).json()));
        this.recording = recording;
        this.settings = settings.keeping(LARGEST_PAGE);
        this.clock = clock;
        followers = new LogFollowers(Lines::new, this::hear, LogSettings.in(null), clock);
    }

    @Override
    public Future<?> start() {
        MemberDiscovery discovery = new MemberDiscovery(
                cluster -> MemberLists.terms(profiles, cluster), new Members(), DiscoverySettings.usual(), clock, null);
        // The profile's reader is asked too: it knows which members have been restarted, and the scraper is told.
        scraper = new MemberScraper(
                profiles::readerFor,
                reading -> {},
                discovery.observing((look, bytes, took) -> onScrape(look)),
                settings,
                clock);
        return vertx.deployVerticle(scraper)
                .compose(scraping -> vertx.deployVerticle(followers))
                .compose(following -> vertx.deployVerticle(discovery))
                .compose(deployed -> discovery.watch(new AgentConfig(
                        new AgentConfig.AgentSettings(
                                "record", null, AgentConfig.AgentSettings.DEFAULT_MAX_MEMBERS, AllowedHosts.NONE),
                        AgentConfig.HttpSettings.DISABLED.withListen("", 0),
                        new AgentConfig.NotifySettings(List.of(), List.of()),
                        clusters,
                        List.of(),
                        null,
                        null)))
                .compose(this::apply);
    }

    /**
     * Returns the initial members whose first scrape has not ended, each as {@code CLUSTER/MEMBER}. Members that have only logs, or that
     * discovery has since moved or removed, are not listed. May be called from any thread.
     */
    public List<String> unscrapedMembers() {
        return unscraped.values().stream().sorted().toList();
    }

    private void onScrape(Look scrape) {
        recording.add(withoutUnreadText(scrape));
        unscraped.remove(new Target(scrape.watched(), scrape.member().address()));
    }

    /** Tracks only the initial members, because a later one is not scraped before the next interval. */
    private void trackMembers(List<ClusterConfig> found) {
        Map<Target, String> current = new HashMap<>();
        for (ClusterConfig cluster : found) {
            for (MemberConfig member : cluster.members()) {
                if (member.metrics() != null) {
                    current.put(new Target(cluster.name(), member.address()), cluster.name() + "/" + member.name());
                }
            }
        }
        if (hasMembers) {
            unscraped.keySet().retainAll(current.keySet());
        } else {
            unscraped.putAll(current);
            hasMembers = true;
        }
    }

    private Future<?> apply(AgentConfig found) {
        trackMembers(found.clusters());
        return Future.join(
                followers.apply(found.clusters()),
                Objects.requireNonNull(scraper).apply(found.clusters()));
    }

    private Look withoutUnreadText(Look look) {
        return look.responses().isEmpty()
                ? look
                : look.withResponses(
                        Objects.requireNonNull(json.get(look.watched())).withoutUnreadText(look.responses()));
    }

    private void hear(LogEvent event) {
        if (event.kind() == EventKind.LOG_FOLLOWED) {
            recording.follow(event.watched(), event.member());
        }
    }

    /** Follows discovery, and records each change of its inputs or of its result. */
    private final class Members implements DiscoveryListener {

        private final Map<String, MemberChange> latest = new HashMap<>();

        @Override
        public void found(AgentConfig configured, AgentConfig found) {
            context.runOnContext(now -> {
                var unused = apply(found);
            });
        }

        @Override
        public void resolved(ClusterConfig cluster, RosterInputs inputs) {
            MemberChange change = new MemberChange(clock.wall(), cluster.members(), inputs);
            MemberChange before = latest.put(cluster.name(), change);
            if (before == null || !change.members().equals(before.members()) || !inputs.equals(before.inputs())) {
                recording.add(cluster.name(), change);
            }
        }
    }

    /** Records the lines of a cluster's logs, and finds no meaning in them. */
    private final class Lines implements EventReader {

        private final String watched;

        private Lines(ClusterConfig cluster) {
            watched = cluster.name();
        }

        @Override
        public @Nullable LogEvent read(String member, String line, Instant readAt) {
            recording.add(watched, member, line, readAt);
            return null;
        }

        @Override
        public long unstructured() {
            return 0;
        }
    }
}
