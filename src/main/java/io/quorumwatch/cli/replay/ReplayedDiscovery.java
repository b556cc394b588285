package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.discovery.ReplayedRoster;
import io.quorumwatch.source.scrape.reader.Look;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The members of one cluster during a replay. The roster decides again if its inputs were recorded; otherwise the recorder's choice applies. */
final class ReplayedDiscovery {

    private final ClusterConfig cluster;
    private final Profiles profiles;
    private @Nullable ReplayedRoster roster;
    private @Nullable List<MemberConfig> members;

    ReplayedDiscovery(ClusterConfig cluster, Profiles profiles) {
        this.cluster = cluster;
        this.profiles = profiles;
    }

    /** Returns the members from now on, or null if they stay the same. */
    @Nullable
    List<MemberConfig> apply(MemberChange change) {
        if (change.inputs() == null) {
            return change.members();
        }
        if (roster == null) {
            roster = new ReplayedRoster(cluster, MemberLists.terms(profiles, cluster));
        }
        roster.update(change.inputs(), change.members());
        return advanceTo(change.at());
    }

    /** Returns the members from now on, or null if they stay the same. */
    @Nullable
    List<MemberConfig> advanceTo(Instant now) {
        List<MemberConfig> next = roster == null ? null : roster.resolve(now);
        if (next == null || next.equals(members)) {
            return null;
        }
        members = next;
        return next;
    }

    void observe(Look scrape, MemberReading reading) {
        if (roster != null) {
            roster.observe(scrape, reading);
        }
    }
}
