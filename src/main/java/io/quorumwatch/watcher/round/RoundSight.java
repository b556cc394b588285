package io.quorumwatch.watcher.round;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.MemberView.Sight;
import io.quorumwatch.state.picture.Voters;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Who could have told of a round, by a page or by a log: where nobody could, silence proves nothing. */
record RoundSight(ClusterTerms terms, KnownRounds rounds) {

    /** Why nobody tells of rounds. */
    UnknownReason silence(Instant now, ClusterView view) {
        if (rounds.catchesUp(now)) {
            return UnknownReason.NOT_LOOKED_YET;
        }
        // Logs that have told of rounds, and would not be heard now, are no blind spot of the configuration.
        return rounds.logsFollowed(now, view, voters(now, view).majority())
                ? UnknownReason.STALE
                : UnknownReason.NO_SIGNAL;
    }

    /**
     * No majority may be unaccounted for, that is neither seen nor known to be gone: it may finalize what it likes. Of an even number
     * one half may be unseen: it is none, and whatever it finalizes with another member is seen there.
     */
    @Nullable
    UnknownReason blind(Instant now, ClusterView view) {
        int accounted = view.count(member -> accounted(member, now));
        if (rounds.paged() && restIsNoMajority(accounted, voters(now, view))) {
            return null;
        }
        if (!view.allLooked()) {
            return UnknownReason.NOT_LOOKED_YET;
        }
        return view.count(member -> member.seen(now)) >= voters(now, view).majority()
                ? UnknownReason.BOOTING
                : UnknownReason.MAJORITY_UNSEEN;
    }

    /** Whether logs that are read now would tell of a round. */
    boolean logsTell(Instant now, ClusterView view) {
        return rounds.logsTell(now, view, voters(now, view).majority());
    }

    /** Why nobody knows how rounds go at present; null when somebody does. What the last ones were like says nothing of those unseen. */
    @Nullable
    UnknownReason untold(Instant now, ClusterView view) {
        if (!rounds.told()) {
            return UnknownReason.NO_SIGNAL;
        }
        if (rounds.loggedWithin(now) || logsTell(now, view)) {
            return null;
        }
        UnknownReason blind = blind(now, view);
        if (blind != null) {
            return blind;
        }
        return view.count(member -> member.joined(now)) == 0 ? UnknownReason.MEMBER_UNSEEN : null;
    }

    /**
     * Only looks prove that no round came in time: what was answered long before the deadline says nothing of the time since then, and
     * the look that showed the last round nothing of the next one. Whoever is still to be looked at with the others may bring it.
     */
    boolean hidesNoRound(Instant now, ClusterView view, Instant deadline) {
        Instant last = deadline.minus(terms.roundStallLimit());
        Instant moment = Instants.later(deadline, MemberView.nextLookAfter(last, terms.pollEvery()));
        return isLookedAtBy(moment, now, view)
                && view.count(member -> member.joined(now) && !member.triedBy(moment)) == 0;
    }

    /** Whether nobody was to be looked at since, because looks are further apart than the deadlines of rounds. */
    boolean awaitsLook(Instant now, ClusterView view) {
        return terms.pollEvery().compareTo(MemberView.AS_GOOD) > 0
                && isLookedAtBy(now.minus(terms.pollEvery()), now, view);
    }

    private boolean isLookedAtBy(Instant moment, Instant now, ClusterView view) {
        int shown = view.count(member -> accounted(member, now) && member.lookedAtBy(moment, now));
        return restIsNoMajority(shown, voters(now, view));
    }

    private static boolean accounted(MemberView member, Instant now) {
        return member.joined(now) || member.sight(now) == Sight.GONE;
    }

    private static boolean restIsNoMajority(int known, Voters voters) {
        return voters.total() - known < voters.majority();
    }

    private static Voters voters(Instant now, ClusterView view) {
        return view.picture(now).quorum().voters();
    }
}
