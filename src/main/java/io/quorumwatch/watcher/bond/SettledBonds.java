package io.quorumwatch.watcher.bond;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.picture.Picture;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers which members have had all their bonds since they last joined, because a bond that was lost and a bond that has not
 * been made yet look the same. Members of a small universe need up to 67.5 s to find one another (facts/mosaik.md 3.4).
 */
final class SettledBonds {

    private static final Duration TO_FIND_ONE_ANOTHER = Duration.ofSeconds(60);

    private static final Duration TO_REACH_A_NEW_LEADER = Duration.ofSeconds(5);

    private final Set<String> settled = new HashSet<>();

    /** The most bonds that members have had since they last joined, of those that have not had all. */
    private final Map<String, Double> most = new HashMap<>();

    private Instant connectingUntil = Instant.MIN;

    void keepOnly(Set<String> members) {
        settled.retainAll(members);
        most.keySet().retainAll(members);
    }

    void read(ClusterView view, MemberView member, Instant now) {
        if (!member.joined(now)) {
            if (member.sight(now) != MemberView.Sight.UNSEEN) {
                forget(member);
            }
            return;
        }
        if (member.page() != null && member.page().restarted()) {
            forget(member);
        }
        Picture picture = view.picture(now);
        double bonds = picture.links().reportOf(member.name()).count();
        if (member.claim().leads() && bonds + 1 < picture.quorum().voters().majority()) {
            connectingUntil = member.leadsSince().plus(TO_REACH_A_NEW_LEADER);
        }
        // Not against those who are there: while members come up one by one, each has a bond to everybody for a moment.
        if (bonds >= view.committee().size() - 1) {
            settled.add(member.name());
            most.remove(member.name());
        } else if (bonds > most.getOrDefault(member.name(), 0.0)) {
            most.put(member.name(), bonds);
        }
    }

    private void forget(MemberView member) {
        settled.remove(member.name());
        most.remove(member.name());
    }

    /** Whether a bond that the member lacks counts as lost rather than as not yet made. */
    boolean settled(MemberView member, Instant now) {
        Instant joined = member.joinedAt();
        return joined == null || settled.contains(member.name()) || !now.isBefore(joined.plus(TO_FIND_ONE_ANOTHER));
    }

    /** Whether its peers may lack bonds to it that are not made yet: it has just joined, and has not lost any since. */
    boolean stillBonds(ClusterView view, String name, Instant now) {
        MemberView member = view.member(name);
        return member != null
                && !settled(member, now)
                && !(view.picture(now).links().reportOf(name).count() < most.getOrDefault(name, 0.0));
    }

    /** When the youngest member's grace ends; {@link Instant#MAX} when no grace is running. */
    Instant nextSettled(ClusterView view, Instant now) {
        Instant next = Instant.MAX;
        for (MemberView member : view.committee()) {
            Instant joined = member.joinedAt();
            if (joined != null && !settled(member, now)) {
                Instant end = joined.plus(TO_FIND_ONE_ANOTHER);
                next = Instants.earlier(next, end);
            }
        }
        return next;
    }

    /** Whether the leader has only just taken over or become reachable again, and did so without links to a majority. */
    boolean leaderIsConnecting(ClusterView view, Instant now) {
        return now.isBefore(connectingUntil) && view.singleLeader(now) != null;
    }
}
