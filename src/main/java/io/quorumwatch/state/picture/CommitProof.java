package io.quorumwatch.state.picture;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Cadence;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A leader advanced an index that only a majority can advance.
 *
 * @param after the commit happened after this time
 * @param until when the leader's next scrape is overdue
 */
record CommitProof(String leader, Instant after, Instant until) {

    static final CommitProof NONE = new CommitProof("", Instant.MIN, Instant.MIN);

    /** The proof after the member's scrape, which produced this state. */
    CommitProof with(ClusterState state, ObservedMember member, Instant now) {
        CommitProof next = shownBy(state, member, now);
        if (!state.plan().cadence().isSlow()) {
            return next == null ? this : next;
        }
        CommitProof latest = next == null ? this : next;
        boolean superseded = next == null
                && member.name().equals(leader)
                && !isFresh(state.plan().cadence(), now);
        return now.isBefore(latest.until) && (superseded || latest.mayPrecedeFailure(state))
                ? new CommitProof(latest.leader, latest.after, now)
                : latest;
    }

    private static @Nullable CommitProof shownBy(ClusterState state, ObservedMember member, Instant now) {
        // Where followers connect only to their leader, every commit needs a majority.
        Signal index =
                state.plan().catalogue().topology() == Topology.LEADER ? Signal.COMMIT_INDEX : Signal.MAJORITY_INDEX;
        MemberReading previous = member.previousSuccess();
        if (previous == null
                || !member.up()
                || !previous.signals().isTrue(Signal.LEADS)
                || !member.signals().isTrue(Signal.LEADS)
                || member.signals().isFalse(Signal.IN_GROUP)
                || !state.membership().group().contains(member.name())
                || member.increase(index) == 0) {
            return null;
        }
        return new CommitProof(
                member.name(),
                previous.askedAt(),
                now.plus(validity(state.plan().terms().pollEvery())));
    }

    private static Duration validity(Duration interval) {
        return Duration.ofMillis(interval.toMillis() * 3 / 2);
    }

    /** Whether it would still be valid at the usual interval. */
    private boolean isFresh(Cadence cadence, Instant now) {
        return now.plus(validity(cadence.interval()))
                .minus(validity(cadence.usual()))
                .isBefore(until);
    }

    /** Whether a voter's scrapes began to fail after the earliest time of the commit, so that it may still have taken part. */
    private boolean mayPrecedeFailure(ClusterState state) {
        return state.members().stream()
                .filter(member -> state.membership().voters().contains(member.name()))
                .map(ObservedMember::failingSince)
                .anyMatch(since -> since != null && since.isAfter(after.plus(Cadence.JITTER)));
    }

    boolean isCurrent(ClusterState state, Instant now) {
        ObservedMember member = now.isBefore(until) ? state.member(leader) : null;
        return member != null && member.reachable(now);
    }

    /** Whether a leader that is still in office committed well after the member had gone. */
    boolean outlasts(Presence gone, ClusterState state, Instant now) {
        ObservedMember member = state.member(leader);
        return gone.since() != null
                && gone.since().plus(state.plan().staleAfter()).isBefore(after)
                && member != null
                && member.reachable(now)
                && member.signals().isTrue(Signal.LEADS)
                && member.leadsSince().isBefore(until);
    }
}
