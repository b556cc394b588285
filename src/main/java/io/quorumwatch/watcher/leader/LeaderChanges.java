package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.watcher.rule.EventWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the changes of leadership in the last 15 minutes (facts/field.md 5.2): as seen from here, and as the members themselves
 * count them where they do, whichever is more, because a change between two looks is seen only by the members. A majority of them must agree: a
 * follower that loses its leader and finds it again counts a change too.
 */
final class LeaderChanges {

    private static final Duration WINDOW = Duration.ofMinutes(15);

    private final EventWindow seen = new EventWindow(WINDOW);
    private final Map<String, EventWindow> counted = new HashMap<>();
    private final EventWindow before = new EventWindow(WINDOW);

    private final Handovers handovers = new Handovers(WINDOW);

    /** How many members must have counted a change: a majority, or all that respond and count if those are fewer. */
    private int witnesses = 1;

    /** Those that an agent before this one had counted. */
    void resume(List<Instant> times) {
        times.forEach(time -> before.add(time, 1));
    }

    void keepOnly(Set<String> members) {
        counted.keySet().retainAll(members);
    }

    void read(ClusterView view, MemberReading reading) {
        Instant now = reading.answeredAt();
        handovers.read(view, reading);
        if (view.state().leaderReplaced()) {
            seen.add(now, 1);
        }
        ObservedMember member = view.state().member(reading.member());
        double more = member != null && member.up() ? reported(member) : 0;
        if (more > 0) {
            int counting = view.count(each -> each.seen(now) && each.signals().has(Signal.LEADER_CHANGES));
            witnesses = Math.max(
                    1, Math.min(counting, view.picture(now).quorum().voters().majority()));
            counted.computeIfAbsent(reading.member(), name -> new EventWindow(WINDOW))
                    .add(now, more);
        }
    }

    double count(Instant now) {
        return before.count(now) + unplanned(most(now), now);
    }

    /** When each of them was, the oldest first. */
    List<Instant> times(Instant now) {
        List<Instant> times = new ArrayList<>(before.times(now));
        times.addAll(handovers.unplanned(most(now).times(now)));
        return times;
    }

    /** When no more than the limit will be left, if no further change happens; null if that is so already. */
    @Nullable
    Instant clearsAt(double limit, Instant now) {
        List<Instant> times = times(now);
        int excess = times.size() - (int) limit;
        return excess > 0 ? times.get(excess - 1).plus(WINDOW) : null;
    }

    /** A process also counts the first leader that it learns of, which is no change. */
    private static double reported(ObservedMember member) {
        double increase = member.increase(Signal.LEADER_CHANGES);
        return increase == member.signals().get(Signal.LEADER_CHANGES) ? increase - 1 : increase;
    }

    /** A window lists only its newest times, so the planned changes are subtracted from its count. */
    private double unplanned(EventWindow window, Instant now) {
        List<Instant> times = window.times(now);
        return window.count(now) - (times.size() - handovers.unplanned(times).size());
    }

    /** The highest count that the agent has seen itself, or that enough members have reached. */
    private EventWindow most(Instant now) {
        if (counted.size() < witnesses) {
            return seen;
        }
        EventWindow agreed = counted.values().stream()
                .sorted(Comparator.comparingDouble(window -> -unplanned(window, now)))
                .toList()
                .get(witnesses - 1);
        return unplanned(agreed, now) > unplanned(seen, now) ? agreed : seen;
    }

    Instant nextLeaving(Instant now) {
        Instant next = Instants.earlier(before.nextLeaving(now), seen.nextLeaving(now));
        for (EventWindow window : counted.values()) {
            Instant leaving = window.nextLeaving(now);
            next = Instants.earlier(next, leaving);
        }
        return next;
    }
}
