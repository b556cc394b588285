package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;

/**
 * Whether a member that we do not see may lead those that we see. A time-out proves nothing of whoever does not answer us, and one that
 * has a vote but is not configured is never asked at all. A log that stands still is no proof either: nothing may have been written.
 */
final class HiddenLeader {

    private HiddenLeader() {}

    /** Whether a hidden member may lead: the voters that are not known to be leaderless could form a majority. */
    static boolean isPossible(Instant now, ClusterView view) {
        int leaderless =
                view.count(member -> !member.learns() && member.joined(now) && followsNobody(now, view, member));
        return (view.hidden(now) != null || view.unnamed() > 0)
                && view.votes() - leaderless >= view.state().membership().majority();
    }

    /** Whether a member that is linked to a majority follows a leader that is not configured. */
    static boolean isUnwatched(Instant now, ClusterView view) {
        return view.unnamed() > 0
                && view.hidden(now) == null
                && view.count(member -> member.joined(now)
                                && member.signals().isTrue(Signal.HEARS_LEADER)
                                && member.signals().get(Signal.BONDS) + 1
                                        >= view.state().membership().majority())
                        > 0;
    }

    /** Leaders are heard over bonds, so one whose every bond is to somebody who is seen follows nobody else. */
    private static boolean followsNobody(Instant now, ClusterView view, MemberView member) {
        return member.signals().isFalse(Signal.HEARS_LEADER)
                || member.signals().get(Signal.BONDS) <= view.bondsWithSeen(member, now);
    }

    /** Whether so many voters report having no leader that the rest are no majority. With an even number of voters, half are enough. */
    static boolean isRuledOut(Instant now, ClusterView view) {
        int leaderless = view.count(member ->
                !member.learns() && member.joined(now) && member.signals().isFalse(Signal.HEARS_LEADER));
        return leaderless > 0
                && view.votes() - leaderless < view.state().membership().majority();
    }
}
