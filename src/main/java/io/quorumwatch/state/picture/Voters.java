package io.quorumwatch.state.picture;

import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Where a cluster's votes are.
 *
 * @param total the number of votes, including those of members that are not configured
 * @param majority how many a quorum needs
 * @param configuredMajority how many it needs by the configuration alone; a member that was bootstrapped alone is a majority by its own list
 * @param configured the voters that are configured, in that order
 * @param starting how many respond from outside their group, and still have time to join it
 * @param outside those that respond from outside their group and have no such time
 * @param absent how many refuse connections without a peer that vouches for them
 */
public record Voters(
        int total,
        int majority,
        int configuredMajority,
        List<Presence> configured,
        int starting,
        List<String> outside,
        int absent) {

    static Voters of(ClusterState state, Presences presences, Restored restored, Instant now) {
        Membership membership = state.membership();
        List<Presence> voters = presences.group().stream()
                .filter(member -> membership.voters().contains(member.member()))
                .toList();
        List<String> notJoined = voters.stream()
                .filter(voter -> voter.responds() && !voter.isJoined())
                .map(Presence::member)
                .toList();
        List<String> outside = notJoined.stream()
                .filter(name -> restored.outside().contains(name) || !hasTimeToJoin(state, name, now))
                .toList();
        return new Voters(
                membership.votes(),
                membership.majority(),
                state.plan().terms().majority(),
                voters,
                notJoined.size() - outside.size(),
                outside,
                presences.absentAmong(voters));
    }

    /** In a cluster that has served, only a new member that joins under a leader has. */
    private static boolean hasTimeToJoin(ClusterState state, String name, Instant now) {
        Instant left = Objects.requireNonNull(state.member(name)).lifecycle().leftAt();
        return state.hasServed()
                ? left == null && !state.leaders(now).isEmpty()
                : left == null || now.isBefore(left.plus(state.plan().periods().bootsWithin()));
    }

    /** How many configured voters match. */
    public int count(Predicate<Presence> filter) {
        int count = 0;
        for (Presence voter : configured) {
            count += filter.test(voter) ? 1 : 0;
        }
        return count;
    }

    /** Whether the voters that match are a majority. */
    public boolean areMajority(Predicate<Presence> filter) {
        return count(filter) >= majority;
    }

    /** Whether a majority is left without the voters that match. Those that are not configured count as left. */
    public boolean haveMajorityWithout(Predicate<Presence> filter) {
        return total - count(filter) >= majority;
    }

    /** Whether the voters that match are a majority both of the cluster's own list and of the configuration. */
    public boolean areCertainMajority(Predicate<Presence> filter) {
        return count(filter) >= Math.max(majority, configuredMajority);
    }

    /** How many of the voters that match must return for a majority. */
    public int shortfallWithout(Predicate<Presence> filter) {
        return Math.max(0, majority - (total - count(filter)));
    }

    public int joined() {
        return count(Presence::isJoined);
    }

    /** How many neither respond nor are absent, including those that are not configured. */
    public int unseen() {
        return Math.max(0, total - count(Presence::responds) - absent);
    }

    /** How many may still take part in a majority. There can be more members than votes while some are replaced. */
    public int possible() {
        return Math.max(total, configured.size()) - absent - outside.size();
    }
}
