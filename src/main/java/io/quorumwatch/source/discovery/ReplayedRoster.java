package io.quorumwatch.source.discovery;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.source.scrape.reader.Look;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides again which members of a recorded cluster are watched, as {@link MemberDiscovery} would have. Pure. */
public final class ReplayedRoster {

    /** Stands for TLS settings, which are not recorded. A replay opens no connection. */
    private static final Access WITH_TLS = new Access(null, null, null, null, "recorded", false);

    /** The kind of source is not recorded. With this one, the roster keeps a silent leader for as long as the recorder did. */
    private static final String ANY_SOURCE = "recorded";

    private final Roster roster = new Roster();
    private final MemberTerms terms;
    private final Map<String, Pod> pods = new HashMap<>();
    private ClusterConfig cluster;
    private Found discovered = Found.NOTHING;
    private Instant dueAt = Instant.MAX;

    public ReplayedRoster(ClusterConfig cluster, MemberTerms terms) {
        this.cluster = cluster;
        this.terms = terms;
    }

    /** Takes the next recorded inputs. Of the members that the recorder {@code watched}, only the pods and the former leaders are used. */
    public void update(RosterInputs inputs, List<MemberConfig> watched) {
        Access access = inputs.tls() ? WITH_TLS : Access.PLAIN;
        DiscoverConfig discover = new DiscoverConfig(
                List.of(), Path.of(""), ANY_SOURCE, "SRV", 0, access, false, inputs.memberList(), null);
        cluster = new ClusterConfig(
                cluster.name(),
                cluster.profile(),
                cluster.pollEvery(),
                cluster.scrapeTimeout(),
                cluster.critical(),
                cluster.parameters(),
                cluster.thresholds(),
                inputs.configured(),
                discover);
        discovered = new Found(inputs.discovered(), List.of());
        roster.keepLeadersAmong(watched);
        pods.clear();
        for (MemberConfig member : watched) {
            if (member.pod() != null) {
                pods.put(member.name(), member.pod());
            }
        }
        dueAt = Instant.MIN;
    }

    public void observe(Look scrape, MemberReading reading) {
        if (roster.observe(terms, scrape, reading) != Roster.News.NONE && dueAt.equals(Instant.MAX)) {
            dueAt = reading.answeredAt().plus(MemberDiscovery.BATCH_WINDOW);
        }
    }

    /** Returns the members to watch, or null if they cannot have changed since the last call. */
    public @Nullable List<MemberConfig> resolve(Instant now) {
        if (now.isBefore(dueAt)) {
            return null;
        }
        dueAt = Instant.MAX;
        return roster.resolve(cluster, terms, List.of(discovered)).members().stream()
                .map(member -> pods.containsKey(member.name()) ? member.withPod(pods.get(member.name())) : member)
                .toList();
    }
}
