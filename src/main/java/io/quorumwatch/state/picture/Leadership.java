package io.quorumwatch.state.picture;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who leads.
 *
 * @param leaders the responding members that lead at the same time, in configuration order
 * @param last the most recent sole leader, whether or not it still leads; null if none has been seen
 * @param since when this began, as far as the agent saw it; null before the first scrape
 * @param doubt why the kind is {@link Kind#UNKNOWN}; null for any other
 * @param vacancy the present period without a leader that is seen or heard; null while there is one
 */
public record Leadership(
        Kind kind,
        List<String> leaders,
        @Nullable String last,
        @Nullable Instant since,
        Set<Sign> evidence,
        @Nullable UnknownReason doubt,
        @Nullable Vacancy vacancy) {

    /** The conclusion. */
    public enum Kind {
        ONE,
        SEVERAL,
        /** There is a leader, but it does not respond to the agent or is not configured. */
        HIDDEN,
        NONE,
        UNKNOWN
    }

    /** An observation about the leader. */
    public enum Sign {
        /** A responding member says that it leads. */
        CLAIMED,
        /** A joined member hears a leader. */
        HEARD,
        /** The log or the rounds have just advanced. */
        ADVANCES,
        /** The leader commits entries that need a majority. */
        COMMITS,
        /** So many voters report having no leader that the rest are no majority. */
        RULED_OUT,
        /** Nobody holds the leader lock in the external store, and no unseen member is known to run. */
        LOCK_FREE
    }

    public Leadership {
        leaders = List.copyOf(leaders);
        evidence = Set.copyOf(evidence);
    }

    /** The leader's name; null unless exactly one responding member leads. */
    public @Nullable String leader() {
        return kind == Kind.ONE ? leaders.get(0) : null;
    }

    public boolean has(Sign sign) {
        return evidence.contains(sign);
    }

    /** Where a commit needs a majority, a second leader of the same cluster has merely not stepped down yet. */
    public static boolean onlyOneCanCommit(List<ObservedMember> leaders) {
        return leaders.stream()
                .allMatch(leader -> leader.signals().has(Signal.MAJORITY_INDEX)
                        && leaders.stream().allMatch(other -> other.equals(leader) || isPeer(leader, other)));
    }

    private static boolean isPeer(ObservedMember leader, ObservedMember other) {
        String id = leader.identity();
        return leader.linkTo(other) != null && (id == null || !id.equals(other.identity()));
    }

    /** Whether at least one member is proven to lead. */
    public boolean exists() {
        return kind == Kind.ONE || kind == Kind.SEVERAL || kind == Kind.HIDDEN;
    }
}
