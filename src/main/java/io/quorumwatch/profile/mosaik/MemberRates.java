package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.watcher.rule.RateWindow;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rates of related counters on each member. A restart, a decrease or the absence of the first counter resets all of them. */
final class MemberRates {

    private record History(MemberReading last, List<RateWindow> windows) {}

    private final Duration length;
    private final List<Signal> counters;
    private final Map<String, History> members = new HashMap<>();

    MemberRates(Duration length, Signal... counters) {
        this.length = length;
        this.counters = List.of(counters);
    }

    void add(MemberReading reading) {
        if (!reading.seen()) {
            return;
        }
        History before = members.get(reading.member());
        if (before == null || !continues(before.last(), reading)) {
            before = new History(
                    reading,
                    counters.stream().map(unused -> new RateWindow(length)).toList());
        }
        for (int i = 0; i < counters.size(); i++) {
            before.windows().get(i).add(reading.answeredAt(), change(counters.get(i), before.last(), reading));
        }
        members.put(reading.member(), new History(reading, before.windows()));
    }

    /** NaN until the counter has been observed for the whole window. */
    double perSecond(String member, Signal counter) {
        History history = members.get(member);
        RateWindow window = history == null ? null : history.windows().get(counters.indexOf(counter));
        return window != null && window.isFull() ? window.perSecond() : Double.NaN;
    }

    void retain(Set<String> names) {
        members.keySet().retainAll(names);
    }

    private boolean continues(MemberReading last, MemberReading next) {
        return !next.restarted()
                && !next.answeredAt().isBefore(last.answeredAt())
                && !Double.isNaN(change(counters.get(0), last, next))
                && counters.stream().noneMatch(counter -> change(counter, last, next) < 0);
    }

    private static double change(Signal counter, MemberReading last, MemberReading next) {
        return next.signals().get(counter) - last.signals().get(counter);
    }
}
