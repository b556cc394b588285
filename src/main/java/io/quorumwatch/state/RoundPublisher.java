package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.state.channel.ScrapeRound;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Publishes the routine scrapes of one round as one message, and any other scrape at once. Used from one context only. */
final class RoundPublisher {
    /** How long a routine scrape waits for the rest of its round, so that a slow or hanging member holds nothing back. */
    static final Duration MAX_WAIT = Duration.ofMillis(50);

    private final Consumer<ScrapeRound> out;
    private final Alarm timeout;
    private final List<ClusterState> waiting = new ArrayList<>();

    RoundPublisher(Timers timers, AgentClock clock, Consumer<ScrapeRound> out) {
        this.out = out;
        timeout = new Alarm(timers, clock, this::flush);
    }

    /** Takes the states before and after a scrape. */
    void accept(ClusterState before, ClusterState after) {
        waiting.add(after);
        if (!isRoutine(before, after) || completesRound(after)) {
            flush();
        } else if (waiting.size() == 1) {
            timeout.setIn(MAX_WAIT);
        }
    }

    /** Publishes whatever waits. */
    void flush() {
        timeout.cancel();
        if (!waiting.isEmpty()) {
            ScrapeRound round = new ScrapeRound(waiting);
            waiting.clear();
            out.accept(round);
        }
    }

    /** An extra scrape follows a change or a request. A late one must arrive before the previous result expires. */
    private static boolean isRoutine(ClusterState before, ClusterState after) {
        MemberReading reading = after.reading();
        ObservedMember previous = before.member(reading.member());
        return after.isSteady(reading.answeredAt())
                && !reading.extra()
                && previous != null
                && previous.reachable(reading.answeredAt().plus(MAX_WAIT));
    }

    /** The scrapes of a round start together. */
    private static boolean completesRound(ClusterState state) {
        Instant previousRound = state.reading()
                .askedAt()
                .minus(state.plan().cluster().pollEvery().dividedBy(2));
        for (ObservedMember member : state.members()) {
            MemberReading latest = member.latest();
            if (latest != null && latest.askedAt().isBefore(previousRound)) {
                return false;
            }
        }
        return true;
    }
}
