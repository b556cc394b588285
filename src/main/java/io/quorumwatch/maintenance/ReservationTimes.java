package io.quorumwatch.maintenance;

import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.ClockSteps;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Moves the times of reservations along with each step of the wall clock, so that they end by elapsed time. What is stored and replicated
 * stays as it was written. Thread-safe.
 */
final class ReservationTimes {

    private enum Origin {
        /** This agent made it, so its end is known exactly. */
        OWN,
        /** It was active when this agent first read it. */
        ACTIVE,
        /** It looked expired or not begun, which a wrong clock can explain. */
        INACTIVE
    }

    /** {@code steps} is the sum of the clock's steps at which the stored times were right. */
    private record Anchor(Duration steps, Origin origin) {}

    private final AgentClock clock;
    private final ClockSteps steps;
    private final Map<Window, Anchor> anchors = new HashMap<>();
    private Duration total = Duration.ZERO;

    ReservationTimes(AgentClock clock, ClockSteps steps) {
        this.clock = clock;
        this.steps = steps;
    }

    /** Registers a reservation that this agent has just made. */
    synchronized void claim(Window window) {
        var unused = observe();
        anchors.put(window, new Anchor(total, Origin.OWN));
    }

    /** What to add to the stored times to compare them with the wall clock. */
    synchronized Duration shift(Window window) {
        Instant now = observe();
        return total.minus(anchors.computeIfAbsent(window, first -> anchor(first.scope(), now))
                .steps());
    }

    /** Whether this agent's reservation has run out, although the clock was set back so that its stored end is still to come. */
    synchronized boolean hasEndedEarly(Window window) {
        Instant now = observe();
        Anchor anchor = anchors.get(window);
        return anchor != null
                && anchor.origin() == Origin.OWN
                && !window.scope().isOver(now)
                && window.scope().isOver(now.minus(total.minus(anchor.steps())));
    }

    /** Follows exactly these reservations from now on. */
    synchronized void keepOnly(Collection<Window> stored) {
        anchors.keySet().retainAll(Set.copyOf(stored));
        stored.forEach(window -> {
            var unused = shift(window);
        });
    }

    private Instant observe() {
        Instant now = steps.observe(clock);
        Duration latest = steps.total();
        if (!latest.equals(total)) {
            total = latest;
            anchors.entrySet()
                    .removeIf(each -> each.getValue().origin() == Origin.INACTIVE
                            && each.getKey().scope().hasBegun(now));
        }
        return now;
    }

    /** Another agent's reservation can arrive while this clock is wrong, so the clock from before the recent steps counts too. */
    private Anchor anchor(Maintenance stored, Instant now) {
        if (isActive(stored, now)) {
            return new Anchor(total, Origin.ACTIVE);
        }
        Duration trusted = steps.trustedTotal();
        return isActive(stored, now.minus(total.minus(trusted)))
                ? new Anchor(trusted, Origin.ACTIVE)
                : new Anchor(total, Origin.INACTIVE);
    }

    /** A reservation arrives within moments, so a peer whose clock is slightly ahead dates it in the future. */
    private static boolean isActive(Maintenance stored, Instant now) {
        return stored.hasBegun(now.plusSeconds(5)) && !stored.isOver(now);
    }
}
