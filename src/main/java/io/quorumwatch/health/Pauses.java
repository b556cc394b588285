package io.quorumwatch.health;

import io.quorumwatch.bus.AgentDoubt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** The recent periods in which the agent did not run or did not trust its data. Nothing ages during them. */
final class Pauses {

    /** Longer than anything takes to age. */
    private static final Duration RETENTION = Duration.ofHours(1);

    private static final int MAX_PAUSES = 100;

    private record Pause(Instant from, Instant to) {}

    private final Deque<Pause> pauses = new ArrayDeque<>();
    private AgentDoubt doubt = AgentDoubt.NONE;

    void add(Instant from, Instant to) {
        pauses.removeIf(pause ->
                pause.to().isBefore(from.minus(RETENTION)) || pause.from().isAfter(to));
        if (pauses.size() == MAX_PAUSES) {
            pauses.removeFirst();
        }
        pauses.addLast(new Pause(from, to));
    }

    /** After the clock was set back, a pause could cover the present. */
    void clear() {
        pauses.clear();
    }

    void doubt(AgentDoubt next) {
        doubt = next;
    }

    /** Moves the start of an age forward by the pauses since. */
    Instant shifted(Instant since) {
        Instant shifted = since;
        for (Pause pause : pauses) {
            shifted = Ageing.without(pause.from(), pause.to(), shifted);
        }
        return shifted;
    }

    /** The time up to which ages are counted. */
    Instant agedUntil(Instant now) {
        return isInDoubt(now) ? doubt.at() : now;
    }

    /** When the current doubt ends; {@link Instant#MAX} without one. */
    Instant doubtEnd(Instant now) {
        return isInDoubt(now) ? doubt.until() : Instant.MAX;
    }

    private boolean isInDoubt(Instant now) {
        return !now.isBefore(doubt.at()) && now.isBefore(doubt.until());
    }
}
