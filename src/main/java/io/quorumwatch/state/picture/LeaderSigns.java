package io.quorumwatch.state.picture;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What earlier scrapes of the group add to the present evidence of a leader.
 *
 * @param advancesUntil until when the latest progress of the log or the rounds proves that there is one
 * @param scrapedAt the latest successful scrape; after a gap there may have been a leader in between
 * @param majoritySince since when a majority of the voters has responded; null if it does not
 * @param lockWitness a member that reaches the external store, and finds the leader lock free; null if there is none
 */
record LeaderSigns(
        Instant advancesUntil,
        Instant scrapedAt,
        @Nullable Instant majoritySince,
        @Nullable Vacancy vacancy,
        @Nullable String lockWitness) {

    static final LeaderSigns NONE = new LeaderSigns(Instant.MIN, Instant.MIN, null, null, null);

    /** When the member last read the store that elects the leader, if it knows of no lock holder; otherwise 0. */
    private static final String LOCK_FREE_AT = "lock-free-at";

    /** The signs after the member's scrape, which produced this state. */
    LeaderSigns with(ClusterState state, ObservedMember scraped, Instant now) {
        Membership membership = state.membership();
        Duration staleAfter = state.plan().staleAfter();
        int responding = 0;
        boolean heard = false;
        List<ObservedMember> joined = new ArrayList<>();
        for (ObservedMember member : state.members()) {
            if (member.reachable(now) && membership.group().contains(member.name())) {
                responding += membership.voters().contains(member.name()) ? 1 : 0;
                if (member.signals().isTrue(Signal.IN_GROUP)) {
                    joined.add(member);
                    heard |= member.signals().isTrue(Signal.HEARS_LEADER);
                }
            }
        }
        boolean gap = scraped.up() && scrapedAt.isBefore(now.minus(staleAfter));
        return new LeaderSigns(
                advancesUntilAfter(state.plan(), scraped, now),
                scraped.up() ? now : scrapedAt,
                Instants.since(majoritySince, responding >= membership.majority(), now),
                heard || !state.leaders(now).isEmpty() ? null : Vacancy.after(gap ? null : vacancy, joined, now),
                lockWitnessAfter(scraped, now));
    }

    private Instant advancesUntilAfter(WatchPlan plan, ObservedMember scraped, Instant now) {
        if (scraped.advanced()) {
            return now.plus(plan.staleAfter());
        }
        if (!scraped.up() || !advances(now)) {
            return advancesUntil;
        }
        Instant usualEnd =
                advancesUntil.minus(plan.staleAfter()).plus(plan.cadence().usuallyStaleAfter());
        return now.isBefore(usualEnd) ? advancesUntil : usualEnd;
    }

    /** A member that is cut off from the store knows of no lock holder either, so it must have read the store again since. */
    private @Nullable String lockWitnessAfter(ObservedMember scraped, Instant now) {
        double readAt = scraped.signals().get(LOCK_FREE_AT);
        if (scraped.name().equals(lockWitness)) {
            return scraped.reachable(now) && readAt > 0 ? lockWitness : null;
        }
        MemberReading previous = scraped.previousSuccess();
        double readBefore = previous == null ? 0 : previous.signals().get(LOCK_FREE_AT);
        return scraped.up() && readBefore > 0 && readAt > readBefore ? scraped.name() : lockWitness;
    }

    boolean advances(Instant now) {
        return now.isBefore(advancesUntil);
    }

    /** Since when no leader can have gone unnoticed behind an unreachable majority; null if one can have until now. */
    @Nullable
    Instant absentSince() {
        return vacancy == null || majoritySince == null
                ? null
                : Instants.later(advancesUntil, Instants.later(vacancy.since(), majoritySince));
    }
}
