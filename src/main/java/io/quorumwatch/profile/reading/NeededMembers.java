package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.definition.Profile;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives {@link Signal#MEMBERS_NEEDED} for a cluster without a member list, in which any member may be a non-voter. The leader reports
 * which members are healthy, and how many voters it can spare. Their difference is a number of members that certainly holds a quorum. It
 * stays valid after a failure that the leader has not noticed yet.
 */
final class NeededMembers {

    private static final String SPARE_VOTERS = "spare-voters";

    private final Profile profile;
    private final PeerNames names;
    private final boolean supported;
    private List<MemberConfig> members = List.of();
    private boolean votersDeclared;

    /** The latest report outlasts its leader, because a new one needs time for its own. */
    private Map<String, Boolean> health = Map.of();

    private Signals reported = Signals.NONE;

    NeededMembers(Profile profile, PeerNames names) {
        this.profile = profile;
        this.names = names;
        supported =
                profile.namedSignals().stream().anyMatch(signal -> signal.name().equals(SPARE_VOTERS));
    }

    void change(ClusterConfig cluster) {
        members = cluster.members();
        votersDeclared = cluster.parameters().number("committee-size", 0) > 0;
    }

    /** Takes a scrape of the leader. Returns {@code NaN} if a majority of the configured voters is enough. */
    double read(Signals leader, PeerReport report) {
        if (!supported || !leader.has(Signal.COMMIT_INDEX)) {
            return Double.NaN;
        }
        if (leader.has(SPARE_VOTERS) && !report.health().isEmpty()) {
            health = report.health();
            reported = leader;
        }
        if (health.isEmpty() && votersDeclared) {
            return Double.NaN;
        }
        int voters = (int) members.stream().filter(this::isVoter).count();
        double needed = health.isEmpty() ? voters : healthyVoters() - reported.get(SPARE_VOTERS);
        return needed > ClusterTerms.majorityOf(voters) ? needed : Double.NaN;
    }

    /** At most this many configured voters were healthy in the report. */
    private double healthyVoters() {
        Map<String, Boolean> unmatched = new HashMap<>(health);
        int healthy = 0;
        int unidentified = 0;
        for (MemberConfig member : members) {
            String id = names.identityOf(member.name());
            Boolean row = unmatched.remove(id);
            if (isVoter(member)) {
                unidentified += id == null ? 1 : 0;
                healthy += row != null && row ? 1 : 0;
            }
        }
        healthy += Math.min(unidentified, Collections.frequency(unmatched.values(), true));
        // A removed member's row can stay behind with its last value.
        double size = reported.get(Signal.COMMITTEE_SIZE);
        return size < healthy ? size : healthy;
    }

    private boolean isVoter(MemberConfig member) {
        return profile.voters().contains(member.role());
    }
}
