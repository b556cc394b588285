package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts leader changes as the agent observes them and as each member reports them. Only members notice a change between two scrapes.
 *
 * @param leader the most recent sole leader
 * @param term the term of the member that was last seen to lead; {@code NaN} if none has reported one
 * @param replaced whether the latest reading showed a new one
 * @param changes the highest count so far; never decreases
 * @param served whether a leader has ever been seen together with a majority of joined voters
 */
record LeaderHistory(
        @Nullable String leader,
        double term,
        boolean replaced,
        long observed,
        Map<String, Long> reported,
        long changes,
        boolean served,
        WalHistory wal) {

    static final LeaderHistory NONE =
            new LeaderHistory(null, Double.NaN, false, 0, Map.of(), 0, false, WalHistory.NONE);

    LeaderHistory with(
            ObservedMember scraped,
            List<ObservedMember> members,
            @Nullable ObservedMember soleLeader,
            Membership membership) {
        String current = soleLeader == null || wal.lineage().isReplaced(soleLeader) ? leader : soleLeader.name();
        boolean changed = leader != null
                && !membership.duplicates().getOrDefault(leader, leader).equals(current)
                && !leader.equals(current);
        long nextObserved = observed + (changed ? 1 : 0);
        long increase = scraped.up() ? (long) scraped.increase(Signal.LEADER_CHANGES) : 0;
        Map<String, Long> nextReported = reported;
        if (increase > 0) {
            nextReported = new HashMap<>(reported);
            nextReported.merge(scraped.name(), increase, Long::sum);
        }
        long highest = Math.max(nextObserved, nextReported.getOrDefault(scraped.name(), 0L));
        boolean leads =
                scraped.signals().isTrue(Signal.LEADS) && scraped.signals().has(Signal.TERM);
        double nextTerm = scraped.up() && leads && !wal.lineage().isReplaced(scraped)
                ? scraped.signals().get(Signal.TERM)
                : term;
        return new LeaderHistory(
                current,
                nextTerm,
                changed,
                nextObserved,
                nextReported,
                Math.max(changes, highest),
                served,
                wal.with(scraped, members, named(current, members)));
    }

    private static @Nullable ObservedMember named(@Nullable String name, List<ObservedMember> members) {
        for (ObservedMember member : members) {
            if (member.name().equals(name)) {
                return member;
            }
        }
        return null;
    }

    LeaderHistory afterClockJump() {
        return new LeaderHistory(leader, term, replaced, observed, reported, changes, served, wal.afterClockJump());
    }

    LeaderHistory asServed() {
        return new LeaderHistory(leader, term, replaced, observed, reported, changes, true, wal);
    }

    /** Renaming the leader, or removing it from the configuration, is not a leader change. */
    LeaderHistory retain(Set<String> members) {
        Map<String, Long> retained = new HashMap<>(reported);
        retained.keySet().retainAll(members);
        return new LeaderHistory(
                leader != null && members.contains(leader) ? leader : null,
                term,
                false,
                observed,
                retained,
                changes,
                served,
                wal.retain(members));
    }
}
