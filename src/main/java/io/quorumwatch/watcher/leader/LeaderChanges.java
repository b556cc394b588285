package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.EventWindow;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the changes of leadership in the last 15 minutes (facts/field.md 5.2): as seen from here, and as the members themselves
 * count them where they do, whichever is more, because a change between two looks is seen only by the members.
 */
final class LeaderChanges {

    private static final Duration WINDOW = Duration.ofMinutes(15);

    private final EventWindow seen = new EventWindow(WINDOW);
    private final Map<String, EventWindow> counted = new HashMap<>();
    private final EventWindow before = new EventWindow(WINDOW);

    /** The longest time from a leader's last scrape, through a handover and its stop, to its return. */
    private static final Duration RESTART = Duration.ofMinutes(2);

    /** Each restart of a leader excuses one change. Too many restarts have their own condition. */
    private final EventWindow excused = new EventWindow(WINDOW);

    private final Map<String, Instant> lastLed = new HashMap<>();

    /** Those that an agent before this one had counted. */
    void resume(List<Instant> times) {
        times.forEach(time -> before.add(time, 1));
    }

    void keepOnly(Set<String> members) {
        counted.keySet().retainAll(members);
        lastLed.keySet().retainAll(members);
    }

    void read(ClusterView view, MemberReading reading) {
        Instant now = reading.answeredAt();
        Instant led = reading.restarted() ? lastLed.remove(reading.member()) : null;
        if (led != null && now.isBefore(led.plus(RESTART))) {
            excused.add(now, 1);
        }
        if (reading.signals().isTrue(Signal.LEADS)) {
            lastLed.put(reading.member(), now);
        }
        if (view.state().leaderReplaced()) {
            seen.add(now, 1);
        }
        ObservedMember member = view.state().member(reading.member());
        double more = member != null && member.up() ? member.increase(Signal.LEADER_CHANGES) : 0;
        if (more > 0) {
            counted.computeIfAbsent(reading.member(), name -> new EventWindow(WINDOW))
                    .add(now, more);
        }
    }

    double count(Instant now) {
        return before.count(now) + Math.max(0, most(now).count(now) - excused.count(now));
    }

    /** When each of them was, the oldest first. */
    List<Instant> times(Instant now) {
        List<Instant> times = new ArrayList<>(before.times(now));
        most(now).times(now).stream().skip((long) excused.count(now)).forEach(times::add);
        return times;
    }

    /** Whoever has counted most. */
    private EventWindow most(Instant now) {
        EventWindow most = seen;
        for (EventWindow window : counted.values()) {
            most = window.count(now) > most.count(now) ? window : most;
        }
        return most;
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
